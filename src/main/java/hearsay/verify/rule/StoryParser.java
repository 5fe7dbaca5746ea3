package hearsay.verify.rule;

import hearsay.base.text.Printable;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The parser of stories, such as `n1+milk n1>n2 n1-milk`. It accepts them as people type or paste
/// them: in any case, with commas, quotes, typographic dashes and arrows, or spaces within a step.
public final class StoryParser {
  public static final int MAX_NODES = 12;
  public static final int MAX_STEPS = 200;
  public static final int MAX_AMOUNT = 10_000;

  private static final int MAX_CHARS = 10_000;

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
  private static final Pattern DASH = Pattern.compile("[\\p{Pd}−]");
  private static final Pattern ARROW = Pattern.compile("-?>|→");
  private static final Pattern SEPARATORS =
      Pattern.compile("(?U)(?:[\\s,;\"'`„‚\\p{Pi}\\p{Pf}\\[\\]]|\\.(?=\\s|$))++");
  private static final Pattern SPACED_SIGN = Pattern.compile("(?<=\\bn\\d{1,2}) ?([-+>]) ?");
  private static final Pattern STEP = Pattern.compile("n(\\d+)(?:>n(\\d+)|([-+])([^-+>]+))");

  private StoryParser() {}

  public static Story parse(String text) throws StoryException {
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
    var steps = new ArrayList<Step>();
    for (var word : words) {
      steps.add(step(word, steps.size() + 1));
    }
    return new Story(steps);
  }

  /// Returns the steps in lower case and with ASCII signs, separated by single spaces.
  private static String normalized(String text) {
    var clean = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    clean = INVISIBLE.matcher(clean).replaceAll("");
    clean = DASH.matcher(clean).replaceAll("-");
    clean = ARROW.matcher(clean).replaceAll(">");
    clean = SEPARATORS.matcher(clean).replaceAll(" ");
    return SPACED_SIGN.matcher(clean).replaceAll("$1").strip();
  }

  private static Step step(String word, int position) throws StoryException {
    var shown = Printable.shortened(word);
    var parts = STEP.matcher(word);
    if (!parts.matches()) {
      // A shell takes the `>n2` of an unquoted `n1>n2` for a redirection, and leaves `n1`.
      throw new StoryException(word.matches("n\\d+") ? "step.shell" : "step.form", position, shown);
    }
    int node = number(parts.group(1), MAX_NODES, "step.node", position, shown);
    if (parts.group(2) != null) {
      int to = number(parts.group(2), MAX_NODES, "step.node", position, shown);
      if (to == node) {
        throw new StoryException("step.self", position, shown);
      }
      return new Step.Merge(node, to);
    }
    boolean isPlus = parts.group(3).equals("+");
    var argument = parts.group(4);
    if (argument.matches("\\d[\\d.]*")) {
      int amount = number(argument, MAX_AMOUNT, "step.amount", position, shown);
      return new Step.Apply(node, Operation.of(isPlus ? amount : -amount));
    }
    var item =
        Item.parse(argument)
            .orElseThrow(() -> new StoryException("step.item", position, shown, knownItems()));
    return new Step.Apply(node, isPlus ? new Operation.Add(item) : new Operation.Remove(item));
  }

  /// Parses a whole number from 1 to `max`.
  private static int number(String digits, int max, String key, int position, String shown)
      throws StoryException {
    var number = digits.contains(".") ? BigInteger.ZERO : new BigInteger(digits);
    if (number.signum() == 0 || number.compareTo(BigInteger.valueOf(max)) > 0) {
      throw new StoryException(key, position, shown, Integer.toString(max));
    }
    return number.intValueExact();
  }

  private static String knownItems() {
    return Stream.of(Item.values()).map(Item::keyword).collect(Collectors.joining(", "));
  }
}
