package hearsay.bench;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `mvn -Pbench verify -Dbench="…"`: the project's own figures.
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Measures Hearsay's speed and resource use.")
final class BenchCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..*",
      split = ",",
      paramLabel = "NAME",
      description =
          "Only these: visible, repair, durable, restart, recover, window, package, cost, press,"
              + " crowd, rule, diagram, story, page, practice, simulate.")
  private Set<String> only = Set.of();

  @Option(names = "--json", description = "One JSON object instead of the table.")
  private boolean isJson;

  @Option(
      names = "--quick",
      description = "In a small size, to see that everything runs. The figures mean nothing.")
  private boolean isQuick;

  @Option(names = "--screen", description = "For window, package and cost: on the display.")
  private boolean isOnScreen;

  @Option(
      names = "--launcher",
      paramLabel = "FILE",
      description =
          "For restart, package, cost, press and whole commands: the packaged program, as"
              + " target/dist/hearsay/bin/hearsay.")
  private @Nullable Path launcher;

  @Option(
      names = "--baseline",
      paramLabel = "FILE",
      description =
          "For cost, press and rule: the launcher of another build, which is timed in the same"
              + " run.")
  private @Nullable Path baseline;

  @Option(
      names = "--rule",
      paramLabel = "FILE",
      description = "For rule: a correct rule file to time instead of the usual ones. Repeatable.")
  private List<Path> rules = List.of();

  @Mixin private PressOptions presses = new PressOptions();

  private BenchCommand() {}

  static void main(String[] args) {
    System.exit(new CommandLine(new BenchCommand()).execute(args));
  }

  @Override
  public Integer call() throws InterruptedException {
    var out = spec.commandLine().getOut();
    try {
      var results =
          new Bench(isQuick, new Venue(isOnScreen, launcher, baseline, rules, presses))
              .run(only, line -> say(out, line));
      if (isJson) {
        out.println(results.toJson());
      }
      return results.isComplete() ? ExitCode.OK : ExitCode.SOFTWARE;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  private void say(PrintWriter out, String line) {
    if (!isJson) {
      out.println(line);
      out.flush();
    }
  }
}
