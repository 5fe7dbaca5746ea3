package hearsay.engine.node;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Loopback;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.rule.CustomRule;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The start-up configuration of a node.
///
/// @param address the listen address, which identifies the node to its peers
/// @param syncIntervalNanos time between anti-entropy rounds before backoff, at least 1 ms
/// @param fanout the number of peers to which a node floods an update: on average if it has more
///   than [#FEW_PEERS] peers, and at most in a burst of [#MAX_FLOODS] new replica IDs
/// @param maxSyncPeers number of random peers contacted per round, plus one if all are suspected
/// @param custom the code of a [custom][Rule#isCustom] rule, and null for a built-in one
public record NodeSettings(
    ActorId actor,
    PeerAddress address,
    Rule rule,
    long syncIntervalNanos,
    int fanout,
    int maxSyncPeers,
    RecoveredState recovered,
    InjectedBug bug,
    @Nullable CustomRule custom) {
  public static final long DEFAULT_SYNC_INTERVAL_NANOS = 200_000_000L;
  public static final int DEFAULT_FANOUT = 3;
  public static final int DEFAULT_MAX_SYNC_PEERS = 2;

  /// A higher fan-out acts as this one, because a node picks its neighbours from a sample of peers.
  public static final int MAX_EFFECTIVE_FANOUT = PeerSample.SIZE;

  /// A node gossips with every reachable peer if there are at most this many.
  public static final int FEW_PEERS = 16;

  /// If more than this many replica IDs appear at once, new broadcast trees are limited to `fanout`
  /// links.
  public static final int MAX_FLOODS = 64;

  public NodeSettings {
    require(syncIntervalNanos >= 1_000_000L, "the sync interval must be at least 1 ms");
    require(fanout >= 1, "the fanout is at least 1");
    require(maxSyncPeers >= 1, "a round must contact at least 1 peer");
    require(rule.accepts(recovered.state()), "the recovered state has the wrong rule");
    require(
        bug == InjectedBug.NONE || rule.supportsInjectedBugs(),
        "injected bugs require the PN-counter");
    require(
        recovered.kind() == RecoveredState.Kind.NONE || rule.supportsLog(),
        "only a built-in counter keeps its replica ID across a restart");
    require(
        custom == null ? !rule.isCustom() : custom.rule() == rule,
        "a custom rule needs its code, and no other rule has any");
  }

  public static NodeSettings of(ActorId actor, PeerAddress address, Rule rule) {
    return new NodeSettings(
        actor,
        address,
        rule,
        DEFAULT_SYNC_INTERVAL_NANOS,
        DEFAULT_FANOUT,
        DEFAULT_MAX_SYNC_PEERS,
        RecoveredState.none(rule),
        InjectedBug.NONE,
        null);
  }

  public NodeSettings with(RecoveredState other) {
    return new NodeSettings(
        actor, address, rule, syncIntervalNanos, fanout, maxSyncPeers, other, bug, custom);
  }

  public NodeSettings with(CustomRule other) {
    return new NodeSettings(
        actor, address, rule, syncIntervalNanos, fanout, maxSyncPeers, recovered, bug, other);
  }

  /// Returns a user-facing reason for refusing the address as a peer, or empty if it is acceptable.
  public Optional<String> refusal(PeerAddress peer) {
    return Optional.ofNullable(Loopback.refusal(address, peer)).map(Detail::toString);
  }
}
