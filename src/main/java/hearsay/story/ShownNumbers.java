package hearsay.story;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.steps.StepLog;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The numbers that a played scene shows: the cards' values, the results of reads, the true total,
/// and what is lost in the end. A right answer that is another number may be a slip.
public record ShownNumbers(Set<BigInteger> numbers) {
  /// Passes every answer. It stands for a scene about other numbers, as with carts and rounds.
  public static final ShownNumbers UNKNOWN = new ShownNumbers(Set.of());

  /// A whole number, with a currency or followed by words.
  private static final Pattern NUMBER =
      Pattern.compile(
          "\\p{Sc}?(?:\\+|([-−–]))?\\p{Sc}?(\\d+)(?:\\h?\\p{Sc})?(?:\\h[\\p{L}\\h]+)?\\.?");

  private record Answer(int line, String text, BigInteger number) {}

  public ShownNumbers {
    numbers = Set.copyOf(numbers);
  }

  /// Reads the cards only before and after each step, because a versioned counter passes through
  /// every smaller number in an instant.
  public static ShownNumbers in(Journal played) {
    var numbers = new HashSet<BigInteger>();
    var steps = StepLog.of(played).stream().flatMap(it -> Stream.of(it.begin(), it.end()));
    var now = played.base();
    for (long position : Stream.concat(steps, Stream.of(played.end())).toList()) {
      now = played.snapshotAt(position, now);
      if (now.rounds().isOn() || !now.rule().type().isCounter() || now.rule().isCustom()) {
        return UNKNOWN;
      }
      now.running().forEach(it -> numbers.add(it.shownValue()));
      numbers.add(now.operations().value());
    }
    for (var entry : JournalPages.forward(played, played.begin(), played.end()).toList()) {
      if (entry.event() instanceof JournalEvent.RequestEvent it && it.request().state() != null) {
        numbers.add(it.request().state().value());
      }
    }
    numbers.add(BigInteger.valueOf(now.operations().lineages().lost().size()));
    var total = now.operations().value();
    now.running().forEach(it -> numbers.add(total.subtract(it.shownValue()).abs()));
    return new ShownNumbers(numbers);
  }

  /// Whether a scene has an answer to [#check], and so is worth playing.
  public static boolean areAskedFor(Lecture.Part scene) {
    return answers(scene).findAny().isPresent();
  }

  /// Warns, at its question's line, of each right answer that is not one of these numbers.
  public List<StoryWarning> check(Lecture.Part scene) {
    return answers(scene)
        .filter(it -> !numbers.isEmpty() && !numbers.contains(it.number()))
        .map(it -> StoryWarning.of(it.line(), "advice.answer", it.text()))
        .toList();
  }

  /// A scene that shows bytes, clocks or other labels has further numbers, and is not checked.
  private static Stream<Answer> answers(Lecture.Part scene) {
    var answers = Stream.<Answer>builder();
    for (var cue : scene.cues()) {
      if (cue.content() instanceof Cue.Show(var stage, var labels)
          && (stage == Cue.Stage.INSIDE
              || (labels != EventLabels.NONE && labels != EventLabels.STATE))) {
        return Stream.of();
      } else if (cue.content() instanceof Cue.Words words) {
        for (var choice : words.choices()) {
          var found = NUMBER.matcher(choice.text());
          if (choice.isRight() && found.matches()) {
            var number = new BigInteger((found.group(1) == null ? "" : "-") + found.group(2));
            answers.add(new Answer(cue.line(), choice.text(), number));
          }
        }
      }
    }
    return answers.build();
  }
}
