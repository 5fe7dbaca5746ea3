package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.teach.practice.Difficulty;
import hearsay.ui.model.rule.RuleFiles;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converters for every option whose value is an enum constant. A refusal lists the values as one
/// types them.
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
    registerConstants(command);
    return command
        .registerConverter(Rule.class, EnumConverters::toRule)
        .registerConverter(DeliveryOrder.class, EnumConverters::toOrder)
        .registerConverter(DetailLevel.class, EnumConverters::toLevel)
        .registerConverter(Difficulty.class, EnumConverters::toDifficulty)
        .registerConverter(GossipStyle.class, EnumConverters::toStyle);
  }

  private static void registerConstants(CommandLine command) {
    for (var arg : command.getCommandSpec().args()) {
      Stream.of(arg.auxiliaryTypes())
          .filter(Class::isEnum)
          .forEach(it -> registerEnum(command, it));
    }
    command.getSubcommands().values().forEach(EnumConverters::registerConstants);
  }

  private static <T> void registerEnum(CommandLine command, Class<T> type) {
    command.registerConverter(type, text -> constant(type, text));
  }

  /// Returns the constant of an enum whose name is `text`, in any case and with `-` or `_`.
  public static <T> T constant(Class<T> type, String text) {
    return find(
        text.replace('_', '-'),
        List.of(type.getEnumConstants()),
        it -> ((Enum<?>) it).name().toLowerCase(Locale.ROOT).replace('_', '-'));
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
    return find(text, List.of(DetailLevel.values()), DetailLevel::keyword);
  }

  private static Rule toRule(String text) {
    if (RuleFiles.isRuleFile(text)) {
      throw new TypeConversionException(CommandTexts.get("rule.file", text));
    }
    return Rule.parse(text).orElseGet(() -> find(text, Rule.LISTED, Rule::keyword));
  }

  /// Returns the choice with this keyword, or throws an error that lists the keywords.
  private static <T> T find(String text, List<T> choices, Function<T, String> keyword) {
    var keywords = choices.stream().map(keyword).toList();
    return choices.stream()
        .filter(choice -> keyword.apply(choice).equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            new TypeConversionException(
                CommandTexts.get("choice.unknown", text, String.join(", ", keywords))));
  }
}
