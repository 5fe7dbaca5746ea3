package hearsay.teach.lesson.play;

import java.util.List;

/// The results of a headless lesson run, in the order in which they occur in the lesson. The report
/// also estimates how long the lesson takes to teach.
public record RunReport(
    List<ClaimResult> claims,
    List<QuestionResult> questions,
    List<Unmet> unmet,
    long lectureNanos) {
  public RunReport {
    claims = List.copyOf(claims);
    questions = List.copyOf(questions);
    unmet = List.copyOf(unmet);
  }

  /// The result of checking a claim. `missing` says why the claim failed, or is empty if it held.
  public record ClaimResult(String id, boolean isHeld, String missing) {}

  /// The correct answer to a page's question. Pages are numbered from 1.
  public record QuestionResult(int page, AnswerKey key) {}

  /// A page's condition that was never met, with an explanation. Pages are numbered from 1.
  public record Unmet(int page, String missing) {}

  /// Whether every awaited condition was met and every claim held.
  public boolean isSuccess() {
    return unmet.isEmpty() && claims.stream().allMatch(ClaimResult::isHeld);
  }

  public boolean holds(String claim) {
    return claims.stream().anyMatch(each -> each.id().equals(claim) && each.isHeld());
  }
}
