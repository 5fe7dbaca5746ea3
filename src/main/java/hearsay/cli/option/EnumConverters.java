package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.CounterRule;
import hearsay.engine.node.InjectedBug;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/// Converters for `--rule` and `--bug`. The names of the enum constants are accepted as aliases.
public final class EnumConverters {
  private EnumConverters() {}

  /// Registers the converters with the command and its existing subcommands.
  public static CommandLine register(CommandLine command) {
    return command
        .registerConverter(CounterRule.class, EnumConverters::toRule)
        .registerConverter(InjectedBug.class, EnumConverters::toBug);
  }

  /// Returns the value of the `--bug` option that selects `bug`.
  public static String keyword(InjectedBug bug) {
    return bug == InjectedBug.HASTE ? "early-ack" : bug.name().toLowerCase(Locale.ROOT);
  }

  private static CounterRule toRule(String text) {
    return CounterRule.parse(text)
        .orElseThrow(
            () -> unknown(text, Stream.of(CounterRule.values()).map(CounterRule::keyword)));
  }

  private static InjectedBug toBug(String text) {
    return Stream.of(InjectedBug.values())
        .filter(bug -> keyword(bug).equalsIgnoreCase(text) || bug.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () -> unknown(text, Stream.of(InjectedBug.values()).map(EnumConverters::keyword)));
  }

  private static TypeConversionException unknown(String text, Stream<String> choices) {
    return new TypeConversionException(
        CommandTexts.get("choice.unknown", text, choices.collect(Collectors.joining(", "))));
  }
}
