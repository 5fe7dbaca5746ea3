package hearsay.cli.option;

import hearsay.base.text.Quantities;
import hearsay.cli.support.CommandTexts;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converter for durations from 1 ms to one hour, in any format that [Quantities#duration] accepts.
public final class DurationConverter implements ITypeConverter<Duration> {
  private static final Duration LONGEST = Duration.ofHours(1);

  @Override
  public Duration convert(String text) {
    Duration duration;
    try {
      duration =
          Quantities.duration(text)
              .orElseThrow(
                  () -> new TypeConversionException(CommandTexts.get("duration.none", text)));
    } catch (IllegalArgumentException ambiguous) {
      throw new TypeConversionException(ambiguous.getMessage());
    }
    if (duration.toMillis() == 0 || duration.compareTo(LONGEST) > 0) {
      throw new TypeConversionException(CommandTexts.get("duration.beyond", text));
    }
    return duration;
  }
}
