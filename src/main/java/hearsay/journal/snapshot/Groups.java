package hearsay.journal.snapshot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The current partition sides, labelled with letters that stay stable as the partition changes.
///
/// @param list the partition sides, ordered by index
/// @param indexOf the index of each running node's partition side
/// @param placeOf the position of each node's group in the latest `split`; empty if there has been
///   none since all links were open
record Groups(PVector<Group> list, Map<String, Integer> indexOf, Map<String, Integer> placeOf) {
  static final Groups NONE = new Groups(TreePVector.empty(), Map.of(), Map.of());

  private static final int MAX_INDEX = 100_000;

  /// Restores groups from a recording, and throws [IllegalArgumentException] for an invalid index.
  /// A recording does not store the places, so all nodes share one and the letters give the order.
  static Groups of(PVector<Group> list) {
    var indexes = new HashMap<String, Integer>();
    for (var group : list) {
      if (group.index() < 0 || group.index() > MAX_INDEX) {
        throw new IllegalArgumentException("invalid group index: " + group.index());
      }
      group.members().forEach(member -> indexes.put(member, group.index()));
    }
    var nodes = list.size() > 1 ? List.copyOf(indexes.keySet()) : List.<String>of();
    return new Groups(list, Map.copyOf(indexes), ofSplit(List.of(), nodes).placeOf);
  }

  /// Returns the start for [#next] after a `split`, in which no side keeps its earlier letter.
  /// Those of the `nodes` that it does not list come last.
  static Groups ofSplit(List<Set<String>> split, List<String> nodes) {
    var places = new HashMap<String, Integer>();
    for (int i = 0; i < split.size(); i++) {
      for (var node : split.get(i)) {
        places.put(node, i);
      }
    }
    nodes.forEach(node -> places.putIfAbsent(node, split.size()));
    return new Groups(TreePVector.empty(), Map.of(), Map.copyOf(places));
  }

  /// Returns the sides' indices in the order of the latest `split`, or none without one. The
  /// fragments of one of its groups stand together.
  List<Integer> order() {
    return placeOf.isEmpty()
        ? List.of()
        : list.stream()
            .sorted(Comparator.comparingInt(it -> place(it.members()).orElse(Integer.MAX_VALUE)))
            .map(Group::index)
            .toList();
  }

  private OptionalInt place(Set<String> members) {
    return members.stream().filter(placeOf::containsKey).mapToInt(placeOf::get).min();
  }

  boolean areTogether(String one, String other) {
    var index = indexOf.get(one);
    return index != null && index.equals(indexOf.get(other));
  }

  /// Labels the new partition sides with letters. An unchanged side keeps its letter. If a side has
  /// split, its largest fragment keeps the letter. The remaining sides, in order of decreasing
  /// size, get the letter of their place in the latest `split`, or else an unused one.
  Groups next(List<Reachability.Component> components) {
    var letters = letters(components);
    var indexes = new HashMap<String, Integer>();
    for (int i = 0; i < components.size(); i++) {
      for (var member : components.get(i).members()) {
        indexes.put(member, letters[i]);
      }
    }
    var groups = new ArrayList<Group>();
    var sources = reachableFrom(components, letters, indexes);
    for (int i = 0; i < components.size(); i++) {
      groups.add(
          new Group(
              letters[i], components.get(i).members(), sources.getOrDefault(letters[i], Set.of())));
    }
    groups.sort(Comparator.comparingInt(Group::index));
    // Views compare the list by identity to skip redrawing.
    return groups.equals(list)
        ? this
        : new Groups(TreePVector.from(groups), Map.copyOf(indexes), placeOf);
  }

  private static Map<Integer, Set<Integer>> reachableFrom(
      List<Reachability.Component> components, int[] letters, Map<String, Integer> indexes) {
    var sources = new HashMap<Integer, Set<Integer>>();
    for (int i = 0; i < components.size(); i++) {
      var component = components.get(i);
      if (component.reached().size() > component.members().size()) {
        for (var name : component.reached()) {
          var other = indexes.get(name);
          if (other != null && other != letters[i]) {
            sources.computeIfAbsent(other, index -> new HashSet<>()).add(letters[i]);
          }
        }
      }
    }
    return sources;
  }

  private record Claim(int component, int letter, boolean isWhole, int shared, int size) {}

  private static final Comparator<Claim> STRONGEST_FIRST =
      Comparator.comparing((Claim claim) -> !claim.isWhole())
          .thenComparing(Comparator.comparingInt(Claim::shared).reversed())
          .thenComparing(Comparator.comparingInt(Claim::size).reversed())
          .thenComparingInt(Claim::component);

  private int[] letters(List<Reachability.Component> components) {
    var letters = new int[components.size()];
    Arrays.fill(letters, -1);
    var taken = new BitSet();
    var claims = claims(components);
    claims.sort(STRONGEST_FIRST);
    for (var claim : claims) {
      if (letters[claim.component()] < 0 && !taken.get(claim.letter())) {
        letters[claim.component()] = claim.letter();
        taken.set(claim.letter());
      }
    }
    // Each of several places keeps its letter free, even while all its nodes are down.
    int reserved =
        placeOf.values().stream().filter(it -> it > 0).mapToInt(it -> it + 1).max().orElse(0);
    for (int component : largestFirst(components).filter(it -> letters[it] < 0).toList()) {
      var place = place(components.get(component).members());
      letters[component] =
          place.isPresent() && !taken.get(place.getAsInt())
              ? place.getAsInt()
              : taken.nextClearBit(reserved);
      taken.set(letters[component]);
    }
    return letters;
  }

  private ArrayList<Claim> claims(List<Reachability.Component> components) {
    var claims = new ArrayList<Claim>();
    var sizes = new HashMap<Integer, Integer>();
    list.forEach(group -> sizes.put(group.index(), group.members().size()));
    for (int i = 0; i < components.size(); i++) {
      var members = components.get(i).members();
      var shares = new HashMap<Integer, Integer>();
      for (var member : members) {
        var letter = indexOf.get(member);
        if (letter != null) {
          shares.merge(letter, 1, Integer::sum);
        }
      }
      for (var share : shares.entrySet()) {
        boolean isWhole =
            share.getValue() == members.size()
                && sizes.getOrDefault(share.getKey(), 0) == members.size();
        claims.add(new Claim(i, share.getKey(), isWhole, share.getValue(), members.size()));
      }
    }
    return claims;
  }

  private static Stream<Integer> largestFirst(List<Reachability.Component> components) {
    return IntStream.range(0, components.size())
        .boxed()
        .sorted(
            Comparator.comparingInt((Integer i) -> -components.get(i).members().size())
                .thenComparingInt(i -> i));
  }
}
