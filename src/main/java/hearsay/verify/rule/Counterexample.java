package hearsay.verify.rule;

import hearsay.base.text.Texts;
import java.util.ArrayList;
import java.util.List;

/// A story whose last step breaks a property. Unless the property is a law, it is a witness: the
/// harm can be seen in what the nodes show.
public record Counterexample(ModelStory story, Violation violation) implements Finding {
  @Override
  public List<String> lines() {
    var lines = new ArrayList<String>();
    var key = isForLaw() ? "found.after" : "found.witness";
    lines.add(Texts.of(Counterexample.class).get(key, story.toString(), property().keyword()));
    lines.addAll(Violation.Row.aligned(violation.rows()));
    return lines;
  }

  public Property property() {
    return violation.property();
  }

  @Override
  public String keyword() {
    return property().keyword();
  }

  @Override
  public boolean isForLaw() {
    return Property.LAWS.contains(property());
  }

  @Override
  public boolean isLike(Finding other) {
    return other instanceof Counterexample that && that.property() == property();
  }
}
