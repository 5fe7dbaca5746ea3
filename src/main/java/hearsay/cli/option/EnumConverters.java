package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.teach.practice.Difficulty;
import hearsay.ui.model.rule.RuleFiles;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converters for `--rule`, `--delivery`, `--gossip`, `--level` and `--bug`. The names of the enum
/// constants are accepted as aliases.
public final class EnumConverters {
  private EnumConverters() {}

  /// The converter for the `--rule` option of a command that runs only state-based counters.
  public static final class CounterOnly implements ITypeConverter<Rule> {
    @Override
    public Rule convert(String text) {
      var rule = Rule.parse(text).orElseGet(() -> find(text, Rule.COUNTERS, Rule::keyword));
      if (!rule.isStateBasedCounter()) {
        throw new TypeConversionException(
            CommandTexts.get("rule.command", rule.keyword(), Rule.keywords(Rule.COUNTERS)));
      }
      return rule;
    }
  }

  /// Registers the converters with the command and its existing subcommands.
  public static CommandLine register(CommandLine command) {
    return command
        .registerConverter(Rule.class, EnumConverters::toRule)
        .registerConverter(DeliveryOrder.class, EnumConverters::toOrder)
        .registerConverter(DetailLevel.class, EnumConverters::toLevel)
        .registerConverter(Difficulty.class, EnumConverters::toDifficulty)
        .registerConverter(GossipStyle.class, EnumConverters::toStyle)
        .registerConverter(InjectedBug.class, EnumConverters::toBug);
  }

  private static DeliveryOrder toOrder(String text) {
    return find(text, List.of(DeliveryOrder.values()), DeliveryOrder::keyword);
  }

  private static GossipStyle toStyle(String text) {
    return GossipStyle.parse(text)
        .orElseGet(() -> find(text, List.of(GossipStyle.values()), GossipStyle::keyword));
  }

  private static Difficulty toDifficulty(String text) {
    return find(text, List.of(Difficulty.values()), Difficulty::keyword);
  }

  private static DetailLevel toLevel(String text) {
    return DetailLevel.parse(text)
        .orElseGet(() -> find(text, List.of(DetailLevel.values()), DetailLevel::keyword));
  }

  private static Rule toRule(String text) {
    if (RuleFiles.isRuleFile(text)) {
      throw new TypeConversionException(CommandTexts.get("rule.file", text));
    }
    return Rule.parse(text).orElseGet(() -> find(text, Rule.LISTED, Rule::keyword));
  }

  private static InjectedBug toBug(String text) {
    return text.equalsIgnoreCase("haste")
        ? InjectedBug.EARLY_ACK
        : find(text, List.of(InjectedBug.values()), InjectedBug::keyword);
  }

  /// Returns the choice with this keyword, or throws an error that lists the keywords.
  private static <T> T find(String text, List<T> choices, Function<T, String> keyword) {
    var keywords = choices.stream().map(keyword).collect(Collectors.joining(", "));
    return choices.stream()
        .filter(choice -> keyword.apply(choice).equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () -> new TypeConversionException(CommandTexts.get("choice.unknown", text, keywords)));
  }
}
