package hearsay.teach.lesson.grade;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;

/// A lesson with three variants. Page 4 follows a task, so extra clicks change its answer.
final class Quiz {
  static final String YAML =
      """
      format: 1
      id: quiz
      title: Quiz
      minutes: 1
      idea: All updates count.
      needs: {nodes: 1}
      vary: {many: [5, 6, 7]}
      steps:
        - say: Welcome.
        - say: n1 adds {many}. What will it show?
          ask:
            form: number
            answer: value(n1)
            reveal: {do: ["add {many} at n1"], until: "value(n1) = {many}", say: Done.}
        - say: Add 1.
          unlock: [plus-minus]
          turn: {goal: "total > {many}", solution: add 1 at n1}
        - say: What is the total?
          ask: {form: number, answer: total, reveal: {say: Done.}}
      claims:
        - {id: kept, says: All count., holds: value(every) = total}
      """;

  private Quiz() {}

  static Lesson lesson(long seed) {
    return LessonFile.read(YAML, "quiz.yaml", seed).lesson().orElseThrow();
  }

  /// Returns the correct answer on page 2.
  static int answer(String seed) {
    return 5 + Math.floorMod(StudentSeed.of(seed), 3);
  }
}
