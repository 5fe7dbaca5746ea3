package hearsay.journal.description;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.ShortNames;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.BuggyState;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The replicas of one snapshot, which give the entries of states and messages their labels,
/// colours and order. Instances are immutable; create one per snapshot and reuse it.
public final class Replicas {
  public static final int MAX_ROW_ENTRIES = 8;

  /// Entries are not drawn in a cluster with more nodes or entries than these limits.
  public static final int MAX_BAR_NODES = 24;

  private static final int MAX_BAR_ENTRIES = 256;

  /// The index of each replica among the incarnations of its node; absent if there is only one.
  private final Map<ActorId, Integer> incarnations;

  /// The replicas that have made an update.
  private final Set<ActorId> updated;

  private final List<ActorId> columns;
  private final EntryStyle style;
  private final ClusterSnapshot snapshot;
  private @Nullable ShortNames shortNames;

  private Replicas(
      Map<ActorId, Integer> incarnations,
      Set<ActorId> updated,
      Set<ActorId> shown,
      EntryStyle style,
      ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    this.incarnations = incarnations;
    this.updated = updated;
    this.style = style;
    columns = style == EntryStyle.ROW ? shown.stream().sorted(order()).toList() : List.of();
  }

  public static Replicas of(ClusterSnapshot snapshot) {
    var nodes = snapshot.nodes().values();
    if (nodes.size() > MAX_BAR_NODES
        || snapshot.isTraced()
        || nodes.stream().anyMatch(it -> it.state().history().size() > MAX_BAR_ENTRIES)) {
      return new Replicas(Map.of(), Set.of(), Set.of(), EntryStyle.DOT, snapshot);
    }
    var updated = new HashSet<>(snapshot.operations().acknowledged().keySet());
    var current = new HashSet<ActorId>();
    for (var node : nodes) {
      // The ledger records updates lost under the amnesia bug with this ID, which is no replica.
      updated.remove(new ActorId(node.actor().name(), ~node.actor().incarnation()));
      node.state().history().forEach((actor, _) -> updated.add(actor));
      var digest = node.reported();
      if (digest != null || !node.isExternal()) {
        current.add(digest == null ? node.actor() : digest.actor());
      }
    }
    var all = new HashSet<>(updated);
    all.addAll(current);
    var shown = all.size() <= MAX_ROW_ENTRIES ? all : updated;
    return new Replicas(
        incarnations(snapshot, all, current),
        updated,
        shown,
        shown.size() <= MAX_ROW_ENTRIES ? EntryStyle.ROW : EntryStyle.BAR,
        snapshot);
  }

  /// Whether the replica's node has had another replica ID before.
  public boolean isLaterIncarnation(ActorId replica) {
    return incarnations.containsKey(replica);
  }

  /// Incarnation numbers are random, so their order is inferred from the acknowledged updates.
  private static Map<ActorId, Integer> incarnations(
      ClusterSnapshot snapshot, Set<ActorId> all, Set<ActorId> current) {
    var byName = all.stream().collect(Collectors.groupingBy(ActorId::name));
    if (byName.size() == all.size()) {
      return Map.of();
    }
    var firstUpdate = new HashMap<ActorId, Integer>();
    for (var update : snapshot.operations().recent()) {
      firstUpdate.putIfAbsent(update.actor(), firstUpdate.size());
    }
    var oldestFirst =
        Comparator.<ActorId, Boolean>comparing(current::contains)
            .thenComparingInt(actor -> firstUpdate.getOrDefault(actor, -1))
            .thenComparing(Comparator.naturalOrder());
    var indexes = new HashMap<ActorId, Integer>();
    for (var actors : byName.values()) {
      var sorted = actors.stream().sorted(oldestFirst).toList();
      for (var i = 1; i < sorted.size(); i++) {
        indexes.put(sorted.get(i), i);
      }
    }
    return Collections.unmodifiableMap(indexes);
  }

  /// Returns the index of a replica's colour, or [Description.Cell#NEUTRAL].
  public int colour(ActorId replica) {
    return snapshot.colour(replica.name());
  }

  /// Returns the colour of the update that a message brings to the state `held`.
  public int colour(InFlightMessage flight, ReplicaState held) {
    return colour(snapshot.knowledge().author(flight, held));
  }

  /// Returns the colour of the update that the state `held` gives up for a message's.
  public int replacedColour(InFlightMessage flight, ReplicaState held) {
    return colour(snapshot.knowledge().replacedAuthor(flight, held));
  }

  private int colour(Optional<String> author) {
    return author.map(snapshot::colour).orElse(Description.Cell.NEUTRAL);
  }

  public ProcessNames names() {
    return snapshot.names();
  }

  public ShortNames shortNames() {
    shortNames = shortNames == null ? snapshot.shortNames() : shortNames;
    return shortNames;
  }

  /// Whether the nodes merge by their rule, so that a view may spell out the arithmetic.
  public boolean hasCorrectMerge() {
    return !snapshot.environment().bug().affectsMerge() && !snapshot.isTraced();
  }

  public EntryStyle style() {
    return style;
  }

  ClusterSnapshot snapshot() {
    return snapshot;
  }

  public Optional<Broadcasts> broadcasts() {
    return snapshot.broadcasts();
  }

  public String label(ActorId actor) {
    int index = incarnations.getOrDefault(actor, 0);
    return NodeNames.printable(snapshot.names().name(actor.name()))
        + switch (index) {
          case 0 -> "";
          case 1 -> "′";
          case 2 -> "″";
          default -> "′" + index;
        };
  }

  /// Whether nothing has happened to an entry: it has no update anywhere, and no restart made it.
  public boolean isUnused(ActorId actor) {
    return !updated.contains(actor) && !incarnations.containsKey(actor);
  }

  /// Whether rows show a later incarnation of the node, such as n2′, that has made no update yet.
  public boolean isUnusedAfterRestart(NodeSnapshot node) {
    return incarnations.containsKey(node.actor())
        && columns.contains(node.actor())
        && node.state().history().tally(node.actor()).equals(Tally.ZERO);
  }

  /// Returns the entries to draw for a state or version vector. In a row, all have the same
  /// columns, with empty entries for the replicas whose updates it does not have.
  public List<Entry> row(ReplicaState state) {
    if (!state.rule().type().hasHistory()) {
      return List.of();
    }
    var counter = state.history();
    return switch (style) {
      case ROW -> columns.stream().map(actor -> entry(actor, counter.tally(actor))).toList();
      case BAR -> entries(counter);
      case DOT -> List.of();
    };
  }

  /// Returns the entries that a state contains, in display order. A versioned counter has none.
  public List<Entry> entries(ReplicaState state) {
    var entries = new ArrayList<Entry>();
    state.history().forEach((actor, tally) -> entries.add(entry(actor, tally)));
    entries.sort(Comparator.comparing(Entry::actor, order()));
    return List.copyOf(entries);
  }

  /// Returns the entries that a message carries, in display order.
  public List<Entry> entries(Message message) {
    return entries(BuggyState.of(PnOperations.carried(message)).counter());
  }

  private Entry entry(ActorId actor, Tally tally) {
    return new Entry(actor, label(actor), colour(actor), tally.increments(), tally.decrements());
  }

  private Comparator<ActorId> order() {
    return Comparator.comparing(ActorId::name, NodeNames.ORDER)
        .thenComparingInt(actor -> incarnations.getOrDefault(actor, 0));
  }
}
