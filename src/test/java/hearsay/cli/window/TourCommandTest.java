package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.support.SelfLauncher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The tour's first part, in a process of its own: JavaFX starts only once in one. The whole takes
/// minutes, and is played by `.ci/run --whole`.
@Tag("long")
class TourCommandTest {
  /// A picture of this size that shows nothing packs into a quarter of that.
  private static final long BLANK_BYTES = 20_000;

  @TempDir private Path directory;

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void everythingThatHasToHappenDoesAndIsInThePictures() throws Exception {
    var command = SelfLauncher.with(List.of("tour", "--rule", "pn", "--out", directory.toString()));
    command.command().add(1, "@src/main/launcher/window.options");
    var home = Files.createDirectory(directory.resolve("home"));
    command.command().add(1, "-Duser.home=" + home);
    command
        .environment()
        .putAll(Map.of("XDG_CONFIG_HOME", home.toString(), "APPDATA", home.toString()));
    var tour = command.redirectErrorStream(true).start();

    var said = new String(tour.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(tour.waitFor()).as(said).isZero();
    assertThat(said).doesNotContain("NOT AS EXPECTED");
    assertThat(home).isDirectoryNotContaining("glob:**/{hearsay,Library}");
    var pictures = pictures();
    assertThat(pictures)
        .extracting(picture -> picture.getFileName().toString())
        .contains("01-healthy.png", "02-in-flight.png", "05-partitioned.png", "08-reunited.png");
    for (var picture : pictures) {
      assertThat(Files.size(picture)).as("bytes of %s", picture).isGreaterThan(BLANK_BYTES);
    }
  }

  private List<Path> pictures() throws IOException {
    try (var files = Files.list(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
