package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.ui.model.rule.RuleFiles;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converters for `--rule` and `--bug`. The names of the enum constants are accepted as aliases.
public final class EnumConverters {
  private EnumConverters() {}

  /// The converter for the `--rule` option of a command that cannot run a cart.
  public static final class CounterOnly implements ITypeConverter<Rule> {
    @Override
    public Rule convert(String text) {
      var rule =
          Rule.parse(text)
              .orElseThrow(() -> unknown(text, Rule.COUNTERS.stream().map(Rule::keyword)));
      if (!Rule.COUNTERS.contains(rule)) {
        throw new TypeConversionException(CommandTexts.get("cart.command", rule.keyword()));
      }
      return rule;
    }
  }

  /// Registers the converters with the command and its existing subcommands.
  public static CommandLine register(CommandLine command) {
    return command
        .registerConverter(Rule.class, EnumConverters::toRule)
        .registerConverter(InjectedBug.class, EnumConverters::toBug);
  }

  private static Rule toRule(String text) {
    if (RuleFiles.isRuleFile(text)) {
      throw new TypeConversionException(CommandTexts.get("rule.file", text));
    }
    return Rule.parse(text)
        .orElseThrow(() -> unknown(text, Rule.BUILT_IN.stream().map(Rule::keyword)));
  }

  private static InjectedBug toBug(String text) {
    return Stream.of(InjectedBug.values())
        .filter(bug -> bug.keyword().equalsIgnoreCase(text))
        .findFirst()
        .or(() -> Optional.of(InjectedBug.EARLY_ACK).filter(_ -> text.equalsIgnoreCase("haste")))
        .orElseThrow(
            () -> unknown(text, Stream.of(InjectedBug.values()).map(InjectedBug::keyword)));
  }

  private static TypeConversionException unknown(String text, Stream<String> choices) {
    return new TypeConversionException(
        CommandTexts.get("choice.unknown", text, choices.collect(Collectors.joining(", "))));
  }
}
