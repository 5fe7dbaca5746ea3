package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.Renames.Target;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenamedStoryTest {
  private final Author author = new Author();

  RenamedStoryTest() throws IOException {}

  @AfterEach
  void close() {
    author.close();
  }

  private void rename(String name) {
    author.model.renames().begin(Target.ofNode("n1"));
    author.act(() -> author.model.renames().commit(name));
  }

  @Test
  void openEditorFollowsARename() {
    author.increment("n1");
    author.act(author.editor::open);

    rename("Lima");

    assertThat(author.text()).contains("names Lima\n", "Lima+1\n");
  }

  @Test
  void renameIsAnUnsavedEditThatNextKeeps(@TempDir Path folder) {
    author.play("nodes 2\nn1+1\nsay: n1 has counted\n");
    author.act(author.editor::open);
    author.act(author.editor::hide);
    assertThat(author.model.storyFiles().unsaved()).isEmpty();

    rename("Lima");
    author.next();

    assertThat(author.model.storyFiles().unsaved()).hasSize(1);
    author.save(folder.resolve("demo.story"));
    assertThat(folder.resolve("demo.story"))
        .hasContent("names Lima\nnodes 2\nLima+1\nsay: n1 has counted\n");
    assertThat(author.model.storyFiles().unsaved()).isEmpty();
  }
}
