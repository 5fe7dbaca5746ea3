package hearsay.story;

import static java.util.stream.Collectors.toSet;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.steps.StepLog;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The numbers that a played scene shows. A right answer that is none of them may be a slip.
///
/// @param cards the cards' values after each number of steps, once their gossip is over
/// @param passing their values directly after a step, and the true totals
/// @param others the results of reads, and the true total and the loss in the end
public record ShownNumbers(
    List<Set<BigInteger>> cards, Set<BigInteger> passing, Set<BigInteger> others) {
  /// Passes every answer. It stands for a scene about other numbers, as with carts and rounds.
  public static final ShownNumbers UNKNOWN = new ShownNumbers(List.of(), Set.of(), Set.of());

  /// A whole number, with a currency or followed by words.
  private static final Pattern NUMBER =
      Pattern.compile(
          "\\p{Sc}?(?:\\+|([-−–]))?\\p{Sc}?(\\d+)(?:\\h?\\p{Sc})?(?:\\h[\\p{L}\\h]+)?\\.?");

  /// @param marked the steps after which the answer is marked
  /// @param wrong the numbers among the wrong choices
  private record Answer(
      int line, String text, BigInteger number, int marked, Set<BigInteger> wrong) {}

  /// Reads the cards only before and after each step, because a versioned counter passes through
  /// every smaller number in an instant.
  public static ShownNumbers in(Journal played) {
    var now = played.latest();
    var steps = StepLog.of(played);
    if (now.rounds().round() > 0
        || now.rounds().isOn()
        || !now.rule().type().isCounter()
        || now.rule().isCustom()) {
      return UNKNOWN;
    }
    var settled =
        Stream.concat(steps.stream().map(it -> played.snapshotAt(it.begin())), Stream.of(now))
            .toList();
    var passing = steps.stream().flatMap(it -> values(played.snapshotAt(it.end())).stream());
    var totals = settled.stream().map(it -> it.operations().value());
    var numbers = new HashSet<>(Set.of(now.operations().value()));
    for (var entry : JournalPages.forward(played, played.begin(), played.end()).toList()) {
      if (entry.event() instanceof JournalEvent.RequestEvent it && it.request().state() != null) {
        numbers.add(it.request().state().value());
      }
    }
    numbers.add(BigInteger.valueOf(now.operations().lineages().lost().size()));
    var total = now.operations().value();
    now.running().forEach(it -> numbers.add(total.subtract(it.shownValue()).abs()));
    return new ShownNumbers(
        settled.stream().map(ShownNumbers::values).toList(),
        Stream.concat(passing, totals).collect(toSet()),
        numbers);
  }

  private static Set<BigInteger> values(ClusterSnapshot now) {
    return now.running().stream().map(NodeSnapshot::shownValue).collect(toSet());
  }

  /// Whether a scene has an answer to [#check], and so is worth playing.
  public static boolean areAskedFor(Lecture.Part scene) {
    return answers(scene).findAny().isPresent();
  }

  /// Warns, at its question's line, of each right answer that is not one of these numbers, or that
  /// is marked while all cards show a wrong one.
  public List<StoryWarning> check(Lecture.Part scene) {
    return answers(scene)
        .filter(it -> it.marked() < cards.size())
        .flatMap(it -> check(it).stream())
        .toList();
  }

  private Optional<StoryWarning> check(Answer right) {
    var number = right.number();
    var marked = cards.get(right.marked());
    if (marked.size() == 1 && right.wrong().containsAll(marked) && !others.contains(number)) {
      var shown = marked.iterator().next().toString();
      return Optional.of(StoryWarning.of(right.line(), "advice.answer.other", right.text(), shown));
    }
    return others.contains(number)
            || passing.contains(number)
            || cards.stream().anyMatch(it -> it.contains(number))
        ? Optional.empty()
        : Optional.of(StoryWarning.of(right.line(), "advice.answer", right.text()));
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
        int marked =
            scene.cues().stream()
                .dropWhile(it -> !it.equals(cue))
                .skip(1)
                .filter(it -> it.content() instanceof Cue.Words)
                .findFirst()
                .map(Cue::after)
                .orElse(cue.after());
        var wrong =
            words.choices().stream()
                .filter(it -> !it.isRight())
                .flatMap(ShownNumbers::number)
                .collect(toSet());
        for (var choice : words.choices()) {
          number(choice)
              .filter(_ -> choice.isRight())
              .forEach(it -> answers.add(new Answer(cue.line(), choice.text(), it, marked, wrong)));
        }
      }
    }
    return answers.build();
  }

  private static Stream<BigInteger> number(Cue.Choice choice) {
    return Stream.of(NUMBER.matcher(choice.text()))
        .filter(Matcher::matches)
        .map(it -> new BigInteger((it.group(1) == null ? "" : "-") + it.group(2)));
  }
}
