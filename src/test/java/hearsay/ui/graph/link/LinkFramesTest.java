package hearsay.ui.graph.link;

import static hearsay.base.text.Wording.EVENT_TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.BroadcastPaths;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LinkFramesTest {
  @Test
  void bothDirectionsOfTwoNodesAreOneLine() {
    var frame = frame(GraphWorld.mesh(5), "");

    assertThat(frame.lines()).hasSize(10).allMatch(LinkLine::isStrong).noneMatch(LinkLine::isCut);
  }

  @Test
  void cutOfOneDirectionIsToldFromACutOfBoth() {
    var world = GraphWorld.mesh(3).sever("n1", "n2").severBoth("n2", "n3");

    var lines = frame(world, "").lines();

    assertThat(lines.get(0).isOneWay()).isTrue();
    assertThat(lines.get(0).forward()).isEqualTo(LinkState.SEVERED);
    assertThat(lines.get(1).isCut()).isFalse();
    assertThat(lines.get(2).isSevered()).isTrue();
  }

  @Test
  void aLinkIsEncryptedIfAllItsSocketsAre() {
    var world = GraphWorld.mesh(2);
    assertThat(frame(world, "").lines()).noneMatch(LinkLine::isEncrypted);

    world.openSafely("n1", "n2");
    assertThat(frame(world, "").lines()).allMatch(LinkLine::isEncrypted);

    world.open("n2", "n1");
    assertThat(frame(world, "").lines()).noneMatch(LinkLine::isEncrypted);
  }

  @Test
  void linksOfACrashedNodeAreDown() {
    var lines = frame(GraphWorld.mesh(3).crash("n3"), "").lines();

    assertThat(lines.stream().filter(LinkLine::isDown)).hasSize(2);
  }

  @Test
  void linkOfAForeignNodeIsDownOnceItHasGone() {
    var stranger = "127.0.0.1:9001";
    var world = GraphWorld.mesh(1).foreign(9001).heal("n1", stranger);
    world.tell(stranger, "n1", PnCounter.empty());

    assertThat(frame(world, "").lines()).singleElement().matches(LinkLine::isDown);
    assertThat(frame(world.open("n1", stranger), "").lines()).noneMatch(LinkLine::isDown);
  }

  @Test
  void amongManyLinksOnlyTheCutAndThoseOfTheSelectedNodeAreDrawn() {
    var world = GraphWorld.mesh(20).sever("n2", "n3").open("n1", "n4").open("n5", "n6");

    var frame = frame(world, "n1");

    assertThat(frame.isThinned()).isTrue();
    assertThat(frame.count()).isEqualTo(190);
    assertThat(frame.lines())
        .extracting(line -> line.pair() + " " + line.weight())
        .containsExactlyInAnyOrder("n2→n3 EAGER", "n1→n4 SELECTED");
  }

  @Test
  void amongManyLinksTheWayOfTheNewsStandsOut() {
    var world = GraphWorld.mesh(20).open("n1", "n4").open("n4", "n6").open("n8", "n9");
    world.tree("n1", "n4", "n1", true).tree("n4", "n6", "n1", true);
    var ways = BroadcastPaths.of(world.snapshot(), "n1");
    var interest = new LinkFrames.Emphasis("", ways, false, false, List.of());

    assertThat(DrawnLinks.of(world.snapshot(), world.plan(), interest).lines())
        .extracting(line -> line.pair() + " " + line.weight())
        .containsExactlyInAnyOrder("n1→n4 TREE", "n4→n6 TREE");
  }

  @Test
  void linkThatIsFaultyOneWaySaysWhich() {
    var world = GraphWorld.mesh(2);
    world.fault("n2", "n1", new LinkFaults(false, 0, 0, 1, 0, 0));

    var line = frame(world, "").lines().getFirst();

    assertThat(line.pair().from()).isEqualTo("n1");
    assertThat(line.degradation().directions()).isEqualTo(LinkDegradation.Directions.BACKWARD);
  }

  @Test
  void aDelayThatIsMostlyJitterIsToldByItsMost() {
    var world = GraphWorld.mesh(2);
    world.fault("n1", "n2", new LinkFaults(false, 5_000_000, 65_000_000, 0, 0, 0));

    assertThat(frame(world, "").lines().getFirst().degradation().delay()).isEqualTo("≤ +2.1 s");
  }

  @Test
  void aLinkThatIsCutOneWayWearsTheFaultsOfTheOther() {
    var world = GraphWorld.mesh(2);
    world.fault("n1", "n2", new LinkFaults(true, 20_000_000, 0, 0, 0, 0));
    world.fault("n2", "n1", new LinkFaults(false, 10_000_000, 0, 0, 0, 0));
    var svg = new SvgSurface(1_000, 800, "");

    new LinkPainter(Palette.of(false), 16).paint(svg, frame(world, ""));

    assertThat(svg.document())
        .containsOnlyOnce("+" + EVENT_TEXT.text("millis", 300))
        .doesNotContain("+" + EVENT_TEXT.text("millis", 600));
  }

  @Test
  void ofDelaysThatWouldLieUnderCardsOneIsTold() {
    var world = GraphWorld.mesh(3).openAll();
    var slow = new LinkFaults(false, 10_000_000, 0, 0, 0, 0);
    for (var link : List.of(new Link("n1", "n2"), new Link("n1", "n3"), new Link("n2", "n3"))) {
      world.fault(link.from(), link.to(), slow);
      world.fault(link.to(), link.from(), slow);
    }
    var roomy = new SvgSurface(1_000, 800, "");
    var covered = new SvgSurface(1_000, 800, "");
    var painter = new LinkPainter(Palette.of(false), 16);

    painter.paintMarks(roomy, frame(world, ""), List.of());
    painter.paintMarks(covered, frame(world, ""), List.of(new Box(0, 0, 5_000, 5_000)));

    assertThat(roomy.document().split(EVENT_TEXT.pattern("millis", 300), -1)).hasSize(4);
    assertThat(covered.document()).containsOnlyOnce("+" + EVENT_TEXT.text("millis", 300));
  }

  @Test
  void linkWearsTheWorseOfItsDirections() {
    var world = GraphWorld.mesh(2);
    world.fault("n1", "n2", new LinkFaults(false, 10_000_000, 0, 0.2, 0, 0));
    world.fault("n2", "n1", new LinkFaults(false, 0, 0, 0.4, 0.1, 0));

    assertThat(frame(world, "").lines())
        .extracting(LinkLine::degradation)
        .containsExactly(new LinkDegradation(0.4, 0.1, "+" + EVENT_TEXT.text("millis", 300)));
  }

  @Test
  void linkDoesNotWearFaultsThatAreToBeFound() {
    var world = GraphWorld.mesh(2);
    world.fault("n1", "n2", new LinkFaults(false, 0, 0, 0.99, 0, 0));
    var hunt = new LinkFrames.Emphasis("", BroadcastPaths.NONE, false, true, List.of());

    assertThat(DrawnLinks.of(world.snapshot(), world.plan(), hunt).lines())
        .extracting(LinkLine::degradation)
        .containsExactly(LinkDegradation.NONE);
  }

  private static LinkFrame frame(GraphWorld world, String selected) {
    var snapshot = world.snapshot();
    var interest = new LinkFrames.Emphasis(selected, BroadcastPaths.NONE, false, false, List.of());
    return DrawnLinks.of(snapshot, world.plan(), interest);
  }

  @Test
  void amongVeryManySocketsThoseAreLeftOutThatTheTreeMakesNeedless() {
    var world = GraphWorld.mesh(40).openAll().sever("n2", "n3");

    world.names.subList(1, 39).forEach(node -> world.tree("n1", node, "n1", true));
    var ways = BroadcastPaths.of(world.snapshot(), "n1");
    var interest = new LinkFrames.Emphasis("n9", ways, false, false, List.of());
    var frame = DrawnLinks.of(world.snapshot(), world.plan(), interest);

    var kept = Set.of("n1", "n9");
    assertThat(frame.lines())
        .as("the tree, the selected node, and the cut")
        .hasSize(38 + 38 + 1)
        .map(LinkLine::pair)
        .filteredOn(pair -> !kept.contains(pair.from()) && !kept.contains(pair.to()))
        .containsExactly(new Link("n2", "n3"));
    assertThat(frame.count()).as("the others can be cut still").isEqualTo(780);
  }

  @Test
  @Tag("long")
  void thousandsOfCutsThatPartNobodyLeaveThePictureToBeSeen() {
    var world = GraphWorld.mesh(100);
    var most = world.names.subList(0, 49);
    var others = world.names.subList(50, 100);
    world.sever(most, others).sever(others, most);
    var surface = new PixelSurface(1280, 650, 1);

    new LinkPainter(Palette.of(false), 7).paint(surface, frame(world, ""));

    var alphas =
        IntStream.of(surface.pixels()).map(pixel -> pixel >>> 24).filter(alpha -> alpha > 0);
    assertThat(alphas.average().orElse(0)).isBetween(5.0, 50.0);
  }
}
