package hearsay.cli.option;

import static hearsay.cli.option.ValueConverters.refusal;

import hearsay.base.text.Quantities;
import picocli.CommandLine;

/// Converters that let every integer option accept the formats of [Quantities#wholeNumber], and
/// every other number a decimal comma.
public final class NumberConverters {
  private NumberConverters() {}

  /// Registers the converters with the command and its existing subcommands.
  public static CommandLine register(CommandLine command) {
    return command
        .registerConverter(int.class, NumberConverters::toInt)
        .registerConverter(Integer.class, NumberConverters::toInt)
        .registerConverter(long.class, NumberConverters::toLong)
        .registerConverter(Long.class, NumberConverters::toLong)
        .registerConverter(double.class, NumberConverters::toDouble);
  }

  private static double toDouble(String text) {
    try {
      return Double.parseDouble(text.replaceFirst("^(\\d),(\\d\\d?)$", "$1.$2"));
    } catch (NumberFormatException _) {
      throw refusal("number.decimal", text);
    }
  }

  /// A whole number of percent, with or without the sign.
  public static final class Percent implements CommandLine.ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return toInt(text.replaceFirst("(?<=\\d)\\h?%$", ""));
    }
  }

  private static int toInt(String text) {
    return Quantities.wholeNumber(text)
        .filter(number -> number == number.intValue())
        .orElseThrow(() -> refusal("number.invalid", text))
        .intValue();
  }

  private static long toLong(String text) {
    return Quantities.wholeNumber(text).orElseThrow(() -> refusal("number.invalid", text));
  }
}
