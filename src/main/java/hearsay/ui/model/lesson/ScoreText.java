package hearsay.ui.model.lesson;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.Score;
import java.util.List;

/// The words for a [Score], shared by the summary page and the screen reader.
public record ScoreText(Score score) {
  private static final Texts SCORE = Texts.of(ScoreText.class, "score");

  /// Returns a score in short, such as "2 of 4".
  public static String points(int points, int total) {
    return SCORE.get("points", points, total);
  }

  /// Describes a completed lesson and its score.
  public static String headline(int points, int total) {
    return total == 0 ? completed() : SCORE.get("completed.score", points(points, total));
  }

  /// Describes a completed lesson that has no score.
  public static String completed() {
    return SCORE.get("completed");
  }

  public String headline() {
    return headline(score.points(), score.total());
  }

  /// Explains why a step that was not wrong earned no point; empty if there was no such step.
  public String skipNote() {
    return score.hasSkips() ? SCORE.get("skips") : "";
  }

  /// Returns the headline, the pages to revise and the note, as far as they apply.
  public List<String> spoken() {
    if (score.isFull()) {
      return List.of(headline());
    }
    var pages = score.missedPages();
    var revise =
        SCORE.get(
            "revise", pages.size(), pages.stream().map(String::valueOf).collect(joining(", ")));
    return score.hasSkips() ? List.of(headline(), revise, skipNote()) : List.of(headline(), revise);
  }
}
