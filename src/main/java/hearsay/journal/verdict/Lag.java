package hearsay.journal.verdict;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.UpdateSet;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tells which nodes are behind. The cards and the count in [Verdict.Spreading] both come from
/// here.
///
/// A running node is behind if it lacks an update that is available: one that another running node
/// has, even across a partition, or that a message or an external node can still bring. An update
/// that is lost, or only in the log of a crashed node, is not available. Crashed, external and
/// imported nodes are never behind.
///
/// @param merged the merge of what the running nodes have applied; empty for a versioned counter
/// @param behind the names of the nodes that are behind
/// @param sides the lag within each node's side of a partition; empty unless [#withSides] made it
public record Lag(
    ClusterSnapshot snapshot,
    PnCounter merged,
    UpdateSet available,
    Set<String> behind,
    Map<String, Lag> sides) {
  /// The number of running nodes from which merging all their states is worth avoiding.
  static final int MANY_NODES = 8;

  public static final Lag NONE = of(ClusterSnapshot.EMPTY);

  private Lag(ClusterSnapshot snapshot, PnCounter merged, UpdateSet available, Set<String> behind) {
    this(snapshot, merged, available, behind, Map.of());
  }

  /// Visits every node, so call it once for a snapshot and not for each node.
  public static Lag of(ClusterSnapshot snapshot) {
    return of(snapshot, snapshot.running());
  }

  static Lag of(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    return running.isEmpty() || snapshot.rule().type().hasHistory()
        ? ofHistories(snapshot, running)
        : ofVersions(snapshot, running);
  }

  public boolean isBehind(String node) {
    return behind.contains(node);
  }

  /// Returns the available updates that a node lacks; none unless the node is behind.
  public UpdateSet missing(NodeSnapshot node) {
    return isBehind(node.name())
        ? available.beyond(snapshot.knowledge().applied(node))
        : UpdateSet.of(OperationSet.EMPTY);
  }

  /// Counts the updates that a node lacks, unless the snapshot no longer tells them apart.
  public OptionalInt count(NodeSnapshot node) {
    var knowledge = snapshot.knowledge();
    return isBehind(node.name())
        ? knowledge.countMissing(knowledge.applied(node), available)
        : OptionalInt.of(0);
  }

  /// Adds the lag within each side of a partition, where only those updates are available that the
  /// side has, or can get over one-way links. The sides must consist of running nodes.
  public Lag withSides(List<Group> groups) {
    if (groups.size() < 2 || behind.isEmpty()) {
      return this;
    }
    var byNode = new HashMap<String, Lag>();
    for (var side : groups) {
      var own = among(Stream.concat(snapshot.members(side), upstream(side, snapshot)).toList());
      side.members().forEach(node -> byNode.put(node, own));
    }
    return new Lag(snapshot, merged, available, behind, byNode);
  }

  /// Returns the lag within a node's side, or this lag if it has no [#sides].
  public Lag onSideOf(String node) {
    return sides.getOrDefault(node, this);
  }

  private Lag among(List<NodeSnapshot> nodes) {
    if (haveOneState(nodes)) {
      return new Lag(snapshot, merged, available, Set.of());
    }
    var knowledge = snapshot.knowledge();
    var highest = highestVersion(nodes);
    Predicate<NodeSnapshot> isOutdated =
        node -> !snapshot.rule().type().hasHistory() && !node.state().version().equals(highest);
    var held = knowledge.applied(nodes.stream().filter(isOutdated.negate()).toList());
    var lacks = isOutdated.or(node -> !knowledge.applied(node).containsAll(held));
    if (!snapshot.rule().isCustom()) {
      lacks = lacks.and(hasResult(nodes, held.totals()).negate());
    }
    return new Lag(
        snapshot, held.totals(), held, names(nodes, lacks.and(it -> isBehind(it.name()))));
  }

  /// Returns the updates that a side can lack. Beside the available ones, these are the updates in
  /// a versioned counter's lower versions: in a split brain, the side that will win lacks them.
  public UpdateSet existing() {
    return snapshot.rule().type().hasHistory()
        ? available
        : UpdateSet.of(available.numbers().union(snapshot.lineageOf(snapshot.running())));
  }

  /// Returns the updates that a side has, if it lacks any of the [#existing] ones.
  public Optional<UpdateSet> heldIfLacking(Group side) {
    return !snapshot.rule().type().hasHistory() || side.members().stream().allMatch(this::isBehind)
        ? Optional.of(snapshot.knowledge().applied(snapshot.members(side).toList()))
            .filter(held -> !held.containsAll(existing()))
        : Optional.empty();
  }

  Verdict.Spreading spreading() {
    int running = (int) snapshot.nodes().values().stream().filter(NodeSnapshot::isRunning).count();
    return new Verdict.Spreading(running - behind.size(), running);
  }

  /// Returns the running nodes whose whole side is up to date: its nodes have the same state, and
  /// nothing that can reach them would change it. They may still be behind another side.
  public static Set<String> onUpToDateSides(ClusterSnapshot snapshot) {
    var nodes = new HashSet<String>();
    for (var side : snapshot.groups()) {
      if (isUpToDate(side, snapshot)) {
        nodes.addAll(side.members());
      }
    }
    return nodes;
  }

  private static boolean isUpToDate(Group side, ClusterSnapshot snapshot) {
    var members = snapshot.members(side).toList();
    if (!haveOneState(members)) {
      return false;
    }
    var state = members.getFirst().state();
    return upstream(side, snapshot).noneMatch(source -> state.lacks(source.state()))
        && snapshot.flights().values().stream()
            .filter(flight -> side.members().contains(flight.link().to()))
            .noneMatch(it -> snapshot.canArrive(it) && snapshot.wouldChangeReceiver(it));
  }

  private static boolean haveOneState(List<NodeSnapshot> nodes) {
    return nodes.stream().map(it -> it.state().hash()).distinct().limit(2).count() == 1;
  }

  /// Returns the nodes of other sides that reach a side over one-way links.
  private static Stream<NodeSnapshot> upstream(Group side, ClusterSnapshot snapshot) {
    return side.reachableFrom().isEmpty()
        ? Stream.empty()
        : snapshot.groups().stream()
            .filter(other -> side.reachableFrom().contains(other.index()))
            .flatMap(other -> snapshot.members(other));
  }

  private static Lag ofHistories(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    var knowledge = snapshot.knowledge();
    var applied = fromLedger(snapshot, running).orElseGet(() -> knowledge.applied(running));
    var merged = applied.totals();
    var available = withOutstanding(merged, snapshot);
    var updates = new UpdateSet(available, applied.numbers());
    var behind =
        running.stream()
            .filter(node -> !PnOperations.isSame(knowledge.applied(node).totals(), available))
            .toList();
    if (snapshot.rule().isCustom() || !PnOperations.isSame(merged, available)) {
      return new Lag(snapshot, merged, updates, names(behind, _ -> true));
    }
    var hasResult = hasResult(running, available);
    return new Lag(snapshot, merged, updates, names(behind, hasResult.negate()));
  }

  /// Merges the states of a large cluster without comparing all entries of all nodes. That is
  /// possible if each replica that has made updates is running and has them all, because then no
  /// other node has more.
  private static Optional<UpdateSet> fromLedger(
      ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    if (running.size() < MANY_NODES
        || snapshot.broadcasts().isPresent()
        || snapshot.environment().bug() != InjectedBug.NONE
        || snapshot.hasSeenExternal()) {
      return Optional.empty();
    }
    var entries = new TreeMap<ActorId, Tally>();
    for (var node : running) {
      var own = node.state().history().tally(node.actor());
      if (!own.equals(Tally.ZERO)) {
        entries.put(node.actor(), own);
      }
    }
    return entries.equals(snapshot.operations().acknowledged())
        ? Optional.of(UpdateSet.of(PnCounter.of(entries)))
        : Optional.empty();
  }

  /// Adds the updates that no running node has, but that a message or an external node can bring.
  private static PnCounter withOutstanding(PnCounter merged, ClusterSnapshot snapshot) {
    var missing = PnOperations.missing(merged, snapshot.operations().acknowledged());
    if (missing.isEmpty()) {
      return merged;
    }
    var holders =
        snapshot.external().holders().stream()
            .filter(MissingOperations.aheadOf(merged, missing.keySet()))
            .toList();
    return merged.merge(PnOperations.inFlight(snapshot)).merge(PnOperations.join(holders));
  }

  /// Accepts a cart that is already the one that all updates lead to, and so lacks only the history
  /// of writes that change nothing. That cannot be said of a custom rule, which may be wrong.
  private static Predicate<NodeSnapshot> hasResult(List<NodeSnapshot> running, PnCounter all) {
    var payloads = new HashSet<String>();
    var results = new HashSet<String>();
    for (var node : running) {
      if (node.state() instanceof WholeState state) {
        payloads.add(state.payload());
        if (state.history().covers(all)) {
          results.add(state.payload());
        }
      }
    }
    return node ->
        node.state() instanceof WholeState state
            && (payloads.size() == 1 || results.contains(state.payload()));
  }

  /// Only the highest version can spread, so the updates in lower versions are not available.
  private static Lag ofVersions(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    var lineages = snapshot.operations().lineages();
    var own = highestVersion(running);
    var sources = new ArrayList<>(running);
    snapshot.external().holders().stream()
        .filter(node -> LostUpdates.isAhead(node, running))
        .forEach(sources::add);
    var highest = highestVersion(sources);
    var updates = OperationSet.EMPTY;
    for (var source : sources) {
      if (source.state().version().compareTo(own) >= 0) {
        updates = updates.union(lineages.heldBy(source.name()));
      }
    }
    for (var flight : snapshot.flights().values()) {
      var sent = LostUpdates.carried(flight.message());
      if (sent != null && sent.version().compareTo(own) > 0 && snapshot.canArrive(flight)) {
        highest = highest.max(sent.version());
        updates = updates.union(lineages.resolve(flight.lineage()).operations());
      }
    }
    boolean isAgreed = highest.equals(own) && snapshot.isAgreed();
    var available = UpdateSet.of(isAgreed ? updates.union(lineages.onlyInFlight()) : updates);
    if (isAgreed
        && lineages.onlyInFlight().isEmpty()
        && !LostUpdates.haveDifferentOperations(snapshot.groups(), lineages)) {
      return new Lag(snapshot, PnCounter.empty(), available, Set.of()); // the rest is lost
    }
    var newest = highest;
    var behind =
        names(
            running,
            node ->
                !node.state().version().equals(newest)
                    || !lineages.heldBy(node.name()).containsAll(available.numbers()));
    return new Lag(snapshot, PnCounter.empty(), available, behind);
  }

  private static BigInteger highestVersion(List<NodeSnapshot> nodes) {
    return nodes.stream()
        .map(node -> node.state().version())
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static Set<String> names(List<NodeSnapshot> nodes, Predicate<NodeSnapshot> which) {
    return nodes.stream()
        .filter(which)
        .map(NodeSnapshot::name)
        .collect(Collectors.toUnmodifiableSet());
  }
}
