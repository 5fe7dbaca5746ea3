package hearsay.ui.model.lesson;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.Score;
import java.util.List;
import java.util.stream.Stream;

/// The words for a [Score], shared by the summary page and the screen reader.
public record ScoreText(Score score) {
  private static final Texts SCORE = Texts.of(ScoreText.class, "score");

  /// Returns a score in short, such as "2 of 4".
  public static String points(int points, int total) {
    return SCORE.get("points", points, total);
  }

  /// Describes a completed lesson and its score, if it has one.
  public static String headline(int points, int total) {
    return total == 0
        ? SCORE.get("completed")
        : SCORE.get("completed.score", points(points, total));
  }

  public String headline() {
    return score.isReview()
        ? SCORE.get("reviewed", points(score.points(), score.total()))
        : headline(score.points(), score.total());
  }

  /// Explains why a step that was not wrong earned no point; empty if there was no such step.
  public String skipNote() {
    return score.hasSkips() ? SCORE.get("skips") : "";
  }

  /// Returns the headline, the pages to revise and the note, as far as they apply.
  public List<String> spoken() {
    var pages = pagesToRevise();
    var numbers = pages.stream().map(String::valueOf).collect(joining(", "));
    var revise = pages.isEmpty() ? "" : SCORE.get("revise", pages.size(), numbers);
    return Stream.of(headline(), revise, skipNote()).filter(line -> !line.isEmpty()).toList();
  }

  /// Returns the missed pages, or none after a review, whose pages show no numbers.
  public List<Integer> pagesToRevise() {
    return score.isReview() ? List.of() : score.missedPages();
  }
}
