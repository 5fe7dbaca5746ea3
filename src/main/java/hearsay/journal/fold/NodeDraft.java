package hearsay.journal.fold;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.snapshot.LogRecord;
import hearsay.journal.snapshot.NodeActivityText;
import hearsay.journal.snapshot.NodeSnapshot;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// A mutable copy of a [NodeSnapshot], used to build the node's next snapshot.
final class NodeDraft {
  private final String name;
  @Nullable PeerAddress address;
  ActorId actor;
  NodeSnapshot.Lifecycle lifecycle;
  ReplicaState state;
  @Nullable StateDigest reported;
  long lastRoundAtNanos;
  long nextRoundAtNanos;
  PMap<String, PeerState> peers;
  Tally lost;
  @Nullable Long writtenNanos;
  @Nullable Long clockOffset;
  private Detail activity;
  private long activityAtNanos;
  private PVector<LogRecord> logTail;
  private @Nullable Boolean erased;

  NodeDraft(NodeSnapshot old) {
    name = old.name();
    address = old.address();
    actor = old.actor();
    lifecycle = old.lifecycle();
    state = old.state();
    reported = old.reported();
    activity = old.activity();
    activityAtNanos = old.activityAtNanos();
    lastRoundAtNanos = old.lastRoundAtNanos();
    nextRoundAtNanos = old.nextRoundAtNanos();
    peers = old.peers();
    lost = old.lost();
    logTail = old.logTail();
    writtenNanos = old.writtenNanos();
    clockOffset = old.clockOffset();
    erased = old.erased();
  }

  /// Sets the description of the node's latest event. A failed node instead keeps its error message
  /// until it restarts.
  void setActivity(Detail what, long atNanos) {
    if (lifecycle != NodeSnapshot.Lifecycle.FAILED) {
      activity = what;
      activityAtNanos = atNanos;
    }
  }

  void logged(LogRecord record) {
    var longer = logTail.plus(record);
    logTail = longer.size() > NodeSnapshot.MAX_LOG_TAIL ? longer.minus(0) : longer;
  }

  void stop(NodeSnapshot.Lifecycle how) {
    erased = lifecycle == NodeSnapshot.Lifecycle.RUNNING ? null : erased;
    lifecycle = how;
  }

  void erase() {
    erased = true;
    logTail = TreePVector.empty();
  }

  NodeSnapshot snapshot() {
    return new NodeSnapshot(
        name,
        address,
        actor,
        lifecycle,
        state,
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

  /// Marks an external node as silent or active, without changing its activity timestamp.
  void setSilent(boolean isSilent) {
    activity = isSilent ? NodeActivityText.SILENT : Detail.NONE;
  }
}
