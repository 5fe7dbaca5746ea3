package hearsay.journal.recent;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.NetworkChanges;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.LatestUpdates;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks which events came last, which a snapshot does not record. Not thread-safe.
public final class RecentEvents {
  private static final int MAX_READ_EVENTS = 128;

  private final Map<String, JournalEntry> requestEntries = new HashMap<>();
  private final Set<String> down = new HashSet<>();

  /// The nodes that were added to the running cluster since the latest update or change of a link.
  private final Set<String> added = new HashSet<>();

  /// The nodes that were added to the running cluster, and have had no peer list yet.
  private final Set<String> unlisted = new HashSet<>();

  private final List<String> crashes = new ArrayList<>();
  private final Deque<JournalEvent> reads = new ArrayDeque<>();
  private final Map<String, Long> timerStarts = new HashMap<>();
  private final LinkChanges links = new LinkChanges();
  private final ReadReplies replies = new ReadReplies();
  private long manualSinceNanos;
  private long networkChangedAt = -1;
  private @Nullable ClientRequest request;
  private @Nullable JournalEvent nodeChange;
  private JournalEvent.@Nullable Stepped step;
  private @Nullable String introduced;
  private long replayedRecords;
  private long changedAt = -1;
  private boolean isUpdateNewer = true;
  private boolean isRequestNewer;

  /// Whether another crash would join the [#crashes].
  private boolean isInCrashes;

  /// Reconstructs the tracker's state just before a journal position, from as many entries as
  /// [LatestUpdates] searches.
  public static RecentEvents before(Journal journal, long position) {
    var recent = new RecentEvents();
    JournalPages.forward(journal, position - LatestUpdates.MAX_BACK, position)
        .forEach(recent::accept);
    return recent;
  }

  public void accept(JournalEntry entry) {
    var event = entry.event();
    links.accept(event);
    replies.accept(event);
    if (NetworkChanges.include(event)) {
      networkChangedAt = entry.position();
      isUpdateNewer = false;
      isRequestNewer = false;
    }
    switch (event) {
      case JournalEvent.RequestEvent changed -> accept(entry, changed.request());
      case JournalEvent.DeliveryChanged(var isManual) -> modeChanged(isManual, entry.atNanos());
      case JournalEvent.OperationClicked _ -> request = null;
      case JournalEvent.OperationsApplied _ -> updated();
      case FrameDelivered delivered when delivered.reception() == Reception.CHANGED ->
          merged(delivered);
      case JournalEvent.NodeCrashed it -> crashed(it);
      case JournalEvent.Stepped it -> stepped(it);
      case JournalEvent.GossipRoundBegan _ -> isInCrashes = false;
      case JournalEvent.NodeFailed(var node, _) -> changed(event, down.add(node));
      case JournalEvent.DiskErased _ -> changed(event, true);
      case JournalEvent.NodeStarted started -> started(started);
      case JournalEvent.LogRecovered it -> replayedRecords = it.records();
      case JournalEvent.DiscoveryContacted it -> contacted(it);
      case JournalEvent.NodeRemoved(var node) -> {
        unlisted.remove(node);
        introduced = null;
        down.remove(node);
        requestEntries.remove(node);
        timerStarts.remove(node);
        nodeChange = null;
      }
      case JournalEvent.LinkFaultsChanged _ -> {
        nodeChange = null;
        introduced = null;
        added.clear();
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

  public ReadReplies replies() {
    return replies;
  }

  private void accept(JournalEntry entry, ClientRequest changed) {
    var isStart = entry.event() instanceof JournalEvent.RequestStarted;
    var known = requestEntries.get(changed.node());
    if (isStart
        || known == null
        || ((JournalEvent.RequestEvent) known.event()).request().id() <= changed.id()) {
      requestEntries.put(changed.node(), entry);
      request = changed;
    }
    if (isStart) {
      isRequestNewer = true;
      nodeChange = null;
      timerStarts.put(changed.node(), entry.atNanos());
    }
    if (changed.isRead() && (isStart || !changed.isWaiting())) {
      if (reads.size() == MAX_READ_EVENTS) {
        reads.removeFirst();
      }
      reads.addLast(entry.event());
    }
  }

  private void modeChanged(boolean isManual, long atNanos) {
    if (isManual) {
      manualSinceNanos = atNanos;
    } else {
      timerStarts.replaceAll((_, start) -> start + atNanos - Math.max(start, manualSinceNanos));
    }
  }

  private void updated() {
    links.clear();
    added.clear();
    isUpdateNewer = true;
    nodeChange = null;
    introduced = null;
  }

  private void merged(FrameDelivered delivered) {
    if (LatestUpdates.isExternalUpdate(delivered)) {
      updated();
    }
  }

  private void stepped(JournalEvent.Stepped taken) {
    step = taken;
    changedAt = taken.step() instanceof Step.Read ? changedAt : taken.begin();
    isInCrashes &= taken.step() instanceof Step.Crash;
  }

  private void started(JournalEvent.NodeStarted start) {
    boolean isRestart = down.remove(start.node());
    if (isRestart || links.isStarting()) {
      added.remove(start.node());
    } else {
      added.add(start.node());
      unlisted.add(start.node());
    }
    replayedRecords = 0;
    changed(start, isRestart);
  }

  private void contacted(JournalEvent.DiscoveryContacted contact) {
    if (contact.isOk()
        && contact.request() == JournalEvent.DiscoveryRequest.PEERS
        && unlisted.remove(contact.node())) {
      introduced = contact.node();
      nodeChange = null;
    }
  }

  private void crashed(JournalEvent.NodeCrashed crash) {
    if (!isInCrashes || !(nodeChange instanceof JournalEvent.NodeCrashed)) {
      crashes.clear();
    }
    isInCrashes = true;
    crashes.add(crash.node());
    changed(crash, down.add(crash.node()));
  }

  private void changed(JournalEvent event, boolean isCrashOrRestart) {
    nodeChange = isCrashOrRestart ? event : null;
    introduced = null;
    request = isCrashOrRestart ? null : request;
  }

  /// The request whose status changed last, unless an update, a crash or a restart has followed.
  public Optional<ClientRequest> request() {
    return Optional.ofNullable(request);
  }

  /// The entry in which a node's newest request last changed its status.
  public Optional<JournalEntry> requestEntry(String node) {
    return Optional.ofNullable(requestEntries.get(node));
  }

  /// The cluster time from which the timeout of a node's newest request counts. That is its start,
  /// postponed by the time that it has spent in manual mode.
  public Optional<Long> timerStartNanos(String node) {
    return Optional.ofNullable(timerStarts.get(node));
  }

  /// The position of the latest of the [NetworkChanges], or -1.
  public long networkChangedAt() {
    return networkChangedAt;
  }

  public LinkChanges links() {
    return links;
  }

  /// The starts and ends of the last reads, oldest first.
  public List<JournalEvent> reads() {
    return List.copyOf(reads);
  }

  /// The latest crash, failure, erasure or restart, unless an update, a request or a fault has
  /// followed.
  public Optional<JournalEvent> nodeChange() {
    return Optional.ofNullable(nodeChange);
  }

  /// The number of log records that the node which started last has replayed.
  public long replayedRecords() {
    return replayedRecords;
  }

  /// The added node that has just got its first peer list, unless an update or a fault has
  /// followed.
  public Optional<String> introduced() {
    return Optional.ofNullable(introduced);
  }

  /// The nodes of the latest series of crashes with no other step or round between, oldest first.
  public List<String> crashes() {
    return List.copyOf(crashes);
  }

  /// The nodes that have just been added to the running cluster, and are not yet connected.
  public List<String> joining(ClusterSnapshot now) {
    return added.isEmpty()
        ? List.of()
        : now.neverConnected().stream().filter(added::contains).toList();
  }

  /// The journal position at which the latest step other than a read began, or -1.
  public long changedAt() {
    return changedAt;
  }

  /// The step that was completed last.
  public Optional<JournalEvent.Stepped> step() {
    return Optional.ofNullable(step);
  }

  /// Whether the network has stayed the same since the latest update.
  public boolean isUpdateNewer() {
    return isUpdateNewer;
  }

  /// Whether the network has stayed the same since the latest request started.
  public boolean isRequestNewer() {
    return isRequestNewer;
  }
}
