package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Texts;
import java.util.List;
import java.util.function.Predicate;

/// One student's row in the marks table.
///
/// @param remarks what the teacher should know about the student's name, or an empty string
public record Grade(String student, List<Criterion> criteria, String remarks) {
  private static final Texts TEXTS = Texts.of(Grade.class);

  /// The names of the [#cells].
  public static final List<String> COLUMNS =
      List.of("student", "summary", "all", "failed", "lacking", "remarks");

  public Grade {
    criteria = List.copyOf(criteria);
  }

  public enum Status {
    MET,
    WRONG,
    UNANSWERED,
    CHECK_BY_HAND
  }

  /// The result for one graded question, goal or claim.
  ///
  /// @param name a page label such as "page 2", or the ID of a claim
  /// @param comment why the criterion is not met, or an empty string if it is met
  public record Criterion(String name, String comment, Status status) {
    /// Creates a criterion that is marked as met if `comment` is empty, and as wrong otherwise.
    public Criterion(String name, String comment) {
      this(name, comment, comment.isEmpty() ? Status.MET : Status.WRONG);
    }

    static Criterion byHand(String name, String reason) {
      return new Criterion(name, TEXTS.get("by_hand", reason), Status.CHECK_BY_HAND);
    }

    static Criterion unanswered(String name) {
      return new Criterion(name, TEXTS.get("unanswered"), Status.UNANSWERED);
    }

    public boolean isMet() {
      return status == Status.MET;
    }

    boolean needsCheck() {
      return status == Status.CHECK_BY_HAND;
    }

    /// Combines this result with the result for the same criterion in another of the student's
    /// files.
    Criterion merge(Criterion other) {
      if (status == other.status || other.status == Status.UNANSWERED) {
        return this;
      }
      return status == Status.UNANSWERED ? other : byHand(name, TEXTS.get("files.differ"));
    }
  }

  public List<String> cells() {
    var met = criteria.stream().filter(Criterion::isMet).count();
    var open = criteria.stream().filter(Criterion::needsCheck).count();
    var summary = met + " of " + criteria.size() + (open == 0 ? "" : " " + TEXTS.get("open", open));
    var comment =
        criteria.stream()
            .filter(each -> !each.isMet())
            .map(each -> each.name() + ": " + each.comment())
            .collect(joining("; "));
    var failed = names(each -> !each.isMet() && !each.needsCheck());
    return List.of(student, summary, names(_ -> true), failed, comment, remarks);
  }

  private String names(Predicate<Criterion> filter) {
    return criteria.stream().filter(filter).map(Criterion::name).collect(joining("; "));
  }
}
