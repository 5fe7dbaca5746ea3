package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.verify.rule.StoryBatch.Played;
import hearsay.verify.rule.Violation.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The test of what nodes show, which needs no call and no opinion on when states are equal.
///
/// @param checksMeaning whether a node must show the expected value, or only agree with the others
record Witnesses<S>(Subject<S> subject, boolean checksMeaning) {
  /// Returns the first story whose latest step makes its node show a wrong value.
  Optional<Finding> among(List<Played<S>> played) {
    for (var it : played) {
      var now = it.after();
      int node = it.step().node();
      var violation = checksMeaning ? meaning(now, node) : agreement(now, node);
      if (violation.isPresent()) {
        return Optional.of(new Counterexample(now.story(), violation.get()));
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> meaning(ModelState<S> now, int node) {
    var expected = now.expected(node);
    if (now.shown(node).equals(expected)) {
      return Optional.empty();
    }
    var label = Texts.of(Witnesses.class).get("state.expected");
    return violation(Property.MEANING, now, List.of(node), new Row(label, expected.text()));
  }

  private Optional<Violation> agreement(ModelState<S> now, int node) {
    for (int other = 1; other <= now.size(); other++) {
      if (now.haveSeenTheSame(node, other)
          && !now.shown(node).equals(now.shown(other))
          && other <= now.story().nodes()) {
        return violation(Property.AGREEMENT, now, List.of(node, other));
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> violation(
      Property property, ModelState<S> now, List<Integer> nodes, Row... more) {
    var rows = new ArrayList<Row>();
    nodes.forEach(
        node -> rows.add(new Row(ModelStep.nodeName(node), subject.text(now.state(node)))));
    if (!subject.isValueInText()) {
      for (int node : nodes) {
        rows.add(new Row("value(" + ModelStep.nodeName(node) + ")", now.shown(node).text()));
      }
    }
    rows.addAll(List.of(more));
    return Optional.of(new Violation(property, rows, List.of()));
  }
}
