package hearsay.journal.event;

import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// An immutable record of which operations each versioned counter replica includes.
///
/// A local operation adds its number to the node's [Lineage]. When a node adopts a peer's state, it
/// also takes the peer's lineage. A node's causal past (Lamport 1978) grows with every received
/// message, even if no state is adopted. The causal past determines which operations are
/// concurrent.
///
/// @param nodes all nodes, including crashed ones, keyed by name
/// @param byOrigin the operations that each node acknowledged
/// @param next the next unused operation number
/// @param onlyInFlight acknowledged operations that exist only in undelivered messages whose state
///   the receiver would adopt
/// @param lost acknowledged operations that no longer exist anywhere
/// @param untracked the number of operations beyond [#MAX_OPERATIONS]
/// @param hasExternal whether a local node ever adopted an external state, whose lineage is unknown
public record Lineages(
    PMap<String, NodeLineage> nodes,
    PMap<String, OperationSet> byOrigin,
    OperationSet decrements,
    int next,
    OperationSet onlyInFlight,
    OperationSet lost,
    long untracked,
    boolean hasExternal) {
  /// The maximum number of tracked operations. It limits an `OperationSet` to 8 KiB. Beyond this
  /// number, the convergence check compares only totals and cannot identify lost operations.
  public static final int MAX_OPERATIONS = 65_536;

  static final Lineages EMPTY =
      new Lineages(
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          OperationSet.EMPTY,
          0,
          OperationSet.EMPTY,
          OperationSet.EMPTY,
          0,
          false);

  /// Records a node's start. A state recovered from the log keeps its earlier `Lineage`, extended
  /// by any [#unreported] operations.
  public Lineages started(String node, VersionedCounter state) {
    var known = nodes.get(node);
    if (known == null || state.equals(VersionedCounter.ZERO)) {
      return withNode(node, NodeLineage.of(state, Lineage.EMPTY, OperationSet.EMPTY));
    }
    var unseen = unreported(node, state);
    var last = unseen.equals(Tally.ZERO) ? state : known.predecessorOf(state).orElseThrow();
    var back = withNode(node, NodeLineage.of(last, known.upTo(last), known.causalPast()));
    return last.equals(state)
        ? back
        : back.applied(node, unseen.increments(), unseen.decrements(), state);
  }

  /// Returns the operations that a node made durable but did not report before it crashed.
  public Tally unreported(String node, VersionedCounter state) {
    var last = Optional.ofNullable(nodes.get(node)).flatMap(known -> known.predecessorOf(state));
    if (last.isEmpty()) {
      return Tally.ZERO;
    }
    long all = state.version().subtract(last.get().version()).longValueExact();
    long up = state.counter() - last.get().counter();
    boolean isCounted = Math.abs(up) <= all && (all + up) % 2 == 0;
    return isCounted ? new Tally((all + up) / 2, (all - up) / 2) : Tally.ZERO;
  }

  public Lineages removed(String node) {
    return withNodes(nodes.minus(node));
  }

  public Lineages applied(String node, long increments, long decrements, VersionedCounter after) {
    int capacity = MAX_OPERATIONS - next;
    int countedIncrements = (int) Math.min(increments, capacity);
    int countedDecrements = (int) Math.min(decrements, capacity - countedIncrements);
    int end = next + countedIncrements + countedDecrements;
    var numbers = OperationSet.range(next, end);
    var old = nodeOrNew(node);
    var changed = old.with(after, resolve(old.lineage()).plus(numbers)).observing(numbers);
    return new Lineages(
        nodes.plus(node, changed),
        byOrigin.plus(node, byOrigin.getOrDefault(node, OperationSet.EMPTY).union(numbers)),
        this.decrements.union(OperationSet.range(next + countedIncrements, end)),
        end,
        onlyInFlight,
        lost,
        untracked + increments + decrements - numbers.size(),
        hasExternal);
  }

  /// Returns the `Lineage` of a state that the node sent, even if the node has since changed state.
  public Lineage sent(String node, VersionedCounter state) {
    var origin = new Lineage.Origin(node, state);
    return at(origin).map(this::resolve).orElseGet(() -> new Lineage(OperationSet.EMPTY, origin));
  }

  public Lineages adopted(String node, Lineage lineage, VersionedCounter after) {
    return withNode(node, nodeOrNew(node).with(after, resolve(lineage)));
  }

  /// Records a state reported by an external node. A new state is assumed to result from operations
  /// that the external node applied to its previous state.
  public Lineages reportedByExternal(String node, VersionedCounter state) {
    var old = nodeOrNew(node);
    boolean isNew = old.state().adopts(state) && old.find(state).isEmpty();
    return isNew ? withNode(node, old.with(state, old.lineage())) : this;
  }

  /// Estimates which operations an external node's state includes, based on earlier calls to
  /// [#reportedByExternal] and [#sentToExternal].
  public Lineage estimateExternal(String node, VersionedCounter state) {
    return resolve(nodeOrNew(node).upTo(state));
  }

  /// Records a state sent to an external node. The node is assumed to adopt the state if its
  /// version is higher than the node's own.
  public Lineages sentToExternal(
      String node, Lineage lineage, VersionedCounter state, OperationSet causalPast) {
    var carried = resolve(lineage);
    var old = nodeOrNew(node).observing(causalPast.union(carried.operations()));
    return withNode(node, old.state().adopts(state) ? old.with(state, carried) : old);
  }

  public Lineages withExternal() {
    return hasExternal
        ? this
        : new Lineages(nodes, byOrigin, decrements, next, onlyInFlight, lost, untracked, true);
  }

  /// Records that the named nodes, which have equal states, all include exactly `operations`.
  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  public Lineages agreed(Iterable<String> names, OperationSet operations) {
    var changed = nodes;
    for (var name : names) {
      if (!heldBy(name).equals(operations)) {
        var old = nodeOrNew(name);
        var corrected = old.with(old.state(), new Lineage(operations, null));
        changed = changed.plus(name, corrected);
      }
    }
    return changed == nodes ? this : withNodes(changed);
  }

  public Lineages observed(String node, OperationSet causalPast) {
    var old = nodeOrNew(node);
    return old.causalPast().containsAll(causalPast)
        ? this
        : withNode(node, old.observing(causalPast));
  }

  /// Returns the operations that the node's current state includes.
  public OperationSet heldBy(String node) {
    return resolve(nodeOrNew(node).lineage()).operations();
  }

  /// Returns the operations that the node's current state included when the node reached it, before
  /// it was [#agreed] with equal states.
  public OperationSet firstHeldBy(String node) {
    return firstHeldBy(node, nodeOrNew(node).state());
  }

  /// Like the other overload, for one of the node's recent states. It is empty for any other.
  public OperationSet firstHeldBy(String node, VersionedCounter state) {
    return nodeOrNew(node).recent().stream()
        .filter(it -> it.state().equals(state))
        .findFirst()
        .map(it -> resolve(it.lineage()).operations())
        .orElse(OperationSet.EMPTY);
  }

  /// Returns the operations that the node has made, or of which a message has told it.
  public OperationSet heardOf(String node) {
    return nodeOrNew(node).causalPast();
  }

  public OperationSet causalPastOf(String node) {
    return heardOf(node).union(heldBy(node));
  }

  public Lineages withLosses(OperationSet nowInFlight, OperationSet nowLost) {
    return new Lineages(
        nodes, byOrigin, decrements, next, nowInFlight, nowLost, untracked, hasExternal);
  }

  /// Returns a copy for a forked cluster. The copy treats the `onlyInFlight` operations as lost.
  Lineages forked() {
    var changed = nodes;
    for (var node : nodes.entrySet()) {
      var now = node.getValue();
      changed =
          changed.plus(
              node.getKey(),
              NodeLineage.of(now.state(), resolve(now.lineage()), causalPastOf(node.getKey())));
    }
    return withNodes(changed).withLosses(OperationSet.EMPTY, lost.union(onlyInFlight));
  }

  public Tally lostOf(String node) {
    return tally(byOrigin.getOrDefault(node, OperationSet.EMPTY).intersection(lost));
  }

  public Map<String, Tally> lostByNode() {
    return countByOrigin(lost);
  }

  public Map<String, Tally> countByOrigin(OperationSet operations) {
    var result = new TreeMap<String, Tally>(NodeNames.ORDER);
    if (!operations.isEmpty()) {
      byOrigin.forEach((node, its) -> {
        var some = its.intersection(operations);
        if (!some.isEmpty()) {
          result.put(node, tally(some));
        }
      });
    }
    return result;
  }

  /// Returns the nodes that made the last operation of a state with this version, which some node
  /// still has. Each comes with its operations that another such state lacks.
  public Map<String, Tally> writersOf(BigInteger version) {
    var states = new HashSet<OperationSet>();
    for (var node : nodes.values()) {
      for (var revision : node.recent().reversed()) {
        if (!revision.state().version().equals(version)) {
          break;
        }
        states.add(resolve(revision.lineage()).operations());
      }
    }
    // An incomplete lineage cannot tell who came last.
    states.removeIf(it -> it.isEmpty() || it.size() != version.longValue());
    var shared = states.stream().reduce(OperationSet::intersection).orElse(OperationSet.EMPTY);
    var all = states.stream().reduce(OperationSet.EMPTY, OperationSet::union);
    var writers = countByOrigin(all.minus(shared));
    writers
        .keySet()
        .removeIf(node -> {
          var own = byOrigin.getOrDefault(node, OperationSet.EMPTY);
          return states.stream().noneMatch(it -> own.contains(it.last()));
        });
    return writers;
  }

  public Tally tally(OperationSet operations) {
    int all = operations.size();
    int down = operations.intersection(decrements).size();
    return new Tally(all - down, down);
  }

  public OperationSet acknowledged() {
    return OperationSet.range(0, next);
  }

  /// Completes a lineage with the operations of its `origin` state, if that state is now known.
  public Lineage resolve(Lineage lineage) {
    var resolved = lineage;
    // Origins can form a chain, with one link for each node whose report is late.
    for (int hops = 0; hops <= nodes.size(); hops++) {
      var origin = resolved.origin();
      var found = origin == null ? Optional.<Lineage>empty() : at(origin);
      if (found.isEmpty()) {
        return resolved;
      }
      resolved = found.get().plus(resolved.operations());
    }
    return resolved;
  }

  private Optional<Lineage> at(Lineage.Origin origin) {
    var node = nodes.get(origin.node());
    return node == null ? Optional.empty() : node.find(origin.state());
  }

  private NodeLineage nodeOrNew(String node) {
    return nodes.getOrDefault(node, NodeLineage.EMPTY);
  }

  private Lineages withNode(String node, NodeLineage changed) {
    return withNodes(nodes.plus(node, changed));
  }

  private Lineages withNodes(PMap<String, NodeLineage> changed) {
    return new Lineages(
        changed, byOrigin, decrements, next, onlyInFlight, lost, untracked, hasExternal);
  }
}
