package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.ui.model.rule.RuleFiles;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converters for `--rule`, `--delivery` and `--bug`. The names of the enum constants are accepted
/// as aliases.
public final class EnumConverters {
  private EnumConverters() {}

  /// The converter for the `--rule` option of a command that runs only state-based counters.
  public static final class CounterOnly implements ITypeConverter<Rule> {
    @Override
    public Rule convert(String text) {
      var rule =
          Rule.parse(text)
              .orElseThrow(() -> unknown(text, Rule.COUNTERS.stream().map(Rule::keyword)));
      if (!Rule.COUNTERS.contains(rule)) {
        var key = rule.isOperationBased() ? "operations.command" : "cart.command";
        throw new TypeConversionException(CommandTexts.get(key, rule.keyword()));
      }
      return rule;
    }
  }

  /// Registers the converters with the command and its existing subcommands.
  public static CommandLine register(CommandLine command) {
    return command
        .registerConverter(Rule.class, EnumConverters::toRule)
        .registerConverter(DeliveryOrder.class, EnumConverters::toOrder)
        .registerConverter(InjectedBug.class, EnumConverters::toBug);
  }

  /// Returns the rules to list. `operations` stands for all orders, which `--delivery` chooses.
  public static List<String> ruleKeywords() {
    return Rule.BUILT_IN.stream()
        .map(rule -> (rule.isOperationBased() ? Rule.OPERATIONS_CAUSAL : rule).keyword())
        .distinct()
        .toList();
  }

  private static DeliveryOrder toOrder(String text) {
    return Stream.of(DeliveryOrder.values())
        .filter(order -> order.keyword().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () -> unknown(text, Stream.of(DeliveryOrder.values()).map(DeliveryOrder::keyword)));
  }

  private static Rule toRule(String text) {
    if (RuleFiles.isRuleFile(text)) {
      throw new TypeConversionException(CommandTexts.get("rule.file", text));
    }
    return Rule.parse(text).orElseThrow(() -> unknown(text, ruleKeywords().stream()));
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
