package hearsay.ui.shell.menu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import javafx.stage.FileChooser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportDialogTest {
  @TempDir private Path directory;
  private final List<String> written = new ArrayList<>();
  private final List<String> suggested = new ArrayList<>();
  private final List<FileFormat> formats =
      List.of(
          format("graph", ".png"),
          format("graph", ".svg"),
          format("diagram", ".png"),
          format("diagram", ".svg"),
          format("window", ".png"));

  @ParameterizedTest
  @CsvSource({
    "a,      graph.svg,   graph.svg,   a.svg",
    "a.png,  diagram.png, diagram.png, a.png",
    "a.png,  window.png,  window.png,  a.png",
    "a.png,  diagram.svg, diagram.png, a.png",
    "a.SVG,  diagram.png, diagram.svg, a.SVG",
    "a.svg,  window.png,  window.png,  a.svg.png",
    "a.jpg,  graph.png,   graph.png,   a.jpg.png",
    "a.apng, graph.svg,   graph.svg,   a.apng.svg",
    "a,      none,        graph.png,   a.png"
  })
  void contentMatchesTheExtension(String typed, String filter, String format, String file) {
    export(filter, typed);

    assertThat(written).containsExactly(format + " to " + file);
  }

  @Test
  void appendedExtensionOverwritesOnlyAfterTheDialogHasSeenTheWholeName() throws IOException {
    Files.createFile(directory.resolve("a.svg"));

    export("diagram.svg", "a");
    assertThat(written).isEmpty();
    assertThat(suggested).containsExactly("picture", "a.svg");

    export("diagram.svg", "a", "a.svg");
    assertThat(written).containsExactly("diagram.svg to a.svg");
  }

  private FileFormat format(String subject, String extension) {
    var label = subject + extension;
    return new FileFormat(
        label, subject, extension, file -> written.add(label + " to " + file.getFileName()));
  }

  /// Cancels the dialog after the last name.
  private void export(String filter, String... names) {
    var dialog = new FileChooser();
    var left = new ArrayDeque<>(List.of(names));
    SaveDialog.export(
        dialog,
        "picture",
        formats,
        () -> {
          suggested.add(dialog.getInitialFileName());
          dialog.getExtensionFilters().stream()
              .filter(it -> it.getDescription().equals(filter))
              .forEach(dialog::setSelectedExtensionFilter);
          return left.isEmpty() ? null : directory.resolve(left.remove()).toFile();
        });
  }
}
