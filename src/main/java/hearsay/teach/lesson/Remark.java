package hearsay.teach.lesson;

import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import java.util.List;
import java.util.Optional;

/// A text that is shown only while its condition holds.
public record Remark(Expression condition, LocalizedText text) {
  /// Returns the first remark whose condition holds.
  public static Optional<Remark> first(List<Remark> remarks, Snapshots snapshots) {
    return remarks.stream().filter(remark -> remark.condition().holds(snapshots)).findFirst();
  }
}
