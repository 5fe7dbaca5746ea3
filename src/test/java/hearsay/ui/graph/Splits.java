package hearsay.ui.graph;

import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.Arrangement;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Partitions for tests. A split has one letter for each node: "aab" cuts n3 off from n1 and n2.
public final class Splits {
  private Splits() {}

  /// All 15 ways to split five nodes in two.
  public static Stream<String> ofFiveInTwo() {
    return IntStream.range(1, 16)
        .mapToObj(bits -> Integer.toBinaryString(32 + bits).substring(1))
        .map(digits -> digits.replace('0', 'a').replace('1', 'b'));
  }

  /// Random splits into two, three and four sides in turn, which are the same in every run.
  public static Stream<String> random(int nodes, int count) {
    var random = new Random(nodes);
    return IntStream.range(0, count).mapToObj(i -> random(nodes, 2 + i % 3, random));
  }

  private static String random(int nodes, int sides, Random random) {
    var letters = new ArrayList<String>();
    for (var node = 0; node < nodes; node++) {
      letters.add(Character.toString('a' + (node < sides ? node : random.nextInt(sides))));
    }
    Collections.shuffle(letters, random);
    return String.join("", letters);
  }

  public static GraphWorld world(String split) {
    return world(Topology.MESH, split);
  }

  public static GraphWorld world(Topology topology, String split) {
    var world = GraphWorld.of(topology, split.length());
    for (var link : List.copyOf(world.snapshot().links().keySet())) {
      if (split.charAt(world.names.indexOf(link.from()))
          != split.charAt(world.names.indexOf(link.to()))) {
        world.sever(link.from(), link.to());
      }
    }
    return world;
  }

  /// Lays out a snapshot as the window does.
  public static CardPlan plan(ClusterSnapshot now, Box stage) {
    var text = TextSize.of(DetailLevel.LECTURE, false, 1);
    var usual = ClusterLayout.plan(stage.width(), stage.height(), now, Map.of(), text);
    var plan =
        Arrangement.of(now, usual, 0)
            .apply(usual, stage.width(), stage.height(), now, Map.of(), text);
    return new LinkRouter().route(plan, now, stage);
  }
}
