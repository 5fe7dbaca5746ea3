package hearsay.cluster.member;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a cluster must know of the run that it continues, besides the last snapshot: the names and
/// numbers that are taken, the records in the logs, and the settings that no view shows. Evicted
/// entries count only as far as the journal's base snapshot tells of them.
public final class PastRun {
  /// Matches a node name that is safe as a directory name and has a number that fits in an int.
  static final Pattern NODE_NAME = Pattern.compile("n[1-9][0-9]{0,8}");

  private final Set<String> messageNames = new HashSet<>();

  /// The highest duplicate number of each frame that has duplicates.
  private final Map<FrameKey, Integer> copies = new HashMap<>();

  /// The names of the waiting frames, in the order in which they began to wait.
  private final Map<FrameKey, String> waiting = new LinkedHashMap<>();

  /// The frames that have been sent, but have neither been delayed nor ended.
  private final Set<FrameKey> unread = new HashSet<>();

  private final Map<Link, LinkFaults> faulty = new HashMap<>();
  private final Map<Link, LinkFaults> dormant = new HashMap<>();
  private final Set<Link> earlierLinks = new HashSet<>();
  private Set<Link> links;

  /// The links of the latest topology whose faults may still be on their way into the journal.
  private final Set<Link> newLinks = new HashSet<>();

  /// The state with which each node last started, and the records that it has logged since.
  private final Map<String, ReplicaState> starts = new HashMap<>();

  private final Map<String, List<CounterState>> records = new HashMap<>();

  /// The message of an update that its node has yet to apply.
  private @Nullable String pendingName;

  private int lastNode;
  private long lastRoundPosition;
  private long lastBatch;
  private long lastRequest;
  private long lowestConnection;
  private long highestConnection;
  private boolean wasAmnesiac;

  /// Reads a whole journal, which must not grow meanwhile.
  PastRun(Journal journal) {
    var base = journal.base();
    base.nodes().keySet().forEach(this::takeNode);
    base.nodes().forEach((name, node) -> starts.put(name, node.state()));
    base.operations().acknowledged().keySet().forEach(actor -> takeNode(actor.name()));
    base.operations().recentRequests().forEach(it -> lastBatch = Math.max(lastBatch, it.batch()));
    var requests = base.requests();
    Stream.of(requests.lastReads(), requests.lastWrites(), requests.open())
        .flatMap(it -> it.values().stream())
        .forEach(it -> lastRequest = Math.max(lastRequest, it.id()));
    base.flights().keySet().forEach(this::takeFrame);
    base.waiting().forEach(it -> waits(it.frame(), Objects.requireNonNull(it.name())));
    links = base.links().keySet();
    for (var link : base.links().values()) {
      setFaults(link.link(), link.faults());
      link.sockets().keySet().forEach(this::takeConnection);
    }
    wasAmnesiac = base.environment().isAmnesiac();
    journal.read(0, Integer.MAX_VALUE).forEach(this::read);
  }

  private void read(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.NodeStarted it -> {
        takeNode(it.node());
        starts.put(it.node(), it.state());
        records.remove(it.node());
      }
      case JournalEvent.LogAppended it ->
          records.computeIfAbsent(it.node(), _ -> new ArrayList<>()).add(it.changed());
      case JournalEvent.OperationClicked it -> lastBatch = Math.max(lastBatch, it.batch());
      case JournalEvent.RequestStarted(var it) -> lastRequest = Math.max(lastRequest, it.id());
      case JournalEvent.SocketOpened it -> takeConnection(it.connection());
      case JournalEvent.FrameSent it -> {
        takeFrame(it.frame());
        if (it.frame().copy() == 0) { // a duplicate crosses no socket
          unread.add(it.frame());
        }
      }
      case JournalEvent.FrameHeld it -> {
        takeFrame(it.frame());
        unread.remove(it.frame());
        if (it.name() != null) {
          waits(it.frame(), it.name());
        }
      }
      case JournalEvent.FrameDelivered it -> ended(it.frame());
      case JournalEvent.FrameLost it -> ended(it.frame());
      case JournalEvent.GossipRoundBegan _ -> lastRoundPosition = entry.position();
      case JournalEvent.Moved(Step.Send it) -> messageNames.add(it.message());
      // An update takes its message's name even if no receiver can be reached.
      case JournalEvent.Moved(Step.Update it) -> pendingName = it.message();
      case JournalEvent.OperationsApplied _ when pendingName != null -> {
        messageNames.add(pendingName);
        pendingName = null;
      }
      case JournalEvent.OperationsRefused _ -> pendingName = null;
      case JournalEvent.DeliveryChanged(boolean isManual) when isManual ->
          messageNames.retainAll(waiting.values());
      case JournalEvent.AmnesiaChanged(boolean isOn) -> wasAmnesiac |= isOn;
      case JournalEvent.TopologyChanged it -> rewire(it.links());
      case JournalEvent.LinkFaultsChanged(var link, var faults) -> {
        if (!newLinks.remove(link) && links.contains(link)) {
          forgetEarlierLinks();
        }
        setFaults(link, faults);
      }
      case JournalEvent.Stepped(var step, _) -> {
        newLinks.clear();
        if (step instanceof Step.Heal(var healed) && healed.isEmpty() && !dormant.isEmpty()) {
          forgetEarlierLinks();
        }
      }
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  private void takeNode(String name) {
    if (NODE_NAME.matcher(name).matches()) {
      lastNode = Math.max(lastNode, Integer.parseInt(name.substring(1)));
    }
  }

  private void takeFrame(FrameKey frame) {
    takeConnection(frame.connection());
    if (frame.copy() > 0) {
      copies.merge(frame.original(), frame.copy(), Math::max);
    }
  }

  private void takeConnection(long number) {
    lowestConnection = Math.min(lowestConnection, number);
    highestConnection = Math.max(highestConnection, number);
  }

  private void waits(FrameKey frame, String name) {
    waiting.put(frame, name);
    messageNames.add(name);
  }

  private void ended(FrameKey frame) {
    waiting.remove(frame);
    unread.remove(frame);
  }

  private void setFaults(Link link, LinkFaults faults) {
    faulty.compute(link, (_, _) -> faults.equals(LinkFaults.NONE) ? null : faults);
  }

  private void rewire(Set<Link> next) {
    if (!faulty.isEmpty()) {
      earlierLinks.addAll(links);
    }
    for (var link : List.copyOf(faulty.keySet())) {
      if (links.contains(link) && !next.contains(link)) {
        dormant.put(link, faulty.remove(link));
      }
    }
    dormant.keySet().removeIf(next::contains);
    newLinks.clear();
    if (!links.isEmpty()) {
      next.stream().filter(link -> !links.contains(link)).forEach(newLinks::add);
    }
    links = next;
  }

  private void forgetEarlierLinks() {
    dormant.clear();
    earlierLinks.clear();
  }

  /// Returns the names given since manual mode last began, and of the messages that waited then.
  Set<String> messageNames() {
    return messageNames;
  }

  /// Returns the frames that began to wait and have not ended, oldest first.
  Set<FrameKey> waiting() {
    return waiting.keySet();
  }

  /// Whether a moving frame has yet to be given its delay by the receiver's fault layer.
  boolean isUnread(FrameKey frame) {
    return unread.contains(frame);
  }

  /// Returns the position at which the latest gossip round began, or 0 if it is not known.
  public long lastRoundPosition() {
    return lastRoundPosition;
  }

  int lastCopy(FrameKey frame) {
    return copies.getOrDefault(frame.original(), 0);
  }

  /// Returns the faults of links that a change of topology has removed since the last edit.
  public Map<Link, LinkFaults> dormantFaults() {
    return dormant;
  }

  /// Returns the links of the topologies that were replaced, with faults, since the last edit.
  public Set<Link> earlierLinks() {
    return earlierLinks;
  }

  /// Returns the log of a node of a cluster that has logs.
  PastLog log(NodeSnapshot node) {
    return PastLog.of(
        node,
        starts.getOrDefault(node.name(), node.state()),
        records.getOrDefault(node.name(), List.of()));
  }

  int lastNode() {
    return lastNode;
  }

  public long lastBatch() {
    return lastBatch;
  }

  public long lastRequest() {
    return lastRequest;
  }

  long lowestConnection() {
    return lowestConnection;
  }

  long highestConnection() {
    return highestConnection;
  }

  /// Whether a node may have restarted with its old replica ID.
  boolean wasAmnesiac() {
    return wasAmnesiac;
  }
}
