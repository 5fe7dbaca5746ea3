package hearsay.verify.rule.program;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PythonPlacesTest {
  @TempDir Path root;

  private List<String> install(String... programs) throws IOException {
    var files = new ArrayList<String>();
    for (var program : programs) {
      Files.createDirectories(root.resolve(program).getParent());
      files.add(Files.createFile(root.resolve(program)).toString());
    }
    return files;
  }

  private PythonPlaces places(OperatingSystem system, String searched) {
    var variables =
        Map.of("PATH", root.resolve(searched).toString(), "LOCALAPPDATA", root.toString());
    return new PythonPlaces(system, variables::get, root);
  }

  @Test
  void macFindsHomebrewAndNeverStartsApplesInstaller() throws IOException {
    install("usr/bin/python3");
    var real =
        install("opt/homebrew/bin/python3", "Library/Developer/CommandLineTools/usr/bin/python3");

    assertThat(places(OperatingSystem.MAC, "usr/bin").candidates()).isEqualTo(real);
  }

  @Test
  void windowsFindsBatchFilesAndThenTheNewestInstallation() throws IOException {
    var programs =
        install(
            "shims/python.bat",
            "Programs/Python/Python313/python.exe",
            "Programs/Python/Python39-32/python.exe");
    var places = places(OperatingSystem.WINDOWS, "shims");

    assertThat(places.candidates()).isEqualTo(programs);
    assertThat(places.resolve("python")).isEqualTo(programs.getFirst());
  }

  @Test
  void quotationMarksInAnArgumentAreEscapedOnWindows() {
    OperatingSystem.WINDOWS.simulate(
        () -> assertThat(CommandWords.escaped("a\\b \"c\\\"")).isEqualTo("a\\b \\\"c\\\\\\\""));
  }
}
