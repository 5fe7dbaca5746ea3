package hearsay.cli.verify;

import hearsay.base.platform.OperatingSystem;
import hearsay.cli.option.EnumConverters;
import hearsay.cli.option.TlsOptions;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.Usage;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.ConformanceReport;
import hearsay.verify.conformance.ConformanceSuite;
import hearsay.verify.conformance.NodeUnderTest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay check-node`: tests an external node for conformance to the wire protocol.
@Command(name = "check-node")
public final class CheckNodeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "HOST:PORT", descriptionKey = "node")
  private PeerAddress node;

  @Option(names = "--rule", paramLabel = "RULE", converter = EnumConverters.CounterOnly.class)
  private Rule rule = Rule.PN;

  @Option(names = "--discovery", paramLabel = "URL")
  private @Nullable URI discovery;

  @Option(names = "--restart", paramLabel = "COMMAND")
  private @Nullable String restart;

  @Option(names = "--case", paramLabel = "NAME")
  private List<String> cases = List.of();

  @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "3s")
  private Duration timeout;

  @Option(names = "--json")
  private boolean isJson;

  @ArgGroup(exclusive = false)
  private @Nullable TlsOptions tls;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var command = restart;
    var subject =
        new NodeUnderTest(
            node,
            rule,
            discovery,
            command == null ? null : () -> restart(command),
            TlsOptions.open(tls),
            timeout);
    var examination =
        ConformanceSuite.run(subject, name -> cases.isEmpty() || cases.contains(name));
    if (examination.results().isEmpty()) {
      throw Usage.error(spec, "case.none", cases);
    }
    print(examination);
    return examination.isPassed() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private void print(ConformanceReport examination) {
    var out = spec.commandLine().getOut();
    if (isJson) {
      ConsoleWriter.printJson(out, examination.json());
    } else {
      examination.lines(!cases.isEmpty()).forEach(out::println);
    }
  }

  /// Returns the arguments that run `command` in the system's shell. With `/s`, cmd removes only
  /// the outer quotation marks and keeps those within the command.
  static List<String> inShell(String command, OperatingSystem system) {
    return system == OperatingSystem.WINDOWS
        ? List.of("cmd.exe", "/d", "/s", "/c", '"' + command + '"')
        : List.of("sh", "-c", command);
  }

  /// Runs the `--restart` command and discards its output. If the output were read through a pipe,
  /// the restarted node would inherit the pipe and keep it open.
  private static void restart(String command) throws IOException, InterruptedException {
    int code =
        new ProcessBuilder(inShell(command, OperatingSystem.current()))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor();
    if (code != 0) {
      throw new IOException(CommandTexts.get("restart.failed", command, code));
    }
  }
}
