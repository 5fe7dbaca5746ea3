package hearsay.journal.steps;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Item;
import hearsay.journal.Bookmark;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells the bookmarks that a recorded story has after its steps from those that a user wrote. A
/// recording does not store the difference, so it is read from their text.
public final class StoryBookmarks {
  private static final String ITEMS =
      Stream.of(Item.values()).map(Item::keyword).collect(joining("|"));

  /// A node or message, followed by an update, a restart, a receiver or the name of an event.
  private static final Pattern SHORT_STEP =
      Pattern.compile(
          "(?:[nm]\\d+|(?<name>\\S+?))(?:[-+](?:\\d|" + ITEMS + ")|:restart|[>=]\\S)\\S*");

  private StoryBookmarks() {}

  /// Returns the bookmarks that consist of [short steps][#isShortStep] or of the run's `steps`.
  public static List<Bookmark> among(
      List<Bookmark> bookmarks, List<TakenStep> steps, ProcessNames names) {
    var taken =
        steps.stream()
            .map(it -> withoutTime(names.inNotation(it.step().toString())))
            .collect(toSet());
    // A recording of an earlier release has IDs in its bookmarks.
    Predicate<String> isStep =
        text ->
            isShortStep(text, name -> names.node(name).isPresent())
                || taken.contains(withoutTime(names.inNotation(text)));
    return bookmarks.stream()
        .filter(it -> Stream.of(it.text().split("; ", -1)).allMatch(isStep))
        .toList();
  }

  /// Whether a bookmark's text is one step without a verb, such as `n1+1` or `m1>Q=d`.
  ///
  /// @param isNodeName whether the story calls one of its nodes by a word
  public static boolean isShortStep(String text, Predicate<String> isNodeName) {
    var step = SHORT_STEP.matcher(text);
    return step.matches() && (step.group("name") == null || isNodeName.test(step.group("name")));
  }

  private static String withoutTime(String step) {
    return step.replaceFirst(" ?@-?\\d+", "");
  }
}
