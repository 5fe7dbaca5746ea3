package hearsay.journal.file;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Bookmark;
import hearsay.journal.RowOrder;
import hearsay.journal.event.Acknowledgement;
import hearsay.journal.event.BroadcastLedger;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Lineage;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeLineage;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationRequest;
import hearsay.journal.event.OperationSet;
import hearsay.journal.event.Requests;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.event.TraceNote;
import hearsay.journal.sides.Group;
import hearsay.journal.sides.Reachability;
import hearsay.journal.sides.Seat;
import hearsay.journal.snapshot.AuthorColours;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.journal.snapshot.Environment;
import hearsay.journal.snapshot.GossipCall;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.Latency;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.LogRecord;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.RecentUpdates;
import hearsay.journal.snapshot.RuleFaults;
import hearsay.journal.snapshot.SocketSnapshot;
import hearsay.journal.snapshot.SpreadCurve;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The names of types, fields and enum values in recordings and the JSON Lines export.
///
/// Stored names are part of the file format and must never change. They are matched to record
/// components and enum constants by declaration order, so the Java names can be changed safely.
public final class StoredNames {
  private static final Map<Class<?>, String> TYPES = new HashMap<>();
  private static final Map<Class<?>, List<String>> MEMBERS = new HashMap<>();

  // File structure
  static {
    members(
        RecordingHeader.class,
        "hearsay version saved savedMillis rule topology nodes begin entries bookmarks "
            + "layout lines originMillis");
    members(Bookmark.class, "position name note");
    members(Recording.Position.class, "x y");
    members(RowOrder.class, "order pinned hidden");
    members(RecordingLine.Kind.class, "hearsay version");
    members(RecordingLine.End.class, "end");
    members(StateLine.class, "state since entries");
    members(StateLine.Entry.class, "actor increments decrements");
    members(RecordingTypes.Versioned.class, "version counter");
    members(RecordingTypes.Totals.class, "value version entries");
    members(PersistentCollections.Pair.class, "key value");
    members(JournalEntry.class, "position atNanos wallMillis event");
    members(RecordingLine.Base.class, "base");
  }

  // Events
  static {
    subtype(
        JournalEvent.ClusterStarted.class,
        "ClusterStarted",
        "rule topology hopNanos seed isLogged mistake tuned ruleName names");
    subtype(JournalEvent.Forked.class, "Forked", "fromPosition fromNanos operations requests");
    subtype(JournalEvent.Continued.class, "Continued", "addresses gossip");
    subtype(JournalEvent.AmnesiaChanged.class, "AmnesiaChanged", "isOn");
    subtype(JournalEvent.Paused.class, "Paused", "");
    subtype(JournalEvent.Resumed.class, "Resumed", "");
    subtype(JournalEvent.PaceChanged.class, "PaceChanged", "hopNanos clockRate");
    subtype(JournalEvent.BytesRejected.class, "BytesRejected", "node remote rule text count");
    subtype(JournalEvent.Warned.class, "Warned", "node text");
    subtype(JournalEvent.LogRecovered.class, "LogRecovered", "node records dropped");
    subtype(JournalEvent.LogAppended.class, "LogAppended", "node record actor changed");
    subtype(
        JournalEvent.NodeStarted.class,
        "NodeStarted",
        "node address actor state isForeign writtenNanos");
    subtype(JournalEvent.NodeCrashed.class, "NodeCrashed", "node");
    subtype(JournalEvent.DiskErased.class, "DiskErased", "node");
    subtype(JournalEvent.NodeFailed.class, "NodeFailed", "node reason");
    subtype(JournalEvent.NodeRemoved.class, "NodeRemoved", "node");
    subtype(JournalEvent.StateFilled.class, "StateFilled", "node actors");
    subtype(JournalEvent.ActorRenewed.class, "ActorRenewed", "node before after reason moved");
    subtype(
        JournalEvent.OperationsInDoubt.class,
        "OperationsInDoubt",
        "node increments decrements reason");
    subtype(JournalEvent.OperationClicked.class, "OperationClicked", "node amount batch");
    subtype(
        JournalEvent.OperationsApplied.class,
        "OperationsApplied",
        "node increments decrements before after note update broadcast");
    subtype(
        JournalEvent.OperationsRefused.class,
        "OperationsRefused",
        "node increments decrements reason operation");
    subtype(JournalEvent.FrameSent.class, "FrameSent", "frame link message bytes note");
    subtype(JournalEvent.FrameUnsent.class, "FrameUnsent", "link kind reason");
    subtype(JournalEvent.FrameHeld.class, "FrameHeld", "frame link kind dueNanos name");
    subtype(
        JournalEvent.FrameDelivered.class,
        "FrameDelivered",
        "frame link kind reception reason before after note handled");
    subtype(JournalEvent.FrameLost.class, "FrameLost", "frame link reason");
    subtype(JournalEvent.TopologyChanged.class, "TopologyChanged", "topology links");
    subtype(JournalEvent.LinkFaultsChanged.class, "LinkFaultsChanged", "link faults");
    subtype(
        JournalEvent.SocketOpened.class, "SocketOpened", "link connection localPort provenPeer");
    subtype(JournalEvent.SocketClosed.class, "SocketClosed", "link connection reason");
    subtype(JournalEvent.PeerChanged.class, "PeerChanged", "node peer state reason");
    subtype(JournalEvent.RoundStarted.class, "RoundStarted", "node targets nextRoundAtNanos");
    subtype(JournalEvent.RoundRescheduled.class, "RoundRescheduled", "node nextRoundAtNanos");
    subtype(JournalEvent.TreeChanged.class, "TreeChanged", "node peer actors isEager");
    subtype(JournalEvent.DiscoveryStarted.class, "DiscoveryStarted", "url isEmbedded note");
    subtype(JournalEvent.DiscoveryStopped.class, "DiscoveryStopped", "url");
    subtype(JournalEvent.DiscoveryContacted.class, "DiscoveryContacted", "node errand isOk detail");
    subtype(JournalEvent.DiscoveryListed.class, "DiscoveryListed", "node isListed");
  }

  // Messages
  static {
    subtype(Message.Pull.class, "Pull", "state");
    subtype(Message.Push.class, "Push", "state");
    subtype(Message.Digest.class, "Digest", "summary");
    subtype(Message.DigestAck.class, "DigestAck", "summary");
    subtype(Message.Request.class, "Request", "after upTo entries");
    subtype(Message.Delta.class, "Delta", "entries");
    subtype(Message.State.class, "State", "entries");
    subtype(Message.Prune.class, "Prune", "actors");
    subtype(Message.Graft.class, "Graft", "actors");
    subtype(Message.Write.class, "Write", "id entries");
    subtype(Message.WriteAck.class, "WriteAck", "id");
    subtype(Message.Read.class, "Read", "id entries");
    subtype(Message.ReadReply.class, "ReadReply", "id hash entries");
    subtype(Message.ReadRepair.class, "ReadRepair", "entries");
  }

  // Values inside events and snapshots
  static {
    members(Tally.class, "increments decrements");
    members(GossipSettings.class, "fanout syncIntervalMillis maxSyncPeers");
    members(
        OperationLedger.class,
        "acknowledged lineages recentClicks recent isSettling cart broadcasts");
    members(Lineages.class, "nodes made decrements next adrift lost untracked hasForeign");
    members(NodeLineage.class, "recent heardOf");
    members(NodeLineage.Revision.class, "state lineage");
    members(Lineage.class, "operations origin");
    members(Lineage.Origin.class, "node state");
    members(OperationRequest.class, "position node amount batch applied");
    members(OperationRequest.Application.class, "actor before total numbers heardOf");
    members(Acknowledgement.class, "actor before after firstNumber endNumber atNanos");
    members(TraceNote.class, "words value isEndUnknown clock");
    members(FrameKey.class, "connection ordinal copy");
    members(Link.class, "from to");
    members(StateDigest.class, "actor value version hash");
    members(LinkFaults.class, "isSevered latencyNanos jitterNanos loss duplication reordering");
    members(OperationSet.Saved.class, "runs");
  }

  // Reads and quorum writes
  static {
    subtype(JournalEvent.ConsistencyChanged.class, "ConsistencyChanged", "consistency");
    subtype(JournalEvent.RequestStarted.class, "RequestStarted", "request");
    subtype(JournalEvent.RequestProgressed.class, "RequestProgressed", "request");
    subtype(JournalEvent.RequestEnded.class, "RequestEnded", "request");
    members(Consistency.class, "write read");
    members(ClientRequest.class, "id node amount status answers required state");
    members(ClientRequest.Status.class, "WAITING CONFIRMED STALE UNKNOWN FAILED");
    members(
        Requests.class,
        "consistency confirmedState open current lastReads lastWrites confirmed unknown "
            + "staleReads failedReads atLevelChange");
    members(Requests.Outcomes.class, "confirmed unknown staleReads failedReads");
  }

  // Carts
  static {
    subtype(JournalEvent.ClockChanged.class, "ClockChanged", "node offsetMillis");
    subtype(Message.CartPull.class, "CartPull", "state");
    subtype(Message.CartPush.class, "CartPush", "state");
    members(Item.class, "milk eggs bread");
    members(Update.class, "operation replica number timeMillis");
    members(CartState.class, "rule history payload view");
    members(CartView.class, "items basis");
    subtype(Basis.None.class, "None", "");
    subtype(Basis.Timestamp.class, "Timestamp", "timeMillis writer");
    subtype(Basis.Siblings.class, "Siblings", "siblings");
    subtype(Basis.Dots.class, "Dots", "dots seen");
    members(Basis.Sibling.class, "items vector");
    members(Basis.Dot.class, "item replica number");
    members(CartLedger.class, "epochMillis entries");
    members(CartLedger.Entry.class, "update seen");
  }

  // Custom rules
  static {
    subtype(JournalEvent.RuleFailed.class, "RuleFailed", "node reason");
    subtype(Message.CounterPull.class, "CounterPull", "state");
    subtype(Message.CounterPush.class, "CounterPush", "state");
    subtype(Basis.Printed.class, "Printed", "text");
    members(CustomCounterState.class, "history updates payload value text");
    members(RuleFaults.class, "latest refusals");
    members(RuleFaults.Refusal.class, "history reason");
  }

  // Manual delivery
  static {
    subtype(JournalEvent.DeliveryChanged.class, "DeliveryChanged", "isManual");
    subtype(JournalEvent.Moved.class, "Moved", "move");
    subtype(Step.Update.class, "Update", "node operation timeMillis message to");
    subtype(Step.Send.class, "Send", "node message to");
    subtype(Step.Deliver.class, "Deliver", "message to");
    subtype(Step.Drop.class, "Drop", "message to");
    subtype(Step.Duplicate.class, "Duplicate", "message to");
  }

  // Steps
  static {
    subtype(JournalEvent.Stepped.class, "Stepped", "step begin");
    subtype(JournalEvent.EventNamed.class, "EventNamed", "target name");
    subtype(JournalEvent.SidesNamed.class, "SidesNamed", "names");
    subtype(Step.Local.class, "Local", "node name");
    subtype(Step.Operate.class, "Operate", "node operation clockMillis");
    subtype(Step.Together.class, "Together", "operations clockMillis");
    subtype(Step.DeliverCopy.class, "DeliverCopy", "message to");
    subtype(Step.Merge.class, "Merge", "from to number");
    subtype(Step.Intercept.class, "Intercept", "action link frame");
    subtype(Step.Read.class, "ReadAt", "node");
    subtype(Step.Round.class, "Round", "node");
    subtype(Step.Cut.class, "Cut", "links");
    subtype(Step.Split.class, "Split", "groups names");
    subtype(Step.Isolate.class, "Isolate", "node");
    subtype(Step.Heal.class, "Heal", "links");
    subtype(Step.Lose.class, "Lose", "loss links");
    subtype(Step.SetFaults.class, "SetFaults", "groups");
    subtype(Step.Rewire.class, "Rewire", "topology");
    subtype(Step.Crash.class, "Crash", "node");
    subtype(Step.Restart.class, "Restart", "node");
    subtype(Step.Erase.class, "Erase", "node");
    subtype(Step.Reset.class, "Reset", "node");
    subtype(Step.Join.class, "Join", "count added");
    subtype(Step.Leave.class, "Leave", "nodes");
    subtype(Step.SetClock.class, "SetClock", "node offsetMillis");
    subtype(Step.SetConsistency.class, "SetConsistency", "consistency");
    subtype(Step.Amnesia.class, "Amnesia", "isOn");
    subtype(Step.Pause.class, "Pause", "");
    subtype(Step.Play.class, "Play", "");
    subtype(Step.Timeout.class, "Timeout", "");
    subtype(Step.SetManual.class, "SetManual", "isOn");
    members(Step.SetFaults.Group.class, "links faults");
    members(Step.Intercept.Action.class, "HOLD RECEIVE DROP DUPLICATE");
    members(Topology.class, "mesh ring line star grid random");
  }

  // The operation-based counter
  static {
    subtype(Message.Broadcast.class, "Broadcast", "operation");
    subtype(Message.VectorDigest.class, "VectorDigest", "vector");
    subtype(Message.Resend.class, "Resend", "operations");
    members(StampedOperation.class, "author amount vector");
    members(Handling.class, "outcome operation");
    members(Handling.Outcome.class, "DELIVERED BUFFERED RELEASED DISCARDED OVERFLOWED");
    members(BroadcastLedger.class, "entries replicas unsent nextName");
    members(BroadcastLedger.Entry.class, "operation seen name");
    members(BroadcastLedger.Progress.class, "vector delivered repeated buffered");
  }

  // Gossip in rounds
  static {
    subtype(Message.Query.class, "Query", "known");
    subtype(Message.Feedback.class, "Feedback", "");
    subtype(Step.SetGossip.class, "SetGossip", "mode");
    subtype(Step.CrashDiscovery.class, "CrashDiscovery", "");
    subtype(Step.RestartDiscovery.class, "RestartDiscovery", "");
    subtype(JournalEvent.GossipChanged.class, "GossipChanged", "mode isManual seed");
    subtype(JournalEvent.GossipRoundBegan.class, "GossipRoundBegan", "round");
    subtype(JournalEvent.GossipRoundEnded.class, "GossipRoundEnded", "round");
    subtype(JournalEvent.UselessRounds.class, "UselessRounds", "node count");
    members(GossipMode.class, "style fanout stopAfter");
    members(GossipStyle.class, "TREE PUSH PULL PUSH_PULL");
    members(
        GossipRounds.class, "mode isManual seed round isOpen sinceStep uselessRounds calls curves");
    members(GossipCall.class, "call reply");
    members(GossipCall.Progress.class, "NONE MOVING LOST ARRIVED USEFUL");
    members(SpreadCurve.class, "position points");
    members(SpreadCurve.Point.class, "mode informed running calls usefulCalls messages");
  }

  // The base snapshot
  static {
    members(
        ClusterSnapshot.class,
        "position atNanos rule topology hopNanos clockRate isPaused nodes links flights "
            + "environment operations reachability requests rounds recent");
    members(RecentUpdates.class, "agreed all firstNumber agreedCount authors colours");
    members(AuthorColours.class, "owners");
    members(
        NodeSnapshot.class,
        "name address actor lifecycle state told happening happenedAtNanos lastRoundAtNanos"
            + " nextRoundAtNanos peers lost logTail writtenNanos clockOffsetMillis erased");
    members(LogRecord.class, "number actor changed atNanos");
    members(LinkSnapshot.class, "link faults sockets traffic pushes");
    members(SocketSnapshot.class, "connection localPort openedAtNanos frames bytes provenPeer");
    members(
        LinkSnapshot.Traffic.class,
        "framesSent framesDelivered framesTaught framesLost framesUnsent bytesSent losses "
            + "lastDeliveredAtNanos latency");
    members(Latency.class, "count lastNanos minNanos maxNanos sumNanos");
    members(
        InFlightMessage.class,
        "frame link message position sentAtNanos dueNanos isForeign lineage heardOf name");
    members(
        Environment.class,
        "isLogged isAmnesiac discovery begunWith tuned departed ruleName ruleFaults manualSince"
            + " names sideNames");
    members(DiscoverySnapshot.class, "url isEmbedded isRunning note contacts listed newcomers");
    members(DiscoverySnapshot.Contact.class, "errand isOk detail atNanos isRegistered");
    members(Environment.Departed.class, "address name position");
    members(Group.class, "index members hears");
    members(Reachability.Saved.class, "nodes linked open running groups seats");
    members(Reachability.SavedSeats.class, "now former stood");
    members(Seat.class, "index nodes opensRight first");
  }

  // Enums
  static {
    members(
        Rule.class,
        "PN PART0 LWW SIBLINGS OR_SET CUSTOM_COUNTER CUSTOM_CART "
            + "OPERATIONS_ARRIVAL OPERATIONS_FIFO OPERATIONS_CAUSAL");
    members(InjectedBug.class, "NONE ADDITION SUMS CLOCK SILENCE HASTE AMNESIA");
    members(
        MessageKind.class,
        "PULL PUSH DIGEST DIGEST_ACK REQUEST DELTA STATE PRUNE GRAFT "
            + "WRITE WRITE_ACK READ READ_REPLY READ_REPAIR CART_PULL CART_PUSH "
            + "COUNTER_PULL COUNTER_PUSH OPERATION VECTOR RESEND QUERY FEEDBACK");
    members(Reception.class, "TAUGHT KNEW REFUSED IGNORED BUFFERED");
    members(PeerState.class, "ACTIVE SUSPECT GONE");
    members(JournalEvent.DiscoveryRequest.class, "REGISTER HEARTBEAT PEERS DEREGISTER");
    members(NodeSnapshot.Lifecycle.class, "RUNNING CRASHED FAILED FOREIGN TRACED");
  }

  private StoredNames() {}

  public static String field(Class<?> type, String javaName) {
    var javaNames = Stream.of(type.getRecordComponents()).map(it -> it.getName()).toList();
    return membersOf(type).get(javaNames.indexOf(javaName));
  }

  /// Returns the value of the `type` field of an event or message.
  public static String typeOf(Class<?> type) {
    return lookUp(TYPES, type);
  }

  /// Returns the stored names of a record's components or an enum's constants, in order.
  static List<String> membersOf(Class<?> type) {
    return lookUp(MEMBERS, type);
  }

  private static <T> T lookUp(Map<Class<?>, T> table, Class<?> type) {
    var names = table.get(type);
    if (names == null) {
      throw new IllegalStateException(type + " is not listed in StoredNames");
    }
    return names;
  }

  private static void subtype(Class<?> type, String name, String fields) {
    TYPES.put(type, name);
    members(type, fields);
  }

  private static void members(Class<?> type, String names) {
    MEMBERS.put(type, names.isEmpty() ? List.of() : List.of(names.split(" ")));
  }
}
