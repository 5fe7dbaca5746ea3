package hearsay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.Base64Intrinsics;
import hearsay.journal.file.RecordingFile;
import hearsay.story.StoryFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the jpackage settings for Windows and macOS against the Linux launcher.
class NativeLaunchersTest {
  private static final Path JPACKAGE = Path.of("src/deploy/jpackage");
  private static final Path LINUX = Path.of("src/main/launcher");

  @Test
  void windowOptionsMatchLinux() throws IOException {
    assertThat(find("-XX:\\S+", JPACKAGE.resolve("common.args")))
        .isNotEmpty()
        .isEqualTo(find("-XX:\\S+", LINUX.resolve("window.options")));
  }

  @ParameterizedTest
  @CsvSource({"common.args, *", "server.properties, discovery", "simulate.properties, simulate"})
  void heapLimitMatchesLinux(String file, String command) throws IOException {
    var branch = "(?s) " + Pattern.quote(command) + "\\)\\R.*?-Xmx\\w+";
    var limit = find("-Xmx\\w+", JPACKAGE.resolve(file)).getLast();

    assertThat(find(branch, LINUX.resolve("hearsay")).getFirst()).endsWith(limit);
  }

  @Test
  void everyLauncherSwitchesTheBase64IntrinsicsOff() throws IOException {
    assertThat(find("(?s)\\nexec .*", LINUX.resolve("hearsay")))
        .singleElement()
        .asString()
        .contains(Base64Intrinsics.OFF);
    assertThat(Path.of("pom.xml"))
        .content()
        .contains("<hearsay.base64>" + Base64Intrinsics.OFF, "<javaOption>${hearsay.base64}");
    // An additional launcher that has Java options inherits none from the main launcher.
    try (var launchers = Files.newDirectoryStream(JPACKAGE, "*.properties")) {
      for (var file : launchers) {
        var launcher = new Properties();
        launcher.load(new StringReader(Files.readString(file)));
        assertThat(launcher.getProperty("java-options", Base64Intrinsics.OFF).split(" "))
            .as("%s", file)
            .contains(Base64Intrinsics.OFF);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows.args", "mac.args"})
  void referencedFilesExist(String file) throws IOException {
    assertThat(find("src/\\S+", JPACKAGE.resolve(file)))
        .isNotEmpty()
        .allSatisfy(name -> assertThat(Path.of(name)).isRegularFile());
  }

  @ParameterizedTest
  @ValueSource(strings = {"recording", "story"})
  void everySystemAssociatesTheFileType(String name) throws IOException {
    var association = JPACKAGE.resolve(name + ".properties");
    var extension = "." + find("(?<=extension=).+", association).getFirst();
    var type = find("(?<=mime-type=).+", association).getFirst();
    var debian = JPACKAGE.resolveSibling("debian");
    var registry = JPACKAGE.resolve("register-file-type.cmd");
    var key = find("(?<=" + extension + "\" /f /ve /d ).+", registry).getFirst();

    assertThat(extension).isIn(RecordingFile.EXTENSION, StoryFile.EXTENSION);
    assertThat(find("--file-associations .+", JPACKAGE.resolve("mac.args")))
        .anyMatch(it -> it.endsWith(name + ".properties"));
    assertThat(registry).content().contains(key + "\\shell\\open\\command");
    assertThat(debian.resolve("hearsay.desktop")).content().contains(type + ";");
    assertThat(debian.resolve("hearsay.metainfo.xml")).content().contains(type);
    assertThat(find("(?s)" + type + ".*?</mime-type>", debian.resolve("hearsay-mime.xml")))
        .singleElement()
        .asString()
        .contains("*" + extension);
  }

  private static List<String> find(String regex, Path file) throws IOException {
    var matcher = Pattern.compile(regex).matcher(Files.readString(file));
    return matcher.results().map(MatchResult::group).toList();
  }
}
