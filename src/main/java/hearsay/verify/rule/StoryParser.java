package hearsay.verify.rule;

import hearsay.base.text.Printable;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The parser of stories, such as `n1+milk>m1 n1-milk m1>n2`. It accepts them as people type or
/// paste them: in any case, with commas, quotes, typographic dashes, other arrows, spaces within a
/// step, verbs for signs, and the letters A to L for nodes.
public final class StoryParser {
  public static final int MAX_NODES = 12;
  public static final int MAX_STEPS = 200;
  public static final int MAX_AMOUNT = 10_000;
  public static final int MAX_MESSAGE = 9_999;

  /// The limit of a time in both directions. It is exact as a `double`, as some rules will read it.
  public static final long MAX_TIME_MILLIS = 999_999_999_999_999L;

  private static final int MAX_CHARS = 10_000;

  private static final String NODE = "(n\\d+|[a-l])";
  private static final String MESSAGE = "m(\\d+)";

  private record Respelling(Pattern pattern, String replacement) {
    Respelling(String regex, String replacement) {
      this(Pattern.compile(regex), replacement);
    }
  }

  /// Applied in order, these leave steps in the standard notation, separated by single spaces.
  private static final List<Respelling> RESPELLINGS =
      List.of(
          new Respelling("\\p{Cf}", ""),
          new Respelling("[\\p{Pd}−]", "-"),
          new Respelling("<[-=]{0,2}>|[↔⇔⇄⇆⟷]", "↔"),
          new Respelling("[-=]{0,2}>|[→⇒⟶➔➜]", ">"),
          new Respelling("<[-=]{1,2}|[⇐⟵]", "←"),
          new Respelling("(?U)(?:[\\s,;\"'`„‚\\p{Pi}\\p{Pf}\\[\\]]|\\.(?=\\s|$))++", " "),
          new Respelling(" adds? ", "+"),
          new Respelling(" removes? ", "-"),
          new Respelling(" ?([-+>@:←↔]) ?", "$1"),
          new Respelling("(?<![^ ])" + NODE + "[ :]restarts?(?![^ ])", "$1:restart"),
          new Respelling("(?<![^ ])(\\w+)←(\\w+)(?![^ ])", "$2>$1"),
          new Respelling("(?<![^ ])" + NODE + "↔" + NODE + "(?![^ ])", "$1>$2 $2>$1"));

  private static final Pattern APPLY =
      Pattern.compile(NODE + "([-+])([^-+>@]+)(?:@([^>]*))?(?:>" + MESSAGE + ")?");
  private static final Pattern SEND = Pattern.compile(NODE + ">" + MESSAGE);
  private static final Pattern DELIVER = Pattern.compile(MESSAGE + ">" + NODE);
  private static final Pattern MERGE = Pattern.compile(NODE + ">" + NODE);
  private static final Pattern RESTART = Pattern.compile(NODE + ":restart");

  private final String word;
  private final int position;

  private StoryParser(String word, int position) {
    this.word = word;
    this.position = position;
  }

  /// Reads a story whose messages are each sent once, before they arrive at other nodes.
  ///
  /// @throws StoryException naming the first step that is wrong
  public static ModelStory parse(String text) throws StoryException {
    return parse(text, false);
  }

  /// Reads steps that continue a run, and so may deliver messages that they do not send.
  ///
  /// @throws StoryException naming the first step that is wrong
  public static ModelStory parseContinuation(String text) throws StoryException {
    return parse(text, true);
  }

  private static ModelStory parse(String text, boolean isContinuation) throws StoryException {
    if (text.length() > MAX_CHARS) {
      throw new StoryException("story.long", MAX_STEPS, MAX_CHARS);
    }
    var clean = normalized(text);
    if (clean.isEmpty()) {
      throw new StoryException("story.empty");
    }
    var words = clean.split(" ", -1);
    if (words.length > MAX_STEPS) {
      throw new StoryException("story.long", MAX_STEPS, MAX_CHARS);
    }
    var story = ModelStory.EMPTY;
    for (int i = 0; i < words.length; i++) {
      var step = new StoryParser(words[i], i + 1).step();
      var refusal = story.refusal(step);
      boolean wasSentBefore =
          isContinuation
              && step instanceof ModelStep.Deliver it
              && story.sender(it.message()).isEmpty();
      if (refusal.isPresent() && !wasSentBefore) {
        throw refusal.get().at(i + 1, Printable.shortened(words[i]));
      }
      story = story.then(step);
    }
    return story;
  }

  private static String normalized(String text) {
    var clean = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    for (var respelling : RESPELLINGS) {
      clean = respelling.pattern().matcher(clean).replaceAll(respelling.replacement());
    }
    return clean.strip();
  }

  private ModelStep step() throws StoryException {
    var parts = APPLY.matcher(word);
    if (parts.matches()) {
      return apply(parts);
    }
    if (parts.usePattern(SEND).matches()) {
      return new ModelStep.Send(node(parts.group(1)), message(parts.group(2)));
    }
    if (parts.usePattern(DELIVER).matches()) {
      return new ModelStep.Deliver(message(parts.group(1)), node(parts.group(2)));
    }
    if (parts.usePattern(MERGE).matches()) {
      int from = node(parts.group(1));
      int to = node(parts.group(2));
      if (from == to) {
        throw error("step.self");
      }
      return new ModelStep.Merge(from, to);
    }
    if (parts.usePattern(RESTART).matches()) {
      return new ModelStep.Restart(node(parts.group(1)));
    }
    throw error(word.matches(NODE + "|" + MESSAGE) ? StoryException.INCOMPLETE : "step.form");
  }

  private ModelStep apply(Matcher parts) throws StoryException {
    var time = parts.group(4);
    var message = parts.group(5);
    return new ModelStep.Apply(
        node(parts.group(1)),
        operation(parts.group(2).equals("+"), parts.group(3)),
        time == null ? OptionalLong.empty() : OptionalLong.of(timeMillis(time)),
        message == null ? OptionalInt.empty() : OptionalInt.of(message(message)));
  }

  private Operation operation(boolean isPlus, String argument) throws StoryException {
    if (argument.matches("\\d[\\d.]*")) {
      long amount = number(argument, 1, MAX_AMOUNT, "step.amount");
      return Operation.of(isPlus ? amount : -amount);
    }
    var item = Item.parse(argument).orElseThrow(() -> error("step.item", knownItems()));
    return isPlus ? new Operation.Add(item) : new Operation.Remove(item);
  }

  private int node(String name) throws StoryException {
    return name.length() == 1
        ? name.charAt(0) - 'a' + 1
        : (int) number(name.substring(1), 1, MAX_NODES, "step.node");
  }

  private int message(String digits) throws StoryException {
    return (int) number(digits, 1, MAX_MESSAGE, "step.message");
  }

  /// A plus sign is refused, because `@+5` could mean a clock that is ahead by 5.
  private long timeMillis(String digits) throws StoryException {
    return number(digits, -MAX_TIME_MILLIS, MAX_TIME_MILLIS, "step.time");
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
    throw error(key, max);
  }

  private StoryException error(String key, Object... details) {
    return new Refusal(key, List.of(details)).at(position, Printable.shortened(word));
  }

  private static String knownItems() {
    return Stream.of(Item.values()).map(Item::keyword).collect(Collectors.joining(", "));
  }
}
