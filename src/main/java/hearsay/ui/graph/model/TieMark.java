package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.VersionTie;

/// What the card of each writer of a [VersionTie] says.
///
/// @param kept for example "+1 kept"; the badge of a writer that has lost nothing
/// @param correction for example "should be 2"; empty if the value is right by chance
public record TieMark(String kept, String correction) {
  static final TieMark NONE = new TieMark("", "");

  private static final Texts TEXTS = Texts.of(TieMark.class);
  private static final Texts RULE = Texts.of(TieMark.class, "rule");

  static TieMark of(VersionTie tie, NodeSnapshot node) {
    Tally written = tie.writers().get(node.name());
    if (written == null || !node.isRunning()) {
      return NONE;
    }
    var isRight = node.shownValue().equals(tie.expected());
    return new TieMark(
        node.lost().equals(Tally.ZERO) ? TEXTS.get("kept", NodeNames.signed(written)) : "",
        isRight ? "" : RULE.get("wrong.counter", NumberText.of(tie.expected())));
  }
}
