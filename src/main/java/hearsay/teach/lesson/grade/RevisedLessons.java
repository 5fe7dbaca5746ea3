package hearsay.teach.lesson.grade;

import static java.util.Map.entry;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Grade.Status;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/// Flags failures that an earlier version of a built-in lesson could explain. Only saved answers
/// state which version the student took.
final class RevisedLessons {
  private static final Texts TEXTS = Texts.of(RevisedLessons.class);

  /// The earlier version had no quorums and no question on page 4.
  private static final String CAP = "cant-have-it-all";

  /// In the earlier version, n2 did not add 1 on page 3.
  private static final String DECREMENTS = "decrements";

  /// The hash of an earlier version, with that of a revision that has the same pages and answers.
  private static final Map<String, String> SAME_ANSWERS =
      Map.ofEntries(
          // wrong-clock: only the wording and the size of the clock errors differ
          entry("27ac28f0", "4eefc2e5"),
          // bring-it-back: only the wording differs
          entry("2faaeb68", "c22ef337"),
          // lamport-clocks: only the wording differs, in nine variants
          entry("13cfac2a", "9260d2fd"),
          entry("267e4219", "66f785a8"),
          entry("65bc4820", "33709fca"),
          entry("708f6f4d", "1ae7ef27"),
          entry("7bc1b385", "12d03b5e"),
          entry("93acd0c5", "17c4ddca"),
          entry("bdc1d72a", "10721c82"),
          entry("d6db7cbb", "bfcaf460"),
          entry("e62e8e03", "993d4736"),
          // lose-an-update: only the wording differs
          entry("8a7e3e37", "a76ba0d1"));

  private RevisedLessons() {}

  /// Whether answers that were saved with this [LessonHash] can be graded with the lesson.
  static boolean fits(String savedHash, Lesson lesson) {
    var saved = savedHash.toLowerCase(Locale.ROOT);
    var current = LessonHash.of(lesson);
    return current.equals(saved) || current.equals(SAME_ANSWERS.get(saved));
  }

  static List<Criterion> reviewAnswers(String lessonId, List<Criterion> marks) {
    return switch (lessonId) {
      case CAP ->
          flag(marks, mark -> mark.name().equals("page 4") && mark.status() == Status.UNANSWERED);
      case DECREMENTS ->
          flag(marks, mark -> mark.name().equals("page 3") && mark.status() == Status.WRONG);
      default -> marks;
    };
  }

  static List<Criterion> reviewRecording(String lessonId, Journal journal, List<Criterion> marks) {
    var mayBeOlder =
        lessonId.equals(DECREMENTS)
            || (lessonId.equals(CAP) && journal.latest().consistency().isEventual());
    return mayBeOlder ? flag(marks, mark -> mark.status() == Status.WRONG) : marks;
  }

  private static List<Criterion> flag(List<Criterion> marks, Predicate<Criterion> isDoubtful) {
    return marks.stream()
        .map(
            mark ->
                isDoubtful.test(mark)
                    ? Criterion.byHand(mark.name(), TEXTS.get("revised", mark.comment()))
                    : mark)
        .toList();
  }
}
