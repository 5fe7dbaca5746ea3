package hearsay.ui.graph.inside;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.PeerState;
import hearsay.journal.Journal;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.inside.NodeDisk.Tone;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes the lower parts of opened cards. Keep one instance, because it remembers what it has read
/// of a journal; its results do not depend on that. Not thread-safe, and needs no JavaFX.
///
/// For the upper part, pass [#replayed] to [CardMarks#withReplays], and use `CardModel.opened`.
public final class NodePanels {
  private static final Texts NODE = Texts.of(NodePanels.class, "node");

  /// The most peers that a panel names.
  private static final int MAX_PEERS = 6;

  /// The size of a file beyond which its card stops telling of the restart that began it.
  private static final int MAX_RECORDS_AFTER_REPLAY = 4;

  private @Nullable LogHistory history;

  /// The time shown.
  ///
  /// @param clusterNanos empty for a still panel, whose timer has no phase and whose newest record
  ///   is not marked
  /// @param replayNanos for how long the viewer has seen the node's latest restart, or [#OVER]
  public record Time(OptionalLong clusterNanos, long replayNanos) {
    public static final long OVER = Long.MAX_VALUE;
    public static final Time AT_REST = new Time(OptionalLong.empty(), OVER);
  }

  /// Returns the panel of a node of `now`, which is a snapshot of `journal`.
  public NodePanel of(
      Journal journal, ClusterSnapshot now, String name, Time time, Set<Concealed> concealed) {
    var node = now.node(name).orElseThrow();
    if (node.isExternal() || node.isTraced()) {
      return new NodePanel(List.of(), 0, "", NodeTimer.NONE, null, ShortNames.NONE);
    }
    var replay = replay(journal, now, name, time);
    if (replay.isPresent()) {
      var disk = replaying(replay.get(), now, time, concealed);
      return new NodePanel(
          List.of(), 0, NODE.get("replaying"), NodeTimer.NONE, disk, now.shortNames());
    }
    var disk =
        now.environment().isLogged() && !(node.isDown() && node.isErased())
            ? log(history(journal), now, node, time, concealed)
            : withoutLog(now, node, concealed);
    var peers = now.peersOf(node);
    var none = now.awaitsPeers(name) ? NODE.get("peers.awaited") : NODE.get("peers.none");
    return new NodePanel(
        NodeNames.sorted(peers.keySet()).stream()
            .limit(MAX_PEERS)
            .map(peer -> peer(now, peer, peers.get(peer) != PeerState.ACTIVE))
            .toList(),
        Math.max(0, peers.size() - MAX_PEERS),
        peers.isEmpty() && node.isRunning() ? none : "",
        NodeTimer.of(now, node, !peers.isEmpty(), time.clusterNanos()),
        disk,
        now.shortNames());
  }

  /// Returns a panel with its timer at a later time, which is much cheaper than a new panel.
  public static NodePanel at(NodePanel panel, ClusterSnapshot now, String name, long clusterNanos) {
    return now.node(name)
        .filter(_ -> panel.timer().isRunning())
        .map(node -> NodeTimer.of(now, node, true, OptionalLong.of(clusterNanos)))
        .map(it ->
            new NodePanel(panel.peers(), panel.morePeers(), "", it, panel.disk(), panel.names()))
        .orElse(panel);
  }

  /// Returns the states that a replay has given a node so far, of which its card shows the last.
  /// The list is empty unless the node is replaying its log.
  public List<ReplicaState> replayed(Journal journal, ClusterSnapshot now, String name, Time time) {
    return replay(journal, now, name, time)
        .map(it -> List.<ReplicaState>copyOf(it.states().subList(0, step(it, time) + 1)))
        .orElse(List.of());
  }

  /// Returns the values of [Time#replayNanos] at which the replay of a node's latest restart
  /// changes its card, from 0 to the end of the replay. It is empty if there is no replay to show.
  public List<Long> replayTimes(Journal journal, ClusterSnapshot now, String name) {
    return replay(journal, now, name, new Time(OptionalLong.empty(), 0))
        .map(LogReplay::changeNanos)
        .orElse(List.of());
  }

  private LogHistory history(Journal journal) {
    if (history == null || !history.isOf(journal)) {
      history = new LogHistory(journal);
    }
    return history;
  }

  private Optional<LogReplay> replay(Journal journal, ClusterSnapshot now, String name, Time time) {
    return now.node(name)
        .filter(node -> node.isRunning() && time.replayNanos() != Time.OVER)
        .filter(_ -> now.environment().isLogged())
        .flatMap(_ -> history(journal).replay(now, name))
        .filter(replay -> step(replay, time) >= 0);
  }

  private static int step(LogReplay replay, Time time) {
    return replay.stepAt(time.replayNanos());
  }

  private static NodePanel.Peer peer(ClusterSnapshot now, String peer, boolean isSuspected) {
    var name = now.displayName(peer);
    return new NodePanel.Peer(
        NodeNames.printable(now.names().name(name)), now.colour(name), isSuspected);
  }

  private static NodeDisk replaying(
      LogReplay replay, ClusterSnapshot now, Time time, Set<Concealed> concealed) {
    var file = replay.file();
    int step = step(replay, time);
    var status = NODE.get("log.replaying", file.older() + step + 1, file.size());
    return disk(status, Tone.REPLAYING, file, step, "", now, concealed);
  }

  private static NodeDisk log(
      LogHistory logs,
      ClusterSnapshot now,
      NodeSnapshot node,
      Time time,
      Set<Concealed> concealed) {
    if (node.isLogDamaged()) { // the journal does not tell which records are left
      return NodeDisk.withoutCells("", Tone.WARNING, StoredText.translate(node.activity()));
    }
    var file = logs.file(now, node);
    int marked = node.isRunning() && isNew(file, now, time) ? file.latest().size() - 1 : -1;
    var found =
        logs.found(now, node.name())
            .filter(_ -> node.isRunning() && file.size() <= MAX_RECORDS_AFTER_REPLAY);
    boolean isDamaged = found.filter(NodePanels::isDamaged).isPresent();
    var status =
        found
            .map(it -> NODE.get(isDamaged ? "log.damaged" : "log.replayed", it.records()))
            .orElseGet(() -> NODE.get("log.size", file.size()));
    boolean isSummary = file.size() == 1 && found.filter(it -> it.records() > 1).isPresent();
    // A node logs its own update first, unless it has the bug, and those of its peers afterwards.
    boolean isDue =
        node.isRunning()
            && now.environment().bug() != InjectedBug.EARLY_ACK
            && file.isBehind(node.state());
    var note = isDue ? NODE.get("log.due") : isSummary ? NODE.get("log.summary") : "";
    return disk(status, isDamaged ? Tone.WARNING : Tone.PLAIN, file, marked, note, now, concealed);
  }

  /// A log that was not deleted has at least its snapshot.
  private static boolean isDamaged(JournalEvent.LogRecovered found) {
    return !found.dropped().isEmpty() || found.records() == 0;
  }

  private static boolean isNew(LogFile file, ClusterSnapshot now, Time time) {
    return time.clusterNanos().isPresent()
        && !file.latest().isEmpty()
        && !file.latest().getLast().isSnapshot()
        && time.clusterNanos().getAsLong() - file.latest().getLast().atNanos()
            <= CardMarks.HIGHLIGHT_NANOS * now.clockRate();
  }

  private static NodeDisk disk(
      String status,
      Tone tone,
      LogFile file,
      int marked,
      String note,
      ClusterSnapshot now,
      Set<Concealed> concealed) {
    if (concealed.contains(Concealed.STATE)) {
      return NodeDisk.withoutCells("", Tone.PLAIN);
    }
    var replicas = Replicas.of(now);
    var cells = file.latest().stream().map(it -> NodeDisk.Cell.of(it, replicas)).toList();
    return new NodeDisk(status, tone, file.older(), cells, marked, note.lines().toList());
  }

  private static NodeDisk withoutLog(
      ClusterSnapshot now, NodeSnapshot node, Set<Concealed> concealed) {
    if (concealed.contains(Concealed.STATE)) {
      return NodeDisk.withoutCells("", Tone.PLAIN);
    }
    var status = NODE.get(node.isErased() ? "log.erased" : "log.none");
    if (concealed.contains(Concealed.CONCLUSIONS) || concealed.contains(Concealed.PROGRESS)) {
      return NodeDisk.withoutCells(status, Tone.PLAIN);
    } else if (node.isDown()) {
      return NodeDisk.withoutCells(status, Tone.PLAIN, NODE.get("cost.paid"));
    }
    var alone = now.heldOnlyBy(Set.of(node.name()));
    long count = alone.increments() + alone.decrements();
    var name = now.names().name(node.name());
    if (count > 0) {
      return NodeDisk.withoutCells(
          status, Tone.WARNING, NODE.get("cost", count), NODE.get("cost.why", name));
    }
    // Beside the badge that counts a node's lost updates, the note would read as a denial.
    return node.lost().equals(Tally.ZERO)
        ? NodeDisk.withoutCells(
            status, Tone.PLAIN, NODE.get("cost.none", name), NODE.get("cost.none.why"))
        : NodeDisk.withoutCells(status, Tone.PLAIN);
  }
}
