package hearsay.ui.graph.discovery;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.discovery.ServerPanel.Entry;
import hearsay.ui.graph.inside.Panel;
import hearsay.ui.graph.style.AddressText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The discovery server's list at one journal position, inferred from the nodes' requests. Its
/// entries age in real time, also while the cluster is paused.
public final class ServerList {
  /// How long an expired entry stays in sight.
  static final long EXPIRED_MILLIS = 4_000;

  /// A larger cluster's list is only counted, since its journal omits most heartbeats.
  static final int MAX_NODES = 30;

  /// The most entries that are searched for heartbeats.
  private static final int MAX_SEARCHED = 50_000;

  private final ClusterSnapshot now;
  private final ServerModel server;
  private final long lifetimeMillis;

  /// The wall-clock time at which the server last heard from each local node.
  private final Map<String, Long> heardMillis = new HashMap<>();

  /// Reads the heartbeats before `now`, whose server is `discovery`.
  public ServerList(Journal journal, ClusterSnapshot now, DiscoverySnapshot discovery) {
    this(now, discovery, Map.of());
    if (hasEntries()) {
      journal.find(now.position() - 1).ifPresent(last -> read(journal, last.wallMillis()));
    }
  }

  /// Makes the list of a run whose journal lacks the heartbeats.
  ///
  /// @param heardMillis when some nodes were last heard. The others are listed without an age.
  public ServerList(
      ClusterSnapshot now, DiscoverySnapshot discovery, Map<String, Long> heardMillis) {
    this.now = now;
    server = ServerModel.of(discovery);
    lifetimeMillis = DiscoverySnapshot.lifetime(now.replicaCount()).toMillis();
    this.heardMillis.putAll(heardMillis);
  }

  private boolean hasEntries() {
    return server.isAnswering() && now.replicaCount() <= MAX_NODES;
  }

  private void read(Journal journal, long lastMillis) {
    long from =
        Math.clamp(
            journal.positionAtWall(lastMillis - lifetimeMillis - EXPIRED_MILLIS),
            now.position() - MAX_SEARCHED,
            now.position());
    for (var entry : journal.read(from, (int) (now.position() - from))) {
      if (entry.event() instanceof JournalEvent.DiscoveryStarted) {
        heardMillis.clear();
      } else if (entry.event() instanceof JournalEvent.DiscoveryContacted it && it.isOk()) {
        if (it.request() == DiscoveryRequest.DEREGISTER) {
          heardMillis.remove(it.node());
        } else if (it.request() != DiscoveryRequest.PEERS) {
          heardMillis.put(it.node(), entry.wallMillis());
        }
      }
    }
  }

  /// Returns what the server's panel shows at a wall-clock time.
  public Panel at(long wallMillis) {
    var entries = new ArrayList<Entry>();
    if (hasEntries()) {
      for (var name : NodeNames.sorted(now.nodes().keySet())) {
        entries.addAll(entryOf(Objects.requireNonNull(now.nodes().get(name)), wallMillis));
      }
    }
    return new ServerPanel(server, entries, now.shortNames());
  }

  /// Only the embedded server's lifetime of an entry is known, so only its entries expire here.
  private List<Entry> entryOf(NodeSnapshot node, long wallMillis) {
    var heard = heardMillis.get(node.name());
    boolean isRegistered = server.registered().contains(node.name());
    if (heard == null) {
      return isRegistered ? List.of(entry(node, Entry.UNKNOWN)) : List.of();
    }
    long ageMillis = Math.max(0, wallMillis - heard);
    if (isRegistered) {
      // A recording ends, but its last picture stays.
      return List.of(entry(node, (int) (Math.min(ageMillis, lifetimeMillis - 1) / 1000)));
    }
    return server.state() == ServerModel.State.RUNNING
            && ageMillis < lifetimeMillis + EXPIRED_MILLIS
        ? List.of(entry(node, (int) (Math.min(ageMillis, lifetimeMillis) / 1000)))
        : List.of();
  }

  private Entry entry(NodeSnapshot node, int ageSeconds) {
    var name = now.displayName(node.name());
    var address = node.address();
    return new Entry(
        now.names().name(AddressText.withoutLoopback(name)),
        now.colour(name),
        address == null ? "" : ":" + address.port(),
        ageSeconds,
        (int) (lifetimeMillis / 1000));
  }
}
