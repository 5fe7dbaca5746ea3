package hearsay.ui.shell.menu;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.stage.FileChooser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaveDialogTest {
  @TempDir private Path directory;

  private final FileChooser dialog = new FileChooser();
  private final List<String> proposed = new ArrayList<>();

  @Test
  void newFileGetsItsEndingWithoutAQuestion() {
    assertThat(typing("monday")).contains(directory.resolve("monday.hearsay"));
    assertThat(proposed).containsExactly("session.hearsay");
  }

  @Test
  void fileThatOnlyTheAddedEndingWouldReplaceIsAskedForByItsWholeName() throws IOException {
    var old = Files.createFile(directory.resolve("monday.hearsay"));

    assertThat(typing("monday", "monday.hearsay")).contains(old);

    assertThat(proposed).containsExactly("session.hearsay", "monday.hearsay");
    assertThat(dialog.getTitle()).isEqualTo(SHELL.text("save.exists", "monday.hearsay"));
    assertThat(dialog.getInitialDirectory()).isEqualTo(directory.toFile());
  }

  @Test
  void whoCancelsThenReplacesNothing() throws IOException {
    Files.createFile(directory.resolve("monday.hearsay"));

    assertThat(typing("monday")).isEmpty();
  }

  @Test
  void onlyAStoryKeepsTheExtensionOfATextFile() {
    var file = directory.resolve("talk.txt");

    assertThat(SaveDialog.ask(dialog, "demo.story", file::toFile)).contains(file);
    assertThat(typing("talk.txt")).contains(directory.resolve("talk.txt.hearsay"));
  }

  /// After the last name the dialog is cancelled.
  private Optional<Path> typing(String... names) {
    var left = new ArrayDeque<>(List.of(names));
    return SaveDialog.ask(
        dialog,
        "session.hearsay",
        () -> {
          proposed.add(dialog.getInitialFileName());
          return left.isEmpty() ? null : directory.resolve(left.remove()).toFile();
        });
  }
}
