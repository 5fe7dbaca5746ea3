package hearsay.journal.snapshot;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.BuggyState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import java.math.BigInteger;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;
import org.pcollections.PVector;

/// The state of one node. Times are in cluster time.
///
/// @param address the network address, or null for a node in an imported trace
/// @param state the last known state. The state of an external node is inferred from its messages.
///   The state of an imported node consists of the rumours that it has received.
/// @param reported an external node's last digest or an imported node's last value, if any
/// @param activity a description of the latest event, initially empty
/// @param lost operations that this node acknowledged but that no state, log or message contains
/// @param logTail the last [#MAX_LOG_TAIL] log records since the node started, oldest first
/// @param writtenNanos the state's timestamp under the last-writer-wins bug, if known
/// @param clockOffset null unless the node's clock is wrong; see [#clockOffsetMillis]
/// @param erased true, or null so that recordings omit it; see [#isErased]
public record NodeSnapshot(
    String name,
    @Nullable PeerAddress address,
    ActorId actor,
    Lifecycle lifecycle,
    ReplicaState state,
    @Nullable StateDigest reported,
    Detail activity,
    long activityAtNanos,
    long lastRoundAtNanos,
    long nextRoundAtNanos,
    PMap<String, PeerState> peers,
    Tally lost,
    PVector<LogRecord> logTail,
    @Nullable Long writtenNanos,
    @Nullable Long clockOffset,
    @Nullable Boolean erased) {
  public static final int MAX_LOG_TAIL = 8;

  public enum Lifecycle {
    RUNNING,
    CRASHED,
    /// The node was stopped by an internal error.
    FAILED,
    FOREIGN,
    /// The node is known only from an imported trace.
    TRACED
  }

  /// Returns how far the node's clock is ahead of cluster time. A slow clock has a negative offset.
  public long clockOffsetMillis() {
    return clockOffset == null ? 0 : clockOffset;
  }

  public boolean isRunning() {
    return lifecycle == Lifecycle.RUNNING;
  }

  public boolean isDown() {
    return lifecycle == Lifecycle.CRASHED || lifecycle == Lifecycle.FAILED;
  }

  /// Whether the node's log was erased after it last stopped. A stopped node then has no log, and a
  /// running one has started empty, with a new log.
  public boolean isErased() {
    return Boolean.TRUE.equals(erased);
  }

  /// If the node's latest event is a received update, returns the name of the update's sender.
  /// Otherwise, returns an empty string.
  public String updatedBy() {
    return NodeActivityText.sender(activity);
  }

  public static boolean areAgreed(Collection<NodeSnapshot> nodes) {
    return nodes.stream()
            .filter(NodeSnapshot::isRunning)
            .map(node -> node.state().hash())
            .distinct()
            .limit(2)
            .count()
        < 2;
  }

  /// Whether all of the node's own operations are known to be durable.
  public boolean isDurable() {
    var own = state.history().tally(actor);
    return logTail.stream().anyMatch(record -> record.changed().history().tally(actor).covers(own));
  }

  /// Whether the node's log was corrupted, deleted or replaced while the node was down.
  public boolean isLogDamaged() {
    return isDown()
        && (activity.hasKey("card.log.rotten")
            || activity.hasKey("card.log.gone")
            || activity.hasKey("card.log.copy"));
  }

  /// Returns a copy whose state is rebuilt from the retained log records.
  NodeSnapshot withDurableState() {
    return withState(
        logTail.stream()
            .map(record -> record.changed().history())
            .reduce(PnCounter.empty(), PnCounter::merge));
  }

  public NodeSnapshot withState(ReplicaState other) {
    return new NodeSnapshot(
        name,
        address,
        actor,
        lifecycle,
        other,
        reported,
        activity,
        activityAtNanos,
        lastRoundAtNanos,
        nextRoundAtNanos,
        peers,
        lost,
        logTail,
        writtenNanos,
        clockOffset,
        erased);
  }

  /// Whether merging `sent` would change this node's state under the given injected bug.
  boolean isChangedBy(PnCounter sent, InjectedBug bug) {
    return !buggyState().merge(BuggyState.of(sent), bug).counter().equals(state);
  }

  public BuggyState buggyState() {
    return new BuggyState(state.history(), writtenNanos == null ? 0 : writtenNanos);
  }

  public boolean isExternal() {
    return lifecycle == Lifecycle.FOREIGN;
  }

  /// Whether this external node has sent nothing since the discovery server stopped listing it.
  public boolean isSilent() {
    return isExternal() && activity.equals(NodeActivityText.SILENT);
  }

  /// Returns the counter value to display. An external node's value comes from its last digest,
  /// unless the PN-counter entries that the node has sent are newer. A cart has no such value and
  /// reports its version.
  public BigInteger shownValue() {
    var digest = bestDigest();
    return digest != null
        ? digest.value()
        : switch (state) {
          case CounterState counter -> counter.value();
          case CartState cart -> cart.version();
        };
  }

  /// Returns the version to display, which is taken from the same source as [#shownValue].
  public BigInteger shownVersion() {
    var digest = bestDigest();
    return digest == null ? state.version() : digest.version();
  }

  /// Returns the state hash to display, which is taken from the same source as [#shownValue].
  public StateHash shownHash() {
    var digest = bestDigest();
    return digest == null ? state.hash() : digest.hash();
  }

  public boolean isTraced() {
    return address == null;
  }

  /// Whether the node's value is known, which is always true for a local node.
  public boolean hasKnownValue() {
    return isTraced()
        ? reported != null
        : !isExternal() || reported != null || state.version().signum() > 0;
  }

  private @Nullable StateDigest bestDigest() {
    if (isTraced()) {
      return reported;
    }
    return reported != null && reported.version().compareTo(state.version()) >= 0 ? reported : null;
  }
}
