package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A hundred nodes in a process that may open only so many files.
@EnabledOnOs(OS.LINUX)
@Tag("long")
class FewFilesTest {
  @Test
  void aMeshInWhichAllTellAllGetsAlongWithTheFilesThatItAskedFor() throws IOException {
    assertThat(said("rewire", 7_500)).containsExactly("done: mesh of 100");
  }

  @ParameterizedTest
  @ValueSource(strings = {"grow", "rewire"})
  @Sweep.Sample(every = 2)
  void whatWouldTakeMoreIsRefusedAndAllStaysAsItWas(String deed) throws IOException {
    var said = said(deed, 1_024);

    assertThat(said).hasSize(2).endsWith("done: ring of 100");
    assertThat(said.getFirst()).contains("ulimit -n");
  }

  @Test
  void twinsAreRefusedTogetherThoughEitherAloneWouldFitAndCanStartOver() throws IOException {
    assertThat(said("twins", 1_024))
        .containsExactly(
            "beside: [mesh of 12, mesh of 12], refusals: 0",
            "twenty: [mesh of 12, mesh of 12], refusals: 1",
            "a thousand: [mesh of 12, mesh of 12], refusals: 1",
            "one: [mesh of 1, mesh of 1], refusals: 0",
            "twelve, twice: [mesh of 12, mesh of 12], refusals: 0",
            "start over: [mesh of 12, mesh of 12], refusals: 0",
            "during a restart: [mesh of 13, mesh of 13], refusals: 0",
            "a ring of sixty: [ring of 60, ring of 60], refusals: 0",
            "their mesh: [ring of 60, ring of 60], refusals: 1",
            "done");
  }

  private static List<String> said(String deed, int files) throws IOException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var own = FewFilesLab.class.getProtectionDomain().getCodeSource().getLocation();
    var classes =
        String.join(
            ":",
            Path.of(URI.create(own.toString())).toString(),
            System.getProperty("jdk.module.path", ""),
            System.getProperty("java.class.path"));
    var limited = "ulimit -n %d; unset JAVA_TOOL_OPTIONS; exec \"$0\" \"$@\"".formatted(files);
    try (var children = new Children()) {
      var lab =
          children.startOther(
              deed,
              List.of(
                  "sh",
                  "-c",
                  limited,
                  java,
                  "-Xmx256m",
                  "-cp",
                  classes,
                  FewFilesLab.class.getName(),
                  deed));
      lab.awaitLine(line -> line.startsWith("done"));
      return lab.lines();
    }
  }
}
