package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.link.Partitions;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.OnFx;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.group.SidesPicture;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.model.Island;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.Group;
import javafx.scene.Scene;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.framework.junit5.ApplicationExtension;

/// Random faults, changes of membership and resizes on a real cluster reorder nothing in its graph.
/// `-Dsequences` sets the number of seeds.
///
/// An island *stays* if it shares most of its running nodes with an island of the next picture,
/// which has fewer others. From one picture to the next:
/// - No link crosses a card that it has room to avoid, and a click on a link finds that link.
/// - The letters ascend from left to right. An island that keeps its nodes changes its letter only
///   if there is a new side.
/// - The islands that stay keep their sequence.
/// - The cards that stay on such an island keep their clockwise order.
/// - An island that keeps its cards is neither mirrored nor turned. Only the arcs of a ring turn,
///   to face their neighbours when these change or when the islands are stacked.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class SteadyIslandsTest {
  private static final int STEPS = 30;
  private static final int MAX_NODES = 12;

  /// A shape may stretch, which turns the line between two of its cards by less than this.
  private static final double MAX_TURN_DEGREES = 70;

  /// The same for two or three cards, which stand in a row on a low island.
  private static final double MAX_FEW_TURN_DEGREES = 91;

  private record Picture(
      ClusterSnapshot snapshot, Box stage, List<Island> islands, Map<String, Box> cards) {
    boolean isRing() {
      return snapshot.topology().equals(Topology.RING.text());
    }

    List<String> running(Island island) {
      return names(snapshot.running()).stream().filter(island.cards()::contains).toList();
    }

    Point center(String card) {
      var at = Objects.requireNonNull(cards.get(card)).center();
      var isStacked = islands.getFirst().frame().x() == islands.getLast().frame().x();
      return isRing() && isStacked ? new Point(at.y(), -at.x()) : at;
    }

    /// Where a card stands among those of its island, from −0.5 to 0.5 on both axes.
    Point within(Island island, String card) {
      var all = island.cards().stream().map(this::center).toList();
      var xs = all.stream().mapToDouble(Point::x).summaryStatistics();
      var ys = all.stream().mapToDouble(Point::y).summaryStatistics();
      return new Point(
          (center(card).x() - xs.getAverage()) / Math.max(10, xs.getMax() - xs.getMin()),
          (center(card).y() - ys.getAverage()) / Math.max(10, ys.getMax() - ys.getMin()));
    }

    /// Lists some of an island's cards clockwise, from the one with the first name.
    List<String> clockwise(Island island, List<String> some) {
      var order = new ArrayList<>(some);
      order.sort(Comparator.comparingDouble(it -> degrees(new Point(0, 0), within(island, it))));
      Collections.rotate(order, -order.indexOf(Collections.min(some)));
      return order;
    }
  }

  static Stream<Arguments> sequences() {
    return Seeds.from(1, Long.getLong("sequences", 3))
        .boxed()
        .flatMap(seed -> Stream.of(Topology.MESH, Topology.RING).map(it -> Arguments.of(it, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("sequences")
  @Sweep.Sample(every = 5)
  void nothingChangesItsOrderAndAJumpShowsWhatWasShown(Topology topology, long seed)
      throws IOException {
    var random = new Random(new Random(seed).nextLong() + topology.text().hashCode());
    var nodes = random.nextInt(4, MAX_NODES + 1);
    var cluster = Cluster.start(new ClusterSettings(nodes, Rule.PN, topology, 0, seed));
    var model = onFx(() -> new LabViewModel(cluster, LabSettings.DEFAULT));
    try {
      var graph = onFx(() -> graph(model));
      var journal = cluster.journal();
      var seen = new ArrayList<Picture>();
      seen.add(show(graph, jump(journal.latest()), pick(Stages.ALL, random)));
      var story = new StringBuilder("%s of %d, seed %d".formatted(topology, nodes, seed));
      for (var i = 0; i < STEPS; i++) {
        var before = seen.getLast();
        var stage = before.stage();
        if (random.nextInt(4) == 0) {
          stage = pick(Stages.ALL, random);
          story.append("; resize to %.0f×%.0f".formatted(stage.width(), stage.height()));
        } else {
          var step = step(before.snapshot(), random);
          story.append("; ").append(step);
          StepRunner.perform(cluster, step);
        }
        var now = journal.latest();
        var from = before.snapshot().position();
        var fresh = journal.read(from, (int) (now.position() - from));
        var moment = new ShownMoment(before.snapshot(), now, fresh, false, true, now.atNanos(), 0);
        seen.add(show(graph, moment, stage));
        check(graph, before, seen.getLast(), story.toString());
      }
      assertThat(seen).as("%s", story).anyMatch(picture -> !picture.islands().isEmpty());
      Collections.shuffle(seen, random);
      for (var then : seen.subList(0, STEPS / 3)) {
        var again = show(graph, jump(journal.snapshotAt(then.snapshot().position())), then.stage());
        assertThat(again.islands()).as("%s", story).isEqualTo(then.islands());
        assertThat(again.cards()).as("%s", story).isEqualTo(then.cards());
      }
    } finally {
      OnFx.close(model);
    }
  }

  /// Checks each picture while the graph shows it.
  private static void check(GraphView graph, Picture before, Picture after, String story) {
    assertThat(after.cards().keySet()).as(story).isEqualTo(after.snapshot().nodes().keySet());
    for (var labelled : onFx(graph::sides).islands()) {
      var island = labelled.island();
      assertThat(island.cards())
          .as(story)
          .map(after.cards()::get)
          .allMatch(island.frame()::contains);
    }
    checkLinks(onFx(graph::links), after, story);
    if (before.islands().isEmpty() || after.islands().isEmpty()) {
      return;
    }
    assertThat(sides(after)).as(story).isSorted();
    var hasNewSide =
        after.islands().stream()
            .anyMatch(now ->
                before.islands().stream()
                    .filter(old -> !Collections.disjoint(before.running(old), now.cards()))
                    .noneMatch(old -> isUndivided(before.running(old), after)));
    var staying = new ArrayList<Integer>();
    for (var old : before.islands()) {
      for (var now : after.islands()) {
        var shared = before.running(old).stream().filter(after.running(now)::contains).count();
        if (2 * shared > Math.max(before.running(old).size(), after.running(now).size())) {
          staying.add(now.side());
          checkCards(before, old, after, now, story);
        }
        if (!hasNewSide && old.cards().equals(now.cards())) {
          assertThat(now.side()).as(story).isEqualTo(old.side());
        }
      }
    }
    assertThat(staying).as(story).isSorted();
  }

  private static boolean isUndivided(List<String> nodes, Picture picture) {
    return picture.islands().stream()
            .filter(it -> !Collections.disjoint(picture.running(it), nodes))
            .count()
        < 2;
  }

  private static void checkLinks(LinkFrame links, Picture picture, String story) {
    assertThat(LinkRoom.needlessCrossings(links, picture.cards())).as(story).isEmpty();
    for (var line : links.lines()) {
      for (var along = 0.1; along < 1; along += 0.2) {
        var at = line.route().at(along);
        if (LinkRoom.isAlone(at, line, links)) {
          assertThat(LinkHits.at(links, at)).as(story).contains(line);
        }
      }
    }
  }

  private static void checkCards(
      Picture before, Island old, Picture after, Island now, String story) {
    var common = NodeNames.sorted(old.cards().stream().filter(now.cards()::contains).toList());
    assertThat(after.clockwise(now, common)).as(story).isEqualTo(before.clockwise(old, common));
    var mayTurn = after.isRing() && !sides(before).equals(sides(after));
    if (!old.cards().equals(now.cards()) || mayTurn) {
      return;
    }
    for (var one : common) {
      for (var other : common) {
        var turn =
            degrees(after.within(now, one), after.within(now, other))
                - degrees(before.within(old, one), before.within(old, other));
        assertThat(Math.abs(Math.IEEEremainder(turn, 360)))
            .as("%s to %s after %s", one, other, story)
            .isLessThan(common.size() <= 3 ? MAX_FEW_TURN_DEGREES : MAX_TURN_DEGREES);
      }
    }
  }

  private static List<Integer> sides(Picture picture) {
    return picture.islands().stream().map(Island::side).toList();
  }

  private static double degrees(Point from, Point to) {
    return Math.toDegrees(Math.atan2(to.y() - from.y(), to.x() - from.x()));
  }

  /// Picks a step that suits the cluster, and that mostly keeps it at two to four sides.
  private static Step step(ClusterSnapshot now, Random random) {
    var running = names(now.running());
    var all = NodeNames.sorted(now.nodes().keySet());
    var cut = now.cutLinks().stream().sorted(NodeNames.LINK_ORDER).toList();
    var links = now.links().keySet().stream().sorted(NodeNames.LINK_ORDER).toList();
    var side = NodeNames.sorted(pick(now.groups(), random).members());
    var from = random.nextInt(side.size());
    var part = Set.copyOf(side.subList(from, random.nextInt(from, side.size()) + 1));
    var steps = new ArrayList<Step>();
    if (now.groups().size() < Island.MAX_SIDES && part.size() < side.size()) {
      steps.add(Partitions.makeSide(part, now));
      steps.add(new Step.Isolate(pick(side, random)));
      steps.add(new Step.Cut(Partitions.apart(part, links).links()));
      if (now.groups().size() == 1) {
        return pick(steps, random);
      }
    }
    steps.add(new Step.Cut(bothWays(pick(links, random))));
    if (!cut.isEmpty()) {
      steps.add(new Step.Heal(random.nextInt(4) == 0 ? Set.of() : bothWays(pick(cut, random))));
    }
    if (all.size() < MAX_NODES) {
      steps.add(new Step.Join(1));
    }
    if (running.size() > 3) {
      steps.add(new Step.Leave(List.of(pick(all, random))));
      steps.add(new Step.Crash(pick(running, random)));
    }
    if (!now.down().isEmpty()) {
      steps.add(new Step.Restart(pick(now.down(), random).name()));
    }
    return pick(steps, random);
  }

  private static Set<Link> bothWays(Link link) {
    return Set.of(link, link.reversed());
  }

  private static List<String> names(List<NodeSnapshot> nodes) {
    return nodes.stream().map(NodeSnapshot::name).toList();
  }

  private static <T> T pick(List<T> list, Random random) {
    return list.get(random.nextInt(list.size()));
  }

  /// With reduced motion, the cards are at their places at once.
  private static GraphView graph(LabViewModel model) {
    model.appearance().reducedMotionProperty().set(true);
    var graph = new GraphView(model);
    graph.setManaged(false);
    var scene = new Scene(new Group(graph));
    for (var sheet : List.of("hearsay.css", "cards.css", "graph.css")) {
      var url = GraphView.class.getResource("/hearsay/assets/styles/" + sheet);
      scene.getStylesheets().add(Objects.requireNonNull(url).toExternalForm());
    }
    return graph;
  }

  private static ShownMoment jump(ClusterSnapshot to) {
    return new ShownMoment(to, to, List.of(), true, false, to.atNanos(), 0);
  }

  private static Picture show(GraphView graph, ShownMoment moment, Box stage) {
    return onFx(() -> {
      graph.resize(stage.width(), stage.height());
      graph.show(moment);
      if (graph.areCardsMoving()) { // healed sides linger, and no time passes here
        graph.show(jump(moment.snapshot()));
      }
      graph.applyCss();
      graph.layout();
      var cards = new HashMap<String, Box>();
      for (var card : graph.lookupAll(".card")) {
        var size = card.getLayoutBounds();
        cards.put(
            card.getId().substring("node-".length()),
            new Box(card.getLayoutX(), card.getLayoutY(), size.getWidth(), size.getHeight()));
      }
      var islands =
          graph.sides().islands().stream()
              .map(SidesPicture.Labelled::island)
              .sorted(Comparator.comparingDouble(it -> it.frame().x() + it.frame().y()))
              .toList();
      return new Picture(moment.snapshot(), stage, islands, cards);
    });
  }
}
