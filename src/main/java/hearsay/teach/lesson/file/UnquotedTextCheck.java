package hearsay.teach.lesson.file;

import hearsay.teach.lesson.file.Problem.Place;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;

/// Warnings about unquoted text that is valid YAML but probably not what its author meant, as in
/// `say: Node #1 adds 2`. The check uses parser events, so it works even if a `#` hides a closing
/// bracket and parsing fails.
final class UnquotedTextCheck {
  /// Matches the keys whose values are prose, including two-letter language codes.
  private static final Pattern PROSE_KEY =
      Pattern.compile(
          "title|idea|misconception|teacher|says?|text|because|hints|term|definition|exam"
              + "|reference|why-literal|(?!id|do|by)[a-z]{2}");

  private static final Pattern SENTENCE_END = Pattern.compile("[.!?…]$");

  /// Matches a line that would be a list item if it were not indented too far.
  private static final Pattern NESTED_ITEM = Pattern.compile("\\n\\h*+- ");

  /// Matches a following line such as `#1 wins`. The group is its indentation.
  private static final Pattern HASH_LINE = Pattern.compile("\\h*+\\r?\\n( *+)#[^\\s#]");

  /// An open list or mapping.
  ///
  /// @param key the key that it belongs to
  /// @param start the index of its first character
  private record Parent(String key, boolean isList, int start, int column) {}

  private final String text;
  private final ParseContext context;
  private final Deque<Parent> parents = new ArrayDeque<>();
  private String key = "";

  /// Event marks count code points. These two fields hold the same position in both units.
  private int codePoints;

  private int chars;

  UnquotedTextCheck(String text, ParseContext context) {
    this.text = text;
    this.context = context;
  }

  /// Checks the next event. Callers must pass every event in file order.
  void check(Event event) {
    switch (event) {
      case CollectionStartEvent _ -> {
        var mark = event.getStartMark().orElseThrow();
        parents.push(
            new Parent(
                key,
                event instanceof SequenceStartEvent,
                index(mark.getIndex()),
                mark.getColumn()));
      }
      case CollectionEndEvent _ -> key = parents.pop().key();
      case ScalarEvent scalar when !parents.isEmpty() -> checkScalar(scalar, parents.getFirst());
      default -> {}
    }
  }

  private void checkScalar(ScalarEvent scalar, Parent parent) {
    int start = index(scalar.getStartMark().orElseThrow().getIndex());
    int end = index(scalar.getEndMark().orElseThrow().getIndex());
    int next = end;
    while (at(next) == ' ' || at(next) == '\t') {
      next++;
    }
    if (at(next) == ':') {
      key = scalar.getValue();
      return;
    }
    if (!scalar.isPlain()) {
      return;
    }
    var value = scalar.getValue();
    var first = YamlParser.place(scalar.getStartMark());
    var last = YamlParser.place(scalar.getEndMark());
    var following = new Place(last.line(), last.column() + next - end);
    boolean isVariable = parents.stream().anyMatch(outer -> outer.key().equals("vary"));
    boolean isProse =
        !isVariable && (PROSE_KEY.matcher(key).matches() || parent.key().equals("exam"));
    if (at(next) == '#' && isCut(value, isProse, next - end, at(next + 1))) {
      warnAboutComment(following);
    }
    var hashLine = HASH_LINE.matcher(text).region(end, text.length());
    if (isProse && hashLine.lookingAt() && hashLine.group(1).length() > parent.column()) {
      warnAboutComment(new Place(last.line() + 1, hashLine.group(1).length() + 1));
    }
    if (at(next) == ',' && parent.isList() && isSplit(value, isProse, next, parent)) {
      context.misread(following, "this comma starts a new list item: put each item in quotes");
    }
    if (parent.isList() && NESTED_ITEM.matcher(text).region(start, end).find()) {
      context.misread(
          first, "the next item is read as part of this one: give both the same indentation");
    }
    if (isProse && (value.equals("~") || value.equals("null"))) {
      context.misread(
          first, "'%s' is shown as text: remove the key, or put it in quotes".formatted(value));
    }
  }

  private void warnAboutComment(Place place) {
    context.misread(
        place, "# starts a comment, so the rest of this line is ignored: put the text in quotes");
  }

  /// Whether a `#` seems to be meant as text rather than as a YAML comment. A `#` counts as a
  /// comment if a space follows it, and a full sentence or several spaces precede it.
  private static boolean isCut(String value, boolean isProse, int gap, char afterHash) {
    if (!isProse) {
      return Character.isDigit(afterHash);
    }
    return !Character.isWhitespace(afterHash)
        || (gap == 1 && !value.isEmpty() && !SENTENCE_END.matcher(value).find());
  }

  /// Whether a comma in `[…]` seems to belong to a sentence or to a number. In `[1,5, 2,5]` the
  /// spacing shows that it does, and in `[1,000]` the leading zero.
  private boolean isSplit(String value, boolean isProse, int comma, Parent list) {
    if (isProse) {
      return !SENTENCE_END.matcher(value).find();
    }
    if (!Character.isDigit(at(comma - 1)) || !Character.isDigit(at(comma + 1))) {
      return false;
    }
    int spaced = text.indexOf(", ", list.start());
    return (at(comma + 1) == '0' && Character.isDigit(at(comma + 2)))
        || (spaced >= 0 && spaced < text.indexOf(']', comma));
  }

  private int index(int codePointIndex) {
    chars = text.offsetByCodePoints(chars, codePointIndex - codePoints);
    codePoints = codePointIndex;
    return chars;
  }

  private char at(int index) {
    return index < text.length() ? text.charAt(index) : '\n';
  }
}
