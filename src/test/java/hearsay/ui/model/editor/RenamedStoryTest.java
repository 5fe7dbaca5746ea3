package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.Renames.Target;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void backUndoesEachRename(boolean hasEditor) {
    var story = "nodes 2\nn1+1\nsay: One.\n";
    author.play(story);
    author.next();
    author.next();
    if (hasEditor) {
      author.act(author.editor::open);
    }
    rename("Lima");
    rename("Oslo");

    author.act(author.model.steps()::back);
    assertThat(author.lab.now().names().list()).containsExactly("Lima");
    author.act(author.model.steps()::back);

    assertThat(author.lab.now().names().list()).isEmpty();
    assertThat(author.model.timeline().script().story().text()).isEqualTo(story);
    assertThat(author.model.presentation().get().words()).isPresent();
  }

  @Test
  void renameDuringAnImprovisationIsSavedWithIt(@TempDir Path folder) {
    author.play("nodes 2\nn1+1\nsay: One.\n");
    author.increment("n2");

    rename("Lima");
    assertThat(author.model.timeline().script().outline().isAside()).isTrue();
    author.save(folder.resolve("demo.story"));

    assertThat(folder.resolve("demo.story")).content().contains("names Lima\n", "n2+1", "Lima+1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyTheAuthorIsWarnedOfWordsWithTheOldName(boolean isProjected) {
    author.play(
        """
        scene: One
        names Ana Ben
        ask: Who has Anna’s banana?
        right: Ana
        wrong: Ben
        Ana+1 # Ana clicks
        scene: Two
        names Ana
        say: Ana is back.
        """);
    author.model.appearance().projectorProperty().set(isProjected);

    rename("Eva");

    assertThat(author.model.notices().shown()).hasSize(isProjected ? 0 : 1);
    author.act(author.editor::open);
    assertThat(author.editor.text().warnings().textProperty().get().lines())
        .singleElement()
        .asString()
        .contains("4", "Ana", "Eva");
  }
}
