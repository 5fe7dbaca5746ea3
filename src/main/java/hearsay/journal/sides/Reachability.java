package hearsay.journal.sides;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;

/// The graph of open links between running nodes, and its strongly connected components. Instances
/// are immutable, so their bit sets must not be modified after construction.
///
/// Partition sides are recomputed on every change to the graph, so that a journal always produces
/// the same side labels. Partitioning 100 nodes causes about 5,000 changes, so the adjacency matrix
/// uses bit sets to make each recomputation fast.
public final class Reachability {
  /// A cut link that would connect two partition sides if healed.
  public record Bridge(int one, int other, Link link) {}

  public static final Reachability EMPTY =
      new Reachability(
          List.of(),
          Map.of(),
          new BitSet[0],
          new BitSet[0],
          new BitSet[0],
          new BitSet(),
          List.of(),
          Groups.NONE);

  private final List<String> names;
  private final Map<String, Integer> indexes;
  private final BitSet[] linked;
  private final BitSet[] out;
  private final BitSet[] in;
  private final BitSet running;
  private final List<Reach> reaches;
  private final Groups groups;

  /// A strongly connected component. `reached` holds its members and all nodes reachable from them.
  private record Reach(BitSet members, BitSet reached) {}

  private Reachability(
      List<String> names,
      Map<String, Integer> indexes,
      BitSet[] linked,
      BitSet[] out,
      BitSet[] in,
      BitSet running,
      List<Reach> reaches,
      Groups groups) {
    this.names = names;
    this.indexes = indexes;
    this.linked = linked;
    this.out = out;
    this.in = in;
    this.running = running;
    this.reaches = reaches;
    this.groups = groups;
  }

  /// Replaces all nodes and links, preserving the labels of partition sides where possible.
  ///
  /// @param nodes whether each node runs, by name
  public <T> Reachability rebuilt(
      Map<String, Boolean> nodes, Map<Link, T> links, Predicate<T> isPassable) {
    var newNames = nodes.keySet().stream().sorted(NodeNames.ORDER).toList();
    var newIndexes = new HashMap<String, Integer>();
    newNames.forEach(name -> newIndexes.put(name, newIndexes.size()));
    var newLinked = rows(newNames.size());
    var newOut = rows(newNames.size());
    var newIn = rows(newNames.size());
    for (var link : links.entrySet()) {
      var from = newIndexes.get(link.getKey().from());
      var to = newIndexes.get(link.getKey().to());
      if (from != null && to != null) {
        newLinked[from].set(to);
        boolean isOpen = isPassable.test(link.getValue());
        newOut[from].set(to, isOpen);
        newIn[to].set(from, isOpen);
      }
    }
    var newRunning = new BitSet();
    nodes.forEach((name, runs) -> newRunning.set(newIndexes.getOrDefault(name, 0), runs));
    var rebuilt =
        new Reachability(
            newNames,
            newIndexes,
            newLinked,
            newOut,
            newIn,
            newRunning,
            List.of(),
            groups.among(newIndexes.keySet()));
    return rebuilt.grouped(rebuilt.reaches());
  }

  public boolean contains(String name) {
    return indexes.containsKey(name);
  }

  public Reachability withRunning(String name, boolean runs) {
    var index = indexes.get(name);
    if (index == null || running.get(index) == runs) {
      return this;
    }
    var changed = (BitSet) running.clone();
    changed.set(index, runs);
    return new Reachability(names, indexes, linked, out, in, changed, reaches, groups).regrouped();
  }

  public Reachability withLink(Link link, boolean isPassable) {
    var from = indexes.get(link.from());
    var to = indexes.get(link.to());
    if (from == null || to == null || out[from].get(to) == isPassable) {
      return this;
    }
    var changed =
        new Reachability(
            names,
            indexes,
            linked,
            withBit(out, from, to, isPassable),
            withBit(in, to, from, isPassable),
            running,
            reaches,
            groups);
    boolean isInside = groups.areTogether(link.from(), link.to());
    var next = isPassable && isInside ? changed : changed.regrouped();
    if (isPassable && next.groups().size() < 2 && Arrays.equals(linked, changed.out)) {
      // If this link alone has joined the sides, cutting it again restores them.
      return next.with(next.groups.afterHeal(groups().size() > 1)).grouped(next.reaches);
    }
    return next;
  }

  /// Notes that a step has ended. A `split` may give the sides new letters and a new order.
  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  public Reachability after(Step step) {
    var next = step instanceof Step.Split split ? withSplit(split.groups()) : this;
    var settled = next.groups.afterStep();
    return settled == next.groups ? next : next.with(settled);
  }

  private Reachability withSplit(List<Set<String>> split) {
    var rest = new HashSet<>(names);
    split.forEach(rest::removeAll);
    var all = Stream.concat(split.stream(), Stream.of(rest)).toList();
    return with(groups.afterSplit(all, usualPlaces()).among(indexes.keySet())).grouped(reaches);
  }

  private Reachability with(Groups other) {
    return new Reachability(names, indexes, linked, out, in, running, reaches, other);
  }

  /// The nodes stand in a circle, except in a line or a grid, whose first node is at an end.
  private UsualPlaces usualPlaces() {
    var isAtAnEnd =
        linked.length > 0 && linked[0].cardinality() <= 2 && !linked[0].get(linked.length - 1);
    return new UsualPlaces(indexes, !isAtAnEnd);
  }

  public List<Seat> seats() {
    return groups.seats();
  }

  public PVector<Group> groups() {
    return groups.list();
  }

  /// Returns one cut link for each pair of partition sides that have a cut link between them.
  ///
  /// @param placeOf maps each node to the position of its side in the list of partition sides
  public List<Bridge> bridges(Map<String, Integer> placeOf) {
    var bridges = new LinkedHashMap<Long, Bridge>();
    for (int from = running.nextSetBit(0); from >= 0; from = running.nextSetBit(from + 1)) {
      int one = placeOf.getOrDefault(names.get(from), 0);
      var cut = (BitSet) linked[from].clone();
      var open = (BitSet) out[from].clone();
      open.and(in[from]);
      cut.andNot(open);
      cut.and(running);
      for (int to = cut.nextSetBit(from + 1); to >= 0; to = cut.nextSetBit(to + 1)) {
        int other = placeOf.getOrDefault(names.get(to), 0);
        long pair = (long) Math.min(one, other) * names.size() + Math.max(one, other);
        if (one != other) {
          var link = new Link(names.get(from), names.get(to));
          bridges.putIfAbsent(pair, new Bridge(one, other, link));
        }
      }
    }
    return List.copyOf(bridges.values());
  }

  private Reachability regrouped() {
    var now = reaches();
    return now.equals(reaches) ? this : grouped(now);
  }

  private Reachability grouped(List<Reach> now) {
    var components =
        now.stream()
            .map(reach -> new Component(named(reach.members()), named(reach.reached())))
            .toList();
    return new Reachability(
        names, indexes, linked, out, in, running, now, groups.next(components, usualPlaces()));
  }

  /// Finds the strongly connected components. Nodes without links are ignored, so that a joining or
  /// leaving node does not look like a partition.
  private List<Reach> reaches() {
    var found = new ArrayList<Reach>();
    var open = new BitSet();
    for (int node = 0; node < linked.length; node++) {
      open.or(linked[node]);
      open.set(node, open.get(node) || !linked[node].isEmpty());
    }
    open.and(running);
    if (open.isEmpty() && !running.isEmpty()) {
      return List.of(new Reach(running, running));
    }
    for (int node = open.nextSetBit(0); node >= 0; node = open.nextSetBit(0)) {
      var reached = reach(out, node);
      var members = reach(in, node);
      members.and(reached);
      open.andNot(members);
      found.add(new Reach(members, reached));
    }
    return List.copyOf(found);
  }

  private BitSet reach(BitSet[] rows, int start) {
    var reached = new BitSet(names.size());
    var frontier = new BitSet(names.size());
    frontier.set(start);
    for (int node = start; node >= 0; node = frontier.nextSetBit(0)) {
      frontier.clear(node);
      reached.set(node);
      // Add all unvisited neighbours in one step.
      frontier.or(rows[node]);
      frontier.and(running);
      frontier.andNot(reached);
    }
    return reached;
  }

  private Set<String> named(BitSet bits) {
    var result = new LinkedHashSet<String>();
    bits.stream().forEach(index -> result.add(names.get(index)));
    return result;
  }

  private static BitSet[] rows(int count) {
    var rows = new BitSet[count];
    Arrays.setAll(rows, _ -> new BitSet(count));
    return rows;
  }

  private static BitSet[] withBit(BitSet[] rows, int row, int column, boolean value) {
    var changed = rows.clone();
    changed[row] = (BitSet) rows[row].clone();
    changed[row].set(column, value);
    return changed;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Reachability that
        && names.equals(that.names)
        && Arrays.equals(linked, that.linked)
        && Arrays.equals(out, that.out)
        && running.equals(that.running)
        && groups().equals(that.groups());
  }

  @Override
  public int hashCode() {
    return groups().hashCode();
  }

  @Override
  public String toString() {
    return groups.list().toString();
  }

  record Component(Set<String> members, Set<String> reached) {}

  /// The serialized form of the seats, on which the letters of later sides depend; see [Groups].
  public record SavedSeats(List<Seat> seats, List<List<Seat>> former, List<Seat> stood) {}

  /// The serialized form of the graph. Bit sets are little-endian hexadecimal strings.
  ///
  /// @param nodes the local nodes in [NodeNames#ORDER]
  /// @param linked the adjacency matrix of the topology
  /// @param open the adjacency matrix of the open links
  public record Saved(
      List<String> nodes,
      List<String> linked,
      List<String> open,
      String running,
      PVector<Group> groups,
      @Nullable SavedSeats seats) {
    /// Rebuilds the graph, and throws [IllegalArgumentException] if the data is inconsistent.
    public Reachability restored() {
      var indexes = new HashMap<String, Integer>();
      nodes.forEach(name -> indexes.put(name, indexes.size()));
      int count = nodes.size();
      if (indexes.size() < count || linked.size() != count || open.size() != count) {
        throw new IllegalArgumentException("each node must have one name and one row of links");
      }
      var out = bits(open);
      var in = rows(count);
      for (int from = 0; from < count; from++) {
        for (int to = out[from].nextSetBit(0); to >= 0; to = out[from].nextSetBit(to + 1)) {
          in[to].set(from);
        }
      }
      var known =
          new Reachability(
              nodes, indexes, bits(linked), out, in, bits(running, count), List.of(), Groups.NONE);
      var seated = Groups.of(groups, seats, known.usualPlaces()).among(indexes.keySet());
      var restored = known.with(seated).grouped(known.reaches());
      if (!restored.groups().equals(groups)) {
        throw new IllegalArgumentException("the groups do not match the links");
      }
      return restored;
    }

    private static BitSet[] bits(List<String> rows) {
      return rows.stream().map(row -> bits(row, rows.size())).toArray(BitSet[]::new);
    }

    private static BitSet bits(String row, int count) {
      var bits = BitSet.valueOf(HexFormat.of().parseHex(row));
      if (bits.length() > count) {
        throw new IllegalArgumentException("a link refers to a node that does not exist");
      }
      return bits;
    }
  }

  public Saved saved() {
    return new Saved(names, hex(linked), hex(out), hex(running), groups.list(), groups.saved());
  }

  private static List<String> hex(BitSet[] rows) {
    return Arrays.stream(rows).map(Reachability::hex).toList();
  }

  private static String hex(BitSet bits) {
    return HexFormat.of().formatHex(bits.toByteArray());
  }
}
