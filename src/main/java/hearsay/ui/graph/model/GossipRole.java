package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.NodeSnapshot;

/// What a node does with its updates in gossip rounds. In any role, it may also be behind.
public enum GossipRole {
  NONE,
  SPREADING,
  STOPPED;

  private static final Texts ROUNDS = Texts.of(GossipRole.class, "rounds");

  /// Whether nodes show their roles. Nodes that never stop would seem to spread an update for ever,
  /// so they show none once they agree.
  static boolean areShown(ClusterSnapshot snapshot) {
    var rounds = snapshot.rounds();
    return rounds.isOn() && (rounds.mode().stops() || rounds.isOpen() || !snapshot.isAgreed());
  }

  static GossipRole of(NodeSnapshot node, GossipRounds rounds) {
    if (rounds.isSpreading(node)) {
      return SPREADING;
    }
    return node.isRunning() && rounds.hasStopped(node.name()) ? STOPPED : NONE;
  }

  /// Returns the radius of a card's corners. A node that has stopped has square ones.
  public double corner(double usual) {
    return this == STOPPED ? 0 : usual;
  }

  /// The role in one word; empty for [#NONE].
  public String text() {
    return switch (this) {
      case NONE -> "";
      case SPREADING -> ROUNDS.get("spreading");
      case STOPPED -> ROUNDS.get("stopped");
    };
  }
}
