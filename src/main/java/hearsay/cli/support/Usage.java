package hearsay.cli.support;

import hearsay.base.text.Printable;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Usage errors with messages from [CommandTexts].
public final class Usage {
  private Usage() {}

  /// An error of which every line is printed. Any other is cut off after its first line.
  static final class Lines extends ParameterException {
    private static final long serialVersionUID = 1;

    private Lines(CommandSpec spec, String message) {
      super(spec.commandLine(), message);
    }
  }

  /// Creates an error with one line for each problem.
  public static ParameterException lines(CommandSpec spec, List<String> problems) {
    var message = problems.stream().map(Printable::line).collect(Collectors.joining("\n"));
    return new Lines(spec, CommandTexts.withAsciiQuotes(message));
  }

  public static ParameterException error(CommandSpec spec, String key, @Nullable Object... parts) {
    return new ParameterException(spec.commandLine(), CommandTexts.get(key, parts));
  }

  /// Throws a usage error if the option's value is less than `min` or greater than `max`.
  public static void checkRange(
      CommandSpec spec, String option, int min, int max, @Nullable Integer value) {
    if (value != null && (value < min || value > max)) {
      throw error(spec, "range", option, min, max, value);
    }
  }
}
