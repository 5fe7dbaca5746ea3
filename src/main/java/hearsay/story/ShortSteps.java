package hearsay.story;

import java.util.function.BiConsumer;

/// Reads the short steps of a story. The last one stays open, because the text after the next
/// separator or line end may belong to it.
final class ShortSteps {
  /// No line can make a valid step of a word that is this long.
  private static final int MAX_OPEN_CHARS = 100;

  private static final Story.Place NOWHERE = new Story.Place(0, "", "");

  private final Opening opening;
  private final StoryBuilder steps;
  private final int maxNode;
  private final BiConsumer<StoryException, Story.Place> refuse;
  private Story.Place open = NOWHERE;
  private boolean isConcurrent;

  /// What was last joined to the open step after that was complete.
  private Story.Place suffix = NOWHERE;

  ShortSteps(
      Opening opening,
      StoryBuilder steps,
      int maxNode,
      BiConsumer<StoryException, Story.Place> refuse) {
    this.opening = opening;
    this.steps = steps;
    this.maxNode = maxNode;
    this.refuse = refuse;
  }

  boolean isUnfinished() {
    return ShortNotation.isUnfinished(open.command(), opening.names());
  }

  /// Whether a text belongs to the open step. A complete step is extended only to another valid
  /// step, so that no bullet or quotation is joined to it. A lone `>` or `@` is joined
  /// provisionally; see [#close].
  boolean isContinuedBy(String text) {
    var step = open.command();
    if (step.isEmpty() || step.length() > MAX_OPEN_CHARS) {
      return false;
    }
    var joined = ShortNotation.words(step + " " + text).getFirst();
    boolean isSign = joined.equals(step + ">") || joined.equals(step + "@");
    return !joined.equals(step)
        && ((isUnfinished() || isSign) ? mayBeStep(joined) : isStep(joined));
  }

  /// Whether each word of a text is a step, or the start of one.
  boolean mayBeSteps(String text) {
    return ShortNotation.words(text).stream().allMatch(this::mayBeStep);
  }

  private boolean mayBeStep(String word) {
    return ShortNotation.isUnfinished(word, opening.names()) || isStep(word);
  }

  private boolean isStep(String word) {
    try {
      var _ = parse(new Story.Place(0, word, ""));
      return true;
    } catch (StoryException _) {
      return false;
    }
  }

  /// Parses the next step of the story from one word.
  Story.Source parse(Story.Place word) throws StoryException {
    return ShortNotation.parse(word, steps.nextPosition(), opening.names(), maxNode);
  }

  /// Reads a command for which [#isContinuedBy] holds.
  void continueWith(Story.Place typed) {
    if (isStep(open.command())) {
      suffix = new Story.Place(typed.line(), typed.command().strip(), "");
    }
    var words = ShortNotation.words(open.command() + " " + typed.command());
    open = new Story.Place(open.line(), words.getFirst(), open.context());
    words.stream().skip(1).forEach(word -> begin(word, typed, false));
  }

  /// Reads the steps of a text that stands at `typed`.
  void read(String text, Story.Place typed, boolean areConcurrent) {
    ShortNotation.words(text).forEach(word -> begin(word, typed, areConcurrent));
  }

  private void begin(String word, Story.Place typed, boolean isMarkedConcurrent) {
    close();
    open = new Story.Place(typed.line(), word, typed.context());
    isConcurrent = isMarkedConcurrent;
  }

  /// Adds the open step, if any, to the story.
  void close() {
    if (!suffix.equals(NOWHERE) && isUnfinished()) {
      // Nothing has followed the sign, so it was no part of the step.
      var complete = open.command().replaceFirst("[-+>@:←↔]++$", "");
      add(new Story.Place(open.line(), complete, open.context()));
      add(suffix);
    } else if (!open.command().isEmpty()) {
      add(open);
    }
    open = NOWHERE;
    suffix = NOWHERE;
  }

  private void add(Story.Place word) {
    try {
      steps.add(parse(word), isConcurrent);
    } catch (StoryException wrong) {
      refuse.accept(wrong, word);
    }
  }
}
