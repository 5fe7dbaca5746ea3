package hearsay.engine.node.gossip;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import java.util.Optional;

/// A style of gossip with the parameters of its rounds. `toString` gives the notation, such as
/// `push fanout 2 stop after 1`.
///
/// @param fanout how many neighbours a node calls in a round; always 1 under the tree, which has a
///   fan-out of its own
/// @param stopAfter after how many useless rounds in a row a node stops pushing, or 0 if it never
///   does
public record GossipMode(GossipStyle style, int fanout, int stopAfter) {
  public static final int MAX_FANOUT = 16;
  public static final int MAX_STOP_AFTER = 100;

  public static final GossipMode TREE = of(GossipStyle.TREE);

  public GossipMode {
    require(fanout >= 1 && fanout <= MAX_FANOUT, "the fan-out must be 1 to 16");
    require(fanout == 1 || style != GossipStyle.TREE, "the tree has no rounds");
    require(stopAfter >= 0 && stopAfter <= MAX_STOP_AFTER, "a node stops after 1 to 100 rounds");
    require(stopAfter == 0 || style == GossipStyle.PUSH, "only push can stop");
  }

  /// Returns a style with fan-out 1 and without stopping.
  public static GossipMode of(GossipStyle style) {
    return new GossipMode(style, 1, 0);
  }

  /// Returns another style, with those parameters of this mode that apply to it.
  public GossipMode withStyle(GossipStyle other) {
    return other == GossipStyle.TREE
        ? TREE
        : new GossipMode(other, fanout, other == style ? stopAfter : 0);
  }

  public boolean hasRounds() {
    return style != GossipStyle.TREE;
  }

  /// Whether this is rumour mongering.
  public boolean stops() {
    return stopAfter > 0;
  }

  /// Whether a node has stopped pushing after so many useless rounds in a row.
  public boolean hasStopped(int uselessRounds) {
    return stops() && uselessRounds >= stopAfter;
  }

  /// Whether a message of this kind answers a call, instead of being one.
  public boolean isReply(MessageKind kind) {
    return style == GossipStyle.PUSH
        ? kind == MessageKind.FEEDBACK
        : kind == MessageKind.STATE || kind == MessageKind.PUSH;
  }

  /// Returns the feature that this mode needs and the rule lacks, if there is one.
  public Optional<Feature> missingFeature(Rule rule) {
    if (hasRounds() && !rule.supports(Feature.GOSSIP_ROUNDS)) {
      return Optional.of(Feature.GOSSIP_ROUNDS);
    }
    return Optional.of(Feature.GOSSIP_STOPPING).filter(it -> stops() && !rule.supports(it));
  }

  @Override
  public String toString() {
    return style.keyword()
        + (fanout == 1 ? "" : " fanout " + fanout)
        + (stops() ? " stop after " + stopAfter : "");
  }
}
