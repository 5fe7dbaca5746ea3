package hearsay.cli;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.cli.support.Failures;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class RootCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void helpGoesToStandardOutputAndSucceeds() {
    var exitCode = run("--help");

    assertThat(exitCode).isZero();
    assertThat(out.toString())
        .startsWith(CLI.text("overview.usage"))
        .contains("--version", CLI.text("overview.examples"));
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void versionIsTheVersionOfTheModule() {
    assumeTrue(Main.class.getModule().isNamed(), "the tests run on the class path");
    var exitCode = run("--version");

    assertThat(exitCode).isZero();
    assertThat(out.toString()).matches("hearsay \\d+\\.\\d+\\.\\d+\\R");
  }

  @Test
  void badUsageIsOneLineOnStandardErrorAndExitCodeTwo() {
    var exitCode = run("--no-such-option");

    assertThat(exitCode).isEqualTo(2);
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString().lines())
        .containsExactly(
            "hearsay: " + CLI.text("see", "Unknown option: '--no-such-option'", "hearsay"));
  }

  @Test
  void aLanguageThatIsNamedTooLateIsToldWhereItBelongs() {
    var exitCode = run("simulate", "--lang", "de");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).containsPattern(CLI.pattern("lang.misplaced", ANY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--nodes 0 | @CLI range --nodes 1 1000 0",
        "lab --nodes 1001 | @CLI range --nodes 1 1000 1001",
        "lab --rule most | pn, versioned",
        "tour --out x --nodes 3 | @CLI range --nodes 4 12 3",
        "--host 0.0.0.0 | @CLI host.any 0.0.0.0",
        "lab --host :: | @CLI host.any ::",
        "--host 127.0.0.1:7001 | @CLI host.none 127.0.0.1:7001",
        "--host 10.0.0.256 | @CLI host.none 10.0.0.256",
        "--host no.such.host.invalid | @CLI host.unknown no.such.host.invalid",
        "tour | Missing required option",
        "lab --tune write=all | @CLI engine.unnamed",
      })
  void whatCanNotBeDoneIsBadUsage(String line, String complaint) {
    var exitCode = run(line.split(" "));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .containsPattern(ExpectedText.pattern(complaint));
  }

  @Test
  @Tag("long")
  void aHostThatIsNotThisMachineIsAFailure() {
    var exitCode = run("--host", "192.0.2.1");

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .matches("hearsay: " + CLI.pattern("host.other", "192.0.2.1", ANY));
  }

  @Test
  void failureIsItsFirstLineOnStandardErrorAndExitCodeOne() {
    var command =
        new CommandLine(new FailingCommand())
            .setErr(new PrintWriter(err, true))
            .setExecutionExceptionHandler(Failures::failed);

    var exitCode = command.execute();

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines()).containsExactly("failing: the port is taken");
  }

  private int run(String... args) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  @Command(name = "failing")
  static final class FailingCommand implements Runnable {
    @Override
    public void run() {
      throw new IllegalStateException("the port is taken\nand more that only a log should hold");
    }
  }
}
