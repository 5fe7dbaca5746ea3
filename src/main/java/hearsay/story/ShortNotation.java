package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Step;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The parser of steps such as `n1+milk>m1 n1-milk m1>n2`. It accepts them as people type or paste
/// them: in any case, with commas, quotes, typographic dashes, other arrows, spaces within a step,
/// verbs for signs, and the letters A to L for nodes. Only the name of an event keeps its case.
final class ShortNotation {
  private static final String NODE = "(n\\d+|[a-l])";
  private static final String MESSAGE = "m(\\d+)";

  /// What may be a node before the story's names are known.
  private static final String ANY_NODE = "((?!m\\d+(?![\\p{L}\\p{N}_]))" + ProcessNames.WORD + ")";

  /// A word in the place of a node or a message.
  private static final Pattern PARTY = Pattern.compile("(?<![^>])" + ProcessNames.WORD);

  /// The most words of one step, as in `P + milk @ 5 > m1 = a`.
  private static final int MAX_PARTS = 9;

  private record Respelling(Pattern pattern, String replacement) {
    Respelling(String regex, String replacement) {
      this(Pattern.compile(regex, Pattern.CASE_INSENSITIVE), replacement);
    }
  }

  /// Applied in order, these leave steps in the standard notation, separated by single spaces.
  private static final List<Respelling> RESPELLINGS =
      List.of(
          new Respelling("<[-=]{0,2}>|[↔⇔⇄⇆⟷]", "↔"),
          new Respelling("[-=]{0,2}>|[→⇒⟶➔➜]", ">"),
          new Respelling("<[-=]{1,2}|[⇐⟵]", "←"),
          new Respelling("(?U)(?:[\\s,;\"'`„‚\\p{Pi}\\p{Pf}\\[\\]]|\\.(?=\\s|$))++", " "),
          new Respelling(" adds? ", "+"),
          new Respelling(" removes? ", "-"),
          new Respelling(" ?([-+>@:←↔]) ?", "$1"),
          new Respelling("(?<![^ ])" + ANY_NODE + "[ :]restarts?(?![^ ])", "$1:restart"),
          new Respelling("(?U)(?<![^ ])(\\w+)←(\\w+)(?![^ =])", "$2>$1"),
          new Respelling("(?<![^ ])" + ANY_NODE + "↔" + ANY_NODE + "(?![^ ])", "$1>$2 $2>$1"));

  private static final Pattern APPLY =
      Pattern.compile(NODE + "([-+])([^-+>@]+)(?:@([^>]*))?(?:>" + MESSAGE + ")?");
  private static final Pattern SEND = Pattern.compile(NODE + ">" + MESSAGE);
  private static final Pattern DELIVER = Pattern.compile(MESSAGE + ">" + NODE);
  private static final Pattern MERGE = Pattern.compile(NODE + ">" + NODE);
  private static final Pattern RESTART = Pattern.compile(NODE + ":restart");

  /// An equals sign that is no part of an arrow.
  private static final String EQUALS = "(?<![<=-])=";

  /// The name of an event, and apostrophes that may be meant as primes.
  private static final Pattern NAME =
      Pattern.compile("\\h*+" + EQUALS + "\\h*(\\p{L}[\\p{L}\\p{M}\\p{N}_′]*)(['’]*)");

  private static final Pattern OPENING_QUOTE = Pattern.compile("(?<![^\\h\\[;])['‘‚]");

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
  private static final Pattern DASH = Pattern.compile("[\\p{Pd}−]");

  /// A node or an operator at the end of a word, which the next line may continue.
  private static final Pattern UNFINISHED = Pattern.compile(NODE + "|.*[-+>@:←↔]");

  private final String word;
  private final int position;
  private final ProcessNames names;
  private final int maxNode;

  private ShortNotation(String word, int position, ProcessNames names, int maxNode) {
    this.names = names;
    this.maxNode = maxNode;
    this.word = word;
    this.position = position;
  }

  /// Returns a line with plain characters in place of typographic ones. An apostrophe after an
  /// event's name becomes a prime, unless it may close a quotation.
  static String plain(String line) {
    var text =
        DASH.matcher(normalized(line)).replaceAll("-").replace('、', ',').replace('\u060c', ',');
    var prime = OPENING_QUOTE.matcher(text).find() ? "" : "′";
    return NAME.matcher(text).replaceAll(it -> "=$1" + prime.repeat(it.group(2).length()));
  }

  static String normalized(String line) {
    return Normalizer.normalize(INVISIBLE.matcher(line).replaceAll(""), Normalizer.Form.NFKC);
  }

  /// Returns [#plain] text in lower case, except for the names of events.
  static String lowerCase(String text) {
    return Stream.of(NAME.splitWithDelimiters(text, -1))
        .map(part ->
            NAME.matcher(part).matches() ? part : part.replace('İ', 'i').toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }

  /// Splits [#plain] text into one word for each step.
  static List<String> words(String text) {
    var clean = text + " ";
    for (var respelling : RESPELLINGS) {
      clean = respelling.pattern().matcher(clean).replaceAll(respelling.replacement());
    }
    return clean.isBlank() ? List.of() : List.of(clean.strip().split(" ", -1));
  }

  static boolean isUnfinished(String word, ProcessNames names) {
    return UNFINISHED.matcher(lowerCase(word)).matches() || names.node(word).isPresent();
  }

  /// Returns the part of a line from which one of its [#words] came, or else the word.
  static String asTyped(String word, String line) {
    var parts = List.of(line.split("[\\h,;]+", -1));
    for (int size = 1; size <= MAX_PARTS && !line.contains(word); size++) {
      for (int first = 0; first + size <= parts.size(); first++) {
        var typed = String.join(" ", parts.subList(first, first + size));
        if (words(plain(typed)).contains(word)) {
          return typed;
        }
      }
    }
    return word;
  }

  /// Parses one of the [#words]. A message has no receivers yet.
  static Story.Source parse(Story.Place place, int position, ProcessNames names, int maxNode)
      throws StoryException {
    return new ShortNotation(place.command(), position, names, maxNode).namedStep(place);
  }

  /// Returns the step in lower case, with n1, n2 and so on for the story's names.
  private String numbered(String step) throws StoryException {
    if (names.isEmpty()
        || (CommandParser.VERBS.contains(lowerCase(step)) && names.node(step).isEmpty())) {
      return lowerCase(step);
    }
    for (var party : PARTY.matcher(step).results().map(MatchResult::group).toList()) {
      if (names.node(party).isEmpty()
          && !lowerCase(party).matches(MESSAGE)
          && StoryParser.id(lowerCase(party), maxNode).isEmpty()) {
        throw error("step.unknown", Printable.shortened(party), String.join(", ", names.list()))
            .as(ErrorKind.MISPLACED);
      }
    }
    return lowerCase(
        PARTY.matcher(step).replaceAll(it -> names.node(it.group()).orElse(it.group())));
  }

  private Story.Source namedStep(Story.Place place) throws StoryException {
    int equals = word.indexOf('=');
    if (equals < 0) {
      return new Story.Source(step(numbered(word)), place, "");
    }
    var text = numbered(word.substring(0, equals));
    var name = word.substring(equals + 1);
    if (!NAME.matcher("=" + name).matches() || !NameList.isShort(name)) {
      throw error("step.name", Story.MAX_NAME_CHARS);
    }
    if (text.matches(NODE)) {
      return new Story.Source(new Step.Local(node(text), name), place, "");
    }
    var step = step(text);
    if (step instanceof Step.Reset) {
      throw error("step.name.restart");
    }
    return new Story.Source(step, place, name);
  }

  private Step step(String word) throws StoryException {
    var parts = APPLY.matcher(word);
    if (parts.matches()) {
      return update(parts);
    }
    if (parts.usePattern(SEND).matches()) {
      return new Step.Send(node(parts.group(1)), message(parts.group(2)), List.of());
    }
    if (parts.usePattern(DELIVER).matches()) {
      return new Step.Deliver(message(parts.group(1)), node(parts.group(2)));
    }
    if (parts.usePattern(MERGE).matches()) {
      var from = node(parts.group(1));
      var to = node(parts.group(2));
      if (from.equals(to)) {
        throw error("step.self");
      }
      return new Step.Merge(from, to, 1);
    }
    if (parts.usePattern(RESTART).matches()) {
      return new Step.Reset(node(parts.group(1)));
    }
    if (CommandParser.VERBS.contains(word)) {
      throw error("step.verb");
    }
    throw word.matches(NODE + "|" + MESSAGE)
        ? error("step.incomplete").as(ErrorKind.INCOMPLETE_STEP)
        : error("step.form");
  }

  private Step update(Matcher parts) throws StoryException {
    var time = parts.group(4);
    var message = parts.group(5);
    return new Step.Update(
        node(parts.group(1)),
        operation(parts.group(2).equals("+"), parts.group(3)),
        time == null ? null : timeMillis(time),
        message == null ? null : message(message),
        List.of());
  }

  private Operation operation(boolean isPlus, String argument) throws StoryException {
    if (argument.matches("\\d[\\d.]*")) {
      long amount = number(argument, 1, Story.MAX_AMOUNT, "step.amount");
      return Operation.of(isPlus ? amount : -amount);
    }
    var item = Item.parse(argument).orElseThrow(() -> error("step.item", knownItems()));
    return isPlus ? new Operation.Add(item) : new Operation.Remove(item);
  }

  private String node(String name) throws StoryException {
    return "n"
        + (name.length() == 1
            ? name.charAt(0) - 'a' + 1
            : number(name.substring(1), 1, maxNode, "step.node"));
  }

  private String message(String digits) throws StoryException {
    return "m" + number(digits, 1, Story.MAX_MESSAGE, "step.message");
  }

  /// A plus sign is refused, because `@+5` could mean a clock that is ahead by 5.
  private long timeMillis(String digits) throws StoryException {
    return number(digits, -Story.MAX_TIME_MILLIS, Story.MAX_TIME_MILLIS, "step.time");
  }

  private long number(String digits, long min, long max, String key) throws StoryException {
    if (digits.matches("-?\\d+")) {
      var number = new BigInteger(digits);
      if (number.bitLength() < Long.SIZE) {
        long value = number.longValueExact();
        if (value >= min && value <= max) {
          return value;
        }
      }
    }
    throw error(key, Long.toString(max));
  }

  private StoryException error(String key, Object... details) {
    return StoryException.atStep(key, position, word, details).as(ErrorKind.SYNTAX);
  }

  private static String knownItems() {
    return Stream.of(Item.values()).map(Item::keyword).collect(Collectors.joining(", "));
  }
}
