package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.AotCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The packaged program's launcher, with something in Java's place that says how it was called.
@EnabledOnOs(OS.LINUX)
class LauncherTest {
  private static final String JAVA =
      """
      #!/bin/sh
      echo "$$"
      echo "$LC_ALL"
      echo "arenas $MALLOC_ARENA_MAX"
      echo "toolkit $GDK_BACKEND $IBUS_ENABLE_SYNC_MODE"
      for word; do echo "$word"; done
      exit 7
      """;

  @TempDir private Path directory;
  private Path launcher;

  @BeforeEach
  void unpack() throws IOException {
    var image = directory.resolve("my programs/hearsay");
    launcher = image.resolve("bin/hearsay");
    var java = image.resolve("lib/runtime/bin/java");
    Files.createDirectories(launcher.getParent());
    Files.createDirectories(java.getParent());
    Files.copy(Path.of("src/main/launcher/hearsay"), launcher);
    Files.writeString(java, JAVA);
    for (var program : List.of(launcher, java)) {
      Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  @Test
  void javaTakesThePlaceOfTheLauncherSoThatSignalsAndExitCodesAreItsOwn() throws Exception {
    var process = new ProcessBuilder(launcher.toString()).start();

    var said = process.inputReader().readLine();

    assertThat(said).isEqualTo(Long.toString(process.pid()));
    assertThat(process.waitFor()).isEqualTo(7);
  }

  @Test
  void argumentsArriveAsTheyWereThroughALinkToo() throws Exception {
    var link = Files.createSymbolicLink(directory.resolve("h"), launcher);

    var said = call(link, Map.of(), "lab", "two words", "", "*");

    assertThat(said)
        .endsWith("-m", "hearsay/hearsay.cli.Main", "lab", "two words", "", "*")
        .contains("-Dhearsay.launcher=" + launcher.toRealPath());
  }

  @Test
  void startsWithNothingOnTheSearchPath() throws Exception {
    assertThat(call(launcher, Map.of("PATH", directory.toString()), "rule"))
        .endsWith("hearsay/hearsay.cli.Main", "rule");
  }

  @Test
  void theToolkitFindsItsVariablesSetAndNeedNotMoveTheEnvironment() throws Exception {
    assertThat(call(launcher, Map.of())).contains("toolkit x11 1");
  }

  @Test
  void whereTheLocaleIsNotUtf8OneIsSetThatIs() throws Exception {
    assertThat(call(launcher, Map.of())).element(1).isEqualTo("C.UTF-8");
    assertThat(call(launcher, Map.of("LANG", "xx_XX.UTF-8"))).element(1).isEqualTo("C.UTF-8");
    assertThat(call(launcher, Map.of("LC_ALL", "POSIX"))).element(1).isEqualTo("C.UTF-8");
    assertThat(call(launcher, Map.of("LANG", "C.UTF-8"))).element(1).isEqualTo("");
  }

  @Test
  void onlyServersAreKeptSmallAndWhatTheUserWantsWins() throws Exception {
    var wish = Map.of("HEARSAY_JAVA_OPTIONS", "-Xmx1g -Xlog:gc");

    var node = call(launcher, wish, "node", "--help");
    var discovery = call(launcher, Map.of(), "discovery");
    var window = call(launcher, wish);

    assertThat(node).contains("arenas 2").containsSubsequence("-Xmx96m", "-Xmx1g", "-Xlog:gc");
    assertThat(discovery).contains("arenas 2", "-Xmx96m", "-XX:+UseSerialGC");
    assertThat(window)
        .contains("arenas 2", "-Xmx1g")
        .anyMatch(word -> word.matches("@.*/lib/app/window.options"))
        .doesNotContain("-Xmx96m");
    assertThat(node).anyMatch(word -> word.endsWith("lib/app/server.aot"));
    assertThat(window).anyMatch(word -> word.endsWith("lib/app/window.aot"));
  }

  @Test
  void windowAndServersStartWithoutCompilingThoroughlyWhatASimulationNeedsFast() throws Exception {
    var compileLate = "-XX:Tier4InvocationThreshold=100000";

    assertThat(call(launcher, Map.of(), "node")).contains(compileLate);
    assertThat(Path.of("src/main/launcher/window.options")).content().contains(compileLate);
    assertThat(call(launcher, Map.of(), "simulate")).doesNotContain(compileLate);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "simulate", "simulate --dissemination", "simulate --open", "lab"})
  @Tag("long")
  void aLanguageChangesNothingOfHowJavaIsSetUp(String job) throws Exception {
    assertThat(options("--lang de " + job)).isEqualTo(options(job));
    assertThat(options("--lang=de " + job)).isEqualTo(options(job));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "maelstrom", "simulate", "rule check", "lab"})
  void noCommandRunsMachineCodeFromItsCache(String job) throws Exception {
    assertThat(options(job)).containsSequence(AotCache.ANY_PROCESSOR);
  }

  @Test
  void onlyARumourAmongManyTakesTheMachinesMemory() throws Exception {
    assertThat(options("simulate --schedules 10"))
        .noneMatch(word -> word.contains("RAMPercentage"));
    assertThat(options("simulate --dissemination --gossip push")).contains("-Xmx8g");
    assertThat(options("simulate --gossip=push --dissemination")).contains("-Xmx8g");
    assertThat(options("simulate --seed 1 --dissemination"))
        .contains("-XX:MaxRAMPercentage=75")
        .noneMatch(word -> word.contains("AOTCache"));
  }

  @Test
  void aSimulationThatIsOpenedGetsAWindowLikeAnyOther() throws Exception {
    assertThat(options("simulate --open --seed 25")).containsSubsequence(options("lab"));
  }

  private List<String> options(String line) throws Exception {
    var said = call(launcher, Map.of(), line.split(" "));
    return said.subList(1, said.indexOf("-m"));
  }

  private static List<String> call(Path program, Map<String, String> environment, String... words)
      throws Exception {
    var builder = new ProcessBuilder(program.toString());
    builder.command().addAll(List.of(words));
    builder.environment().keySet().removeIf(name -> name.matches("LANG|LC_.*|MALLOC_.*"));
    builder.environment().putAll(environment);
    try (var lines = builder.start().inputReader()) {
      return lines.readAllLines();
    }
  }

  @Test
  void theWindowMayNameItsClassAsItsCacheOfClassesWasMadeFor() throws Exception {
    var opened = "--add-exports=javafx.graphics/com.sun.glass.ui=hearsay";

    assertThat(call(launcher, Map.of())).contains(opened);
    assertThat(Path.of("pom.xml")).content().contains(opened);
  }
}
