package hearsay.teach.lesson.grade;

import java.util.Map;

/// How well a typed answer fits its page in one version of a lesson, from worst to best.
enum AnswerFit {
  NO_QUESTION,
  UNREADABLE,
  WRONG,
  RIGHT;

  /// One clue can be chance, as when a wrong answer is the right one in another version.
  private static final int DECISIVE_CLUES = 2;

  /// Whether a file's answers, given by page, show that it was not written for the rival version.
  static boolean rulesOut(Map<Integer, AnswerFit> own, Map<Integer, AnswerFit> rival) {
    return own.entrySet().stream()
            .mapToInt(
                page -> page.getValue().cluesAgainst(rival.getOrDefault(page.getKey(), RIGHT)))
            .sum()
        >= DECISIVE_CLUES;
  }

  /// The result is negative if the other version fits better.
  private int cluesAgainst(AnswerFit other) {
    if (compareTo(other) < 0) {
      return -other.cluesAgainst(this);
    }
    if (other == NO_QUESTION) {
      // Unreadable text may be a note on a page without a question, such as "done".
      return compareTo(UNREADABLE) > 0 ? DECISIVE_CLUES : 0;
    }
    return this == other ? 0 : 1;
  }

  AnswerFit max(AnswerFit other) {
    return compareTo(other) < 0 ? other : this;
  }
}
