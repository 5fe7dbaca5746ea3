package hearsay.teach.lesson.grade;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.SavedAnswers.Work;
import hearsay.teach.lesson.play.Progress;
import java.util.ArrayList;
import java.util.List;

/// The score of one attempt at a lesson: a point for each correct answer and for each task done
/// without a mistake, *Show me* or *Skip*. It counts the results that [SavedAnswers] records for
/// the grader.
///
/// @param total the number of questions and tasks that were asked
/// @param missedPages the pages that earned no point, counted from 1
/// @param hasSkips whether a point was missed for another reason than a mistake
/// @param isReview whether only some pages were asked again
public record Score(int total, List<Integer> missedPages, boolean hasSkips, boolean isReview) {
  public Score {
    missedPages = List.copyOf(missedPages);
  }

  /// Scores the asked pages of an attempt that [is complete][Progress#isComplete].
  public static Score of(Lesson lesson, Progress progress) {
    var visits = progress.visits();
    int total = 0;
    var missed = new ArrayList<Integer>();
    boolean hasSkips = false;
    for (int page = 0; page < visits.size(); page++) {
      if (!progress.isAsked(page)) {
        continue;
      }
      var result = Work.of(lesson.pages().get(page).task(), visits.get(page)).result();
      total += result == SavedAnswers.Result.READ ? 0 : 1;
      switch (result) {
        case READ, DONE, CORRECT, CORRECTED -> {}
        case WRONG -> missed.add(page + 1);
        case NOT_DONE, UNANSWERED, NOT_REVEALED -> {
          missed.add(page + 1);
          hasSkips = true;
        }
      }
    }
    return new Score(total, missed, hasSkips, progress.isReview());
  }

  public int points() {
    return total - missedPages.size();
  }

  public boolean isFull() {
    return missedPages.isEmpty();
  }
}
