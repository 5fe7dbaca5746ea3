package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.VersionTie;

/// What the card of each writer of a [VersionTie] says.
///
/// @param badge for example "+1 → v1", which names no winner; empty if the writer has lost other
///   updates
/// @param correction for example "should be 2"; empty if the value is right by chance
public record TieMark(String badge, String correction) {
  static final TieMark NONE = new TieMark("", "");

  private static final Texts RULE = Texts.of(TieMark.class, "rule");

  static TieMark of(VersionTie tie, NodeSnapshot node) {
    Tally written = tie.writers().get(node.name());
    if (written == null || !node.isRunning()) {
      return NONE;
    }
    var hasLostNoOthers = node.lost().equals(Tally.ZERO) || node.lost().equals(written);
    var isRight = node.shownValue().equals(tie.expected());
    return new TieMark(
        hasLostNoOthers ? NodeNames.signed(written) + " → v" + NumberText.of(tie.version()) : "",
        isRight ? "" : RULE.get("wrong.counter", NumberText.of(tie.expected())));
  }
}
