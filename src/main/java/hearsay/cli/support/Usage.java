package hearsay.cli.support;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Usage errors with messages from [CommandTexts].
public final class Usage {
  private Usage() {}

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
