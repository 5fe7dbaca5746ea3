package hearsay.verify.rule;

import hearsay.base.text.Texts;
import java.util.ArrayList;
import java.util.List;

/// A story whose last step breaks a property.
///
/// @param isShortest false if it is a shortened story, so that a shorter one may exist
public record Counterexample(Story story, Violation violation, boolean isShortest)
    implements Finding {
  @Override
  public List<String> lines() {
    var lines = new ArrayList<String>();
    var key = isShortest ? "found.shortest" : "found.shortened";
    lines.add(Texts.of(Counterexample.class).get(key, story.toString()));
    lines.addAll(Violation.Row.aligned(violation.rows()));
    return lines;
  }

  @Override
  public boolean isLike(Finding other) {
    return other instanceof Counterexample that
        && that.violation.property() == violation.property();
  }
}
