package hearsay.ui.model.gossip;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.run.RecordedScene;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The curves of one scene, and what may tell them from those of other scenes.
///
/// @param title that of a story's scene, which names its curves; may be empty
/// @param network that of the latest curve; null if a later step may have changed it
/// @param present the end of the latest curve, if nodes have crashed or restarted since its last
///   round
public record SceneCurves(
    String title,
    GossipRounds rounds,
    Rule rule,
    @Nullable Network network,
    SpreadCurve.@Nullable Point present) {
  private static final Texts TEXTS = Texts.of(SceneCurves.class);
  static final int MAX_CURVES = 4;

  public static final SceneCurves NONE = titled("");

  /// Returns the curves of a scene that has yet to begin.
  public static SceneCurves titled(String title) {
    return new SceneCurves(title, GossipRounds.NONE, Rule.PN, null, null);
  }

  public static SceneCurves atEndOf(RecordedScene scene) {
    return titled(scene.scene().title()).at(scene.journal().latest());
  }

  /// The network on which an update has spread.
  public record Network(String topology, boolean hasFaults) {
    /// Visits every link.
    public static Network of(ClusterSnapshot now) {
      return new Network(
          now.topology(),
          !now.down().isEmpty()
              || now.links().values().stream()
                  .anyMatch(it -> it.faults().isSevered() || it.faults().loss() > 0));
    }
  }

  /// A curve with its circumstances, the most telling first. An unknown one is empty.
  private record Described(ShownCurve curve, List<String> facts) {}

  /// Returns the curves of another moment of this scene.
  public SceneCurves at(ClusterSnapshot now) {
    var next = now.rounds();
    if (next.curves().equals(rounds.curves())) {
      return new SceneCurves(title, next, now.rule(), network, present(now));
    }
    boolean isKnown = next.sinceStep() > 0 || next.shownRound() == 0;
    return new SceneCurves(title, next, now.rule(), isKnown ? Network.of(now) : null, present(now));
  }

  /// A curve that has reached all nodes keeps its result.
  private static SpreadCurve.@Nullable Point present(ClusterSnapshot now) {
    var last = now.rounds().curve().map(SpreadCurve::last).orElse(null);
    if (last == null
        || last.informed() == last.running()
        || now.running().size() == last.running()) {
      return null;
    }
    int informed = GossipRounds.upToDate(now.running()).size();
    return new SpreadCurve.Point(
        last.mode(),
        informed,
        now.running().size(),
        last.calls(),
        last.usefulCalls(),
        last.messages());
  }

  private SpreadCurve curve(int index) {
    var curve = rounds.curves().get(index);
    return present == null || index < rounds.curves().size() - 1
        ? curve
        : new SpreadCurve(curve.position(), curve.points().with(curve.rounds(), present));
  }

  /// Returns the latest curves of earlier scenes and of this one, oldest first. The labels of
  /// curves with the same gossip name what differs between them.
  public List<ShownCurve> latestAfter(Stream<SceneCurves> earlier) {
    var played = earlier.flatMap(SceneCurves::described).filter(it -> it.curve.rounds() > 0);
    // A scene that is played again has the same seed, and so repeats its curve.
    var distinct = new LinkedHashMap<ShownCurve, Described>();
    Stream.concat(played, described()).forEach(it -> distinct.putLast(it.curve, it));
    var all = List.copyOf(distinct.values());
    var shown = all.subList(Math.max(0, all.size() - MAX_CURVES), all.size());
    return shown.stream().map(it -> it.curve.onSide(difference(it, shown))).toList();
  }

  private Stream<Described> described() {
    var curves = rounds.curves();
    // A scene keeps only its latest curves, and then their numbers are unknown.
    boolean hasAll =
        curves.size() < MAX_CURVES
            || curves.stream().mapToInt(SpreadCurve::rounds).sum() + (rounds.isOpen() ? 1 : 0)
                == rounds.round();
    return IntStream.range(0, curves.size())
        .mapToObj(index -> {
          var known = index == curves.size() - 1 ? network : null;
          return new Described(
              ShownCurve.of(curve(index), rounds.mode()).onSide(title),
              List.of(
                  ClusterChoice.name(rule),
                  known == null
                      ? ""
                      : Topology.find(known.topology).map(ClusterChoice::name).orElse(""),
                  known == null ? "" : TEXTS.get(known.hasFaults ? "faults" : "faults.none"),
                  TEXTS.get("seed", Long.toString(rounds.seed())),
                  hasAll ? TEXTS.get("update", index + 1) : ""));
        });
  }

  /// Adds facts to the title until no other curve has the same label, and numbers those that stay
  /// alike.
  private static String difference(Described own, List<Described> all) {
    var alike = all.stream().filter(it -> it.curve.label().equals(own.curve.label())).toList();
    var named = new ArrayList<String>();
    for (int i = 0; i < own.facts.size(); i++) {
      int fact = i;
      var values = alike.stream().map(it -> it.facts.get(fact)).distinct().toList();
      if (values.size() > 1 && !values.contains("")) {
        named.add(own.facts.get(fact));
        alike = alike.stream().filter(it -> it.facts.get(fact).equals(named.getLast())).toList();
      }
    }
    if (alike.size() > 1) {
      named.add(TEXTS.get("run", alike.indexOf(own) + 1));
    }
    return Stream.concat(Stream.of(own.curve.side()), named.stream())
        .filter(it -> !it.isEmpty())
        .collect(Collectors.joining(" · "));
  }
}
