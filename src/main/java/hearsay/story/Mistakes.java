package hearsay.story;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The first mistake of each wrong line of a text.
///
/// A refused line can make correct ones fail: after a mistyped `names`, every name is unknown. So
/// that no correct line is blamed, errors are left out if they rest on something in [Doubt].
final class Mistakes {
  /// The most lines that are refused before the reading stops.
  static final int MAX_LINES = 100;

  /// What the refused lines of a scene may have been meant to set up. Each includes the earlier
  /// ones.
  enum Doubt {
    NONE,
    MESSAGES,
    /// Any setting, the nodes, a question or the start of a scene. Only spelling can be judged.
    SETUP,
    /// The names of the processes, without which no step can be judged.
    NAMES;

    boolean mayCause(ErrorKind kind) {
      return switch (kind) {
        case FATAL, WORDS -> false;
        case SYNTAX, INCOMPLETE_STEP -> this == NAMES;
        case MISPLACED, OTHER -> compareTo(SETUP) >= 0;
        case UNSENT -> this != NONE;
      };
    }
  }

  private final UnaryOperator<StoryException> explain;
  private final SortedMap<Integer, StoryException> byLine = new TreeMap<>();
  private final BitSet refused = new BitSet();
  private Doubt doubt = Doubt.NONE;
  private boolean isStopped;

  Mistakes() {
    this(UnaryOperator.identity());
  }

  /// @param explain may replace an error with a better one for its line
  Mistakes(UnaryOperator<StoryException> explain) {
    this.explain = explain;
  }

  /// Adds errors that name their lines.
  void add(StoryException errors) {
    for (var wrong : errors.each()) {
      if (wrong.kind() == ErrorKind.FATAL) {
        isStopped = true;
        byLine.putIfAbsent(wrong.line(), wrong);
      } else if (!has(wrong.line()) && !doubt.mayCause(wrong.kind())) {
        byLine.put(wrong.line(), explain.apply(wrong));
      }
      refused.set(wrong.line());
    }
  }

  /// Whether a line has been refused.
  boolean has(int line) {
    return refused.get(line);
  }

  /// Whether a line below this one has been refused.
  boolean hasBelow(int line) {
    return refused.length() > line + 1;
  }

  boolean isEmpty() {
    return byLine.isEmpty();
  }

  void doubt(Doubt more) {
    doubt = more.compareTo(doubt) > 0 ? more : doubt;
  }

  /// Whether the setup of the present scene is known.
  boolean isSetupCertain() {
    return doubt.compareTo(Doubt.SETUP) < 0;
  }

  /// Resets the [Doubt], because no scene depends on an earlier one.
  void beginScene() {
    doubt = Doubt.NONE;
  }

  /// Whether the rest of the text should stay unread.
  boolean isFull() {
    return isStopped || refused.cardinality() >= MAX_LINES;
  }

  /// Throws all errors as one, if there are any.
  void raise() throws StoryException {
    if (!isEmpty()) {
      var all = new ArrayList<>(byLine.values());
      if (refused.cardinality() >= MAX_LINES) {
        all.add(StoryException.of("story.unread"));
      }
      throw StoryException.join(all);
    }
  }
}
