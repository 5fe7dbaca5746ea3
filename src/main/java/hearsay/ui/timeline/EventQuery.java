package hearsay.ui.timeline;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.analysis.EventText;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// A parsed event search. Each term is either a word or a condition such as `node=n2` or `value>3`.
/// All terms must match, and a leading minus sign negates a term.
record EventQuery(List<Predicate<ListedEvent>> terms, boolean hasKind) {
  private static final Texts TEXTS = Texts.of(EventQuery.class);

  static final EventQuery ALL = new EventQuery(List.of(), false);

  /// Matches one term, even a partly typed one such as a string without its closing quote.
  private static final Pattern TERM =
      Pattern.compile(
          "(?<not>-(?=\\S))?(?:/(?<regex>(?:[^/\\\\]|\\\\.)++)/?(?=\\s|$)"
              + "|(?<name>[a-z]+)(?<sign><=|>=|!=|=|<|>)(?<value>\"[^\"]*\"?|\\S*)"
              + "|(?<word>\"[^\"]*\"?|\\S+))",
          Pattern.CASE_INSENSITIVE);

  /// Matches an operator that has spaces around it, as in `value > 3`. Operators inside quotes or
  /// regular expressions are not matched.
  private static final Pattern SPACED_SIGN =
      Pattern.compile("(?<=[a-zA-Z]) +([<>!]=|[=<>]) *(?![^\"/]*[\"/](?:\\s|$))");

  private enum Field {
    NODE,
    FROM,
    TO,
    KIND,
    VALUE,
    VERSION,
    BYTES;

    boolean isNumeric() {
      return this == VALUE || this == VERSION || this == BYTES;
    }
  }

  EventQuery {
    terms = List.copyOf(terms);
  }

  /// Parses a query, or throws [IllegalArgumentException] with a user-facing message.
  static EventQuery parse(String text) {
    var terms = new ArrayList<Predicate<ListedEvent>>();
    var hasKind = false;
    var matcher = TERM.matcher(SPACED_SIGN.matcher(text).replaceAll("$1"));
    while (matcher.find()) {
      var name = matcher.group("name");
      var field = name == null ? null : field(name);
      var term =
          field != null
              ? condition(field, matcher.group("sign"), unquote(matcher.group("value")))
              : matcher.group("regex") != null
                  ? regex(matcher.group("regex"))
                  : word(unquote(matcher.group("word")));
      terms.add(matcher.group("not") == null ? term : term.negate());
      hasKind |= field == Field.KIND;
    }
    return new EventQuery(terms, hasKind);
  }

  boolean matches(ListedEvent event) {
    return terms.stream().allMatch(term -> term.test(event));
  }

  private static String unquote(String quoted) {
    return quoted.replace("\"", "").toLowerCase(Locale.ROOT);
  }

  private static Field field(String name) {
    var prefix = name.toUpperCase(Locale.ROOT);
    var fields = Stream.of(Field.values()).filter(it -> it.name().startsWith(prefix)).toList();
    if (fields.size() == 1) {
      return fields.getFirst();
    }
    throw new IllegalArgumentException(TEXTS.get("query.field", Printable.shortened(name)));
  }

  /// Matches events whose text contains the word. A node name must match in full, so searching for
  /// `n1` does not find `n12`.
  private static Predicate<ListedEvent> word(String word) {
    var wanted = normalize(word);
    if (wanted.matches("n\\d{1,4}")) {
      var name = Pattern.compile(wanted + "(?!\\d)");
      return event -> name.matcher(event.line()).find();
    }
    if (wanted.matches("\\d{4,40}")) {
      var grouped = NodeNames.number(new BigInteger(wanted));
      return event -> Stream.of(wanted, grouped).anyMatch(event.line()::contains);
    }
    return event -> normalize(event.line()).contains(wanted);
  }

  private static String normalize(String text) {
    return text.toLowerCase(Locale.ROOT).replace('’', '\'').replace('−', '-');
  }

  private static Predicate<ListedEvent> regex(String regex) {
    try {
      var pattern = Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
      return event -> BoundedRegexInput.find(event.line(), pattern);
    } catch (PatternSyntaxException | StackOverflowError e) { // deep nesting overflows the stack
      throw new IllegalArgumentException(TEXTS.get("query.regex", Printable.shortened(regex)), e);
    }
  }

  private static Predicate<ListedEvent> condition(Field field, String sign, String value) {
    if (!field.isNumeric() && !sign.equals("=") && !sign.equals("!=")) {
      throw new IllegalArgumentException(
          TEXTS.get("query.operator", field.name().toLowerCase(Locale.ROOT), sign));
    }
    if (value.isEmpty()) {
      return event -> true; // the value has not been typed yet
    }
    Predicate<ListedEvent> condition =
        switch (field) {
          case NODE -> listed -> isAny(value, EventText.nodes(listed.event()), listed);
          case FROM -> listed -> isAny(value, ends(listed.event(), true), listed);
          case TO -> listed -> isAny(value, ends(listed.event(), false), listed);
          case KIND -> kind(value);
          case VALUE -> compared(sign, value, event -> state(event).flatMap(EventQuery::value));
          case VERSION -> compared(sign, value, event -> state(event).map(ReplicaState::version));
          case BYTES -> compared(sign, value, EventQuery::bytes);
        };
    return sign.equals("!=") ? condition.negate() : condition;
  }

  private static boolean isAny(String names, List<String> nodes, ListedEvent listed) {
    return List.of(names.split(",")).stream()
        .anyMatch(name -> nodes.stream().anyMatch(node -> listed.hasName(node, name)));
  }

  private static List<String> ends(JournalEvent event, boolean isFrom) {
    var nodes = EventText.nodes(event);
    return nodes.size() < 2
        ? List.of()
        : isFrom ? nodes.subList(0, 1) : nodes.subList(1, nodes.size());
  }

  private static Predicate<ListedEvent> kind(String value) {
    // Saved filters may use these aliases.
    var wanted =
        switch (value) {
          case "frame", "ileti" -> "message";
          case "işlem" -> "operation";
          case "suche" -> "discovery";
          default -> value;
        };
    for (var kind : EventText.Kind.values()) {
      var name = kind.name().toLowerCase(Locale.ROOT);
      if (name.startsWith(wanted)
          || TEXTS.get("kind." + name).toLowerCase(Locale.ROOT).startsWith(wanted)) {
        return listed -> EventText.kind(listed.event()) == kind;
      }
    }
    throw new IllegalArgumentException(TEXTS.get("query.kind", Printable.shortened(value)));
  }

  private static Predicate<ListedEvent> compared(
      String sign, String value, Function<JournalEvent, Optional<BigInteger>> figure) {
    var limit = number(value);
    return listed ->
        figure
            .apply(listed.event())
            .map(found -> found.compareTo(limit))
            .filter(
                order ->
                    switch (sign) {
                      case "<" -> order < 0;
                      case ">" -> order > 0;
                      case "<=" -> order <= 0;
                      case ">=" -> order >= 0;
                      default -> order == 0;
                    })
            .isPresent();
  }

  private static BigInteger number(String value) {
    try {
      return new BigInteger(value.replace('−', '-'));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(TEXTS.get("query.number", Printable.shortened(value)), e);
    }
  }

  private static Optional<ReplicaState> state(JournalEvent event) {
    return switch (event) {
      case JournalEvent.OperationsApplied applied -> Optional.of(applied.after());
      case JournalEvent.FrameDelivered delivered -> Optional.ofNullable(delivered.after());
      case JournalEvent.NodeStarted started -> Optional.of(started.state());
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          Optional.empty();
    };
  }

  private static Optional<BigInteger> value(ReplicaState state) {
    return switch (state) {
      case CounterState counter -> Optional.of(counter.value());
      case CartState _ -> Optional.empty();
    };
  }

  private static Optional<BigInteger> bytes(JournalEvent event) {
    return event instanceof JournalEvent.FrameSent sent
        ? Optional.of(BigInteger.valueOf(sent.bytes()))
        : Optional.empty();
  }
}
