package hearsay.teach.lesson.grade;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.SavedAnswers.Result;
import hearsay.teach.lesson.grade.SavedAnswers.Work;
import hearsay.teach.lesson.grade.SavedProgress.Attempt;
import hearsay.teach.lesson.grade.SavedProgress.Readiness;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;

/// Makes progress files for tests.
final class ProgressFiles {
  static final List<String> TOPICS = List.of("replicas", "lost-updates", "merging");

  private ProgressFiles() {}

  /// Takes a letter for each of the first [#TOPICS]: `r` for ready, `b` for begun, or `n`.
  static SavedProgress of(String student, String states, Attempt... attempts) {
    var topics = new LinkedHashMap<String, Readiness>();
    for (int index = 0; index < states.length(); index++) {
      topics.put(TOPICS.get(index), Readiness.values()["rbn".indexOf(states.charAt(index))]);
    }
    return new SavedProgress(student, topics, List.of(attempts));
  }

  /// Takes a word for each page that was reached: `-` for read, `T` for a task that was done, a
  /// correct answer such as `5`, or a wrong one with the outcome, such as `4/5`.
  static Attempt attempt(Lesson lesson, long seed, String words) {
    var pages = new HashMap<Integer, Work>();
    for (var word : words.split(" ", -1)) {
      var values = List.of(word.split("/", -1));
      var verdict = values.size() == 1 ? Result.CORRECT : Result.WRONG;
      pages.put(
          pages.size() + 1,
          switch (word) {
            case "-" -> new Work("", "", "", Result.READ, false, false);
            case "T" -> new Work("", "", "", Result.DONE, false, false);
            default -> new Work(values.getFirst(), "", values.getLast(), verdict, false, false);
          });
    }
    var steps = LessonHash.withoutWording(lesson);
    return new Attempt(
        new SavedAnswers("", lesson.id(), LessonHash.of(lesson), steps, seed, pages), "");
  }
}
