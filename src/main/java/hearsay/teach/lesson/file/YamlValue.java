package hearsay.teach.lesson.file;

import hearsay.base.text.NearestWord;
import hearsay.base.text.Printable;
import hearsay.base.text.Quantities;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Command;
import hearsay.story.GossipNotation;
import hearsay.story.syntax.SyntaxException;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.Problem.Place;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// A YAML node with typed accessors. If the value is invalid, an accessor reports the problem and
/// returns a default. Parsing can therefore continue and find all problems in one pass.
record YamlValue(Node node, ParseContext context) {
  private static final List<String> LANGUAGES = List.of(Locale.getISOLanguages());

  Place place() {
    return YamlParser.place(node.getStartMark());
  }

  private void fail(String what) {
    context.fail(place(), what);
  }

  private String raw() {
    if (node instanceof ScalarNode scalar && !scalar.getValue().isBlank()) {
      return scalar.getValue();
    }
    fail(
        node instanceof ScalarNode
            ? "the value is empty: enter some text"
            : "expected a single text value");
    return "";
  }

  String text() {
    var raw = raw();
    context.variant().unknown(raw).ifPresent(this::fail);
    var text = context.substitute(raw);
    if (!Printable.isPlain(text.replace('\n', ' '))) {
      fail("the text contains invisible characters: retype it");
    }
    return text;
  }

  /// Reads either a plain English text or a mapping of translations.
  LocalizedText localizedText() {
    if (node instanceof ScalarNode) {
      return context.recordPlace(new LocalizedText(Map.of(LocalizedText.ENGLISH, text())), place());
    }
    if (!(node instanceof MappingNode)) {
      fail("expected text, or one translation per language: {en: …, de: …}");
      return LocalizedText.NONE;
    }
    var texts = new TreeMap<String, String>();
    for (var entry : entries().entrySet()) {
      var language = entry.getKey();
      if (!LANGUAGES.contains(language)) {
        var what = "'" + language + "' is not a language code: use a code such as en, de or tr";
        entry.getValue().fail(what);
      }
      texts.put(language, entry.getValue().text());
    }
    if (texts.putIfAbsent(LocalizedText.ENGLISH, "") == null) {
      fail("the English text is missing: add en: …");
    }
    return context.recordPlace(new LocalizedText(texts), place());
  }

  /// Reads an integer from `min` to `max` inclusive, or reports an error and returns `min`.
  int integer(int min, int max) {
    var text = text();
    var number = Quantities.wholeNumber(text).filter(value -> value >= min && value <= max);
    if (number.isPresent()) {
      return number.get().intValue();
    }
    fail("expected a whole number from %d to %d, found '%s'".formatted(min, max, text));
    return min;
  }

  boolean isOn() {
    var text = text();
    var flag = Quantities.flag(text);
    if (flag.isEmpty()) {
      fail("expected yes or no, found '" + text + "'");
    }
    return flag.orElse(false);
  }

  /// Reads one of `choices`, ignoring case, or reports an error and returns the first choice.
  <T> T oneOf(Collection<T> choices, Function<T, String> wordOf) {
    var text = text();
    var words = choices.stream().map(wordOf).toList();
    for (var choice : choices) {
      if (wordOf.apply(choice).equalsIgnoreCase(text)) {
        return choice;
      }
    }
    fail(
        "expected one of %s; found '%s'%s"
            .formatted(String.join(", ", words), text, NearestWord.hint(text, words)));
    return choices.iterator().next();
  }

  <E extends Enum<E>> E constant(E[] choices) {
    return oneOf(List.of(choices), StepReader::keyword);
  }

  @SuppressWarnings("ReferenceEquality") // ALWAYS marks an invalid expression
  Expression expression(Value.Type type) {
    var expression = parsed(Expression::parse).orElse(Expression.ALWAYS);
    if (expression != Expression.ALWAYS && expression.type() != type) {
      fail("expected %s, but this is %s".formatted(type.text(), expression.type().text()));
    }
    return expression;
  }

  List<Command> commands() {
    var commands = parsed(LessonCommands::parseLine).orElse(List.of());
    commands.forEach(command -> context.recordPlace(command, place()));
    return commands;
  }

  GossipMode gossip() {
    return parsed(GossipNotation::parse).orElse(GossipMode.TREE);
  }

  private <T> Optional<T> parsed(Function<String, T> parser) {
    var text = text();
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(context.recordPlace(parser.apply(text), place()));
    } catch (SyntaxException malformed) {
      context.fail(placeOf(malformed.column()), malformed.getMessage());
      return Optional.empty();
    }
  }

  /// Converts a column in this value, after variable substitution, to a position in the file. Every
  /// column of a multi-line value maps to the start of the value.
  private Place placeOf(int column) {
    var start = place();
    boolean isOneLine = start.line() == YamlParser.place(node.getEndMark()).line();
    if (!(node instanceof ScalarNode scalar) || !isOneLine) {
      return start;
    }
    int quote = scalar.getScalarStyle() == ScalarStyle.PLAIN ? 0 : 1;
    int index = context.variant().sourceIndex(scalar.getValue(), column - 1);
    return new Place(start.line(), start.column() + quote + index);
  }

  /// Reads a list, treating a single value as a list of one.
  List<YamlValue> list() {
    return node instanceof SequenceNode list
        ? list.getValue().stream().map(value -> new YamlValue(value, context)).toList()
        : List.of(this);
  }

  YamlSection section(KnownKeys keys) {
    var found = new YamlSection(this, entries());
    if (node instanceof MappingNode) {
      found.check(keys);
    }
    return found;
  }

  Map<String, YamlValue> entries() {
    var entries = new TreeMap<String, YamlValue>();
    if (!(node instanceof MappingNode mapping)) {
      fail("expected key-value pairs, such as 'say: …'");
      return entries;
    }
    for (var entry : mapping.getValue()) {
      var key = new YamlValue(entry.getKeyNode(), context);
      var value = new YamlValue(entry.getValueNode(), context);
      if (mapping.getFlowStyle() == FlowStyle.FLOW && value.isNothing()) {
        key.fail(
            "'%s' has no value: put text that contains a comma in quotes".formatted(key.raw()));
        continue;
      }
      if (entries.putIfAbsent(key.raw(), value) != null) {
        key.fail("'" + key.raw() + "' appears twice: remove the duplicate key");
      }
    }
    return entries;
  }

  private boolean isNothing() {
    return node instanceof ScalarNode scalar && scalar.isPlain() && scalar.getValue().isEmpty();
  }

  Place placeOf(String key) {
    return node instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .map(entry -> new YamlValue(entry.getKeyNode(), context))
            .filter(each -> each.node instanceof ScalarNode name && name.getValue().equals(key))
            .findFirst()
            .map(YamlValue::place)
            .orElse(place())
        : place();
  }
}
