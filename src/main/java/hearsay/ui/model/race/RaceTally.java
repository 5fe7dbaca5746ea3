package hearsay.ui.model.race;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts the races of each setup. A seed identifies a race, so one that is shown or played again
/// counts once. Not thread-safe.
final class RaceTally {
  private static final Texts TEXTS = Texts.of(RaceTally.class);

  /// Beyond these bounds, the oldest setup is forgotten, and further races are not counted.
  private static final int MAX_SETUPS = 16;

  private static final int MAX_RACES = 1_000;

  /// What decides one cluster's rounds, apart from the seed.
  private record Setup(GossipMode mode, int nodes, String topology, Rule rule) {
    static List<Setup> of(List<ClusterSnapshot> sides) {
      return sides.stream()
          .map(it -> new Setup(it.rounds().mode(), it.nodes().size(), it.topology(), it.rule()))
          .toList();
    }
  }

  private final LinkedHashMap<List<Setup>, Map<Long, List<Finish>>> races = new LinkedHashMap<>();

  void clear() {
    races.clear();
  }

  /// Counts the race that one cluster or two have finished.
  void add(List<ClusterSnapshot> sides, List<Finish> finishes) {
    var own = races.computeIfAbsent(Setup.of(sides), _ -> new LinkedHashMap<>());
    if (own.size() < MAX_RACES) {
      own.putIfAbsent(sides.getFirst().rounds().seed(), finishes);
    }
    if (races.size() > MAX_SETUPS) {
      races.remove(races.sequencedKeySet().getFirst());
    }
  }

  private List<List<Finish>> of(List<ClusterSnapshot> sides) {
    return List.copyOf(races.getOrDefault(Setup.of(sides), Map.of()).values());
  }

  /// States the wins of two clusters with these names; empty before their first race.
  String wins(List<ClusterSnapshot> sides, List<String> names) {
    var results = of(sides).stream().map(it -> RaceResult.of(names, it, false)).toList();
    long left = results.stream().filter(it -> it.hasWon(it.left())).count();
    long right = results.stream().filter(it -> it.hasWon(it.right())).count();
    long drawn = results.size() - left - right;
    var wins = TEXTS.get("wins", results.size(), names.getFirst(), left, names.getLast(), right);
    return results.isEmpty() ? "" : drawn == 0 ? wins : TEXTS.get("wins.drawn", wins, drawn);
  }

  /// Sums up the races of a single cluster; empty before the second.
  String summary(ClusterSnapshot cluster) {
    var all = of(List.of(cluster)).stream().map(List::getFirst).toList();
    var rounds =
        all.stream().filter(Finish::hasReachedAll).mapToInt(Finish::rounds).summaryStatistics();
    if (all.size() < 2) {
      return "";
    }
    return rounds.getCount() == all.size()
        ? TEXTS.get("mean", all.size(), rounds.getAverage())
        : TEXTS.get("reached", all.size(), rounds.getCount());
  }
}
