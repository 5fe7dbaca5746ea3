package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.landing.SlotComparison;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class MessageBadgeTest {
  private static final Palette PALETTE = Palette.of(false);
  private static final long HOP = GraphWorld.HOP_NANOS;

  private final GraphWorld world = GraphWorld.mesh(5);
  private final GraphPainter painter = Flights.painter(world.plan());

  @Test
  void drawsTheEntriesThatWereSentInTheColoursOfTheirOrigins() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3");
    story.click("n1", 3).tell("n1", "n2").click("n2", 2).click("n2", -1).send("n2", "n3");
    story.click("n2", 5);

    assertThat(texts(svg(story))).containsExactly("n1", "3", "n2", "2", "n2 -", "1");
    assertThat(svg(story)).contains(colour(0), colour(1)).doesNotContain(colour(2));
  }

  @Test
  void drawsARedundantMessageAsADot() {
    var story = Story.of(Rule.PN, "n1", "n2");
    story.click("n1", 3).tell("n1", "n2").send("n1", "n2");

    assertThat(svg(story)).contains("<circle").doesNotContain("<text", colour(0));
  }

  @Test
  void drawsTheVersionAndValueOfAVersionedCounter() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2");
    story.click("n1", 3).click("n1", -1).send("n1", "n2");

    assertThat(texts(svg(story)))
        .containsExactly(Texts.of(SlotComparison.class).get("value", 2), "v4");
  }

  @Test
  void drawsMoreThanEightEntriesAsABar() {
    world.knowing("n1", 8).click("n1").send("n1", "n2", HOP);

    assertThat(svg(flights(world))).contains(colour(0), colour(1)).doesNotContain("<text");
  }

  @Test
  void drawsArrowheadsInALargeCluster() {
    var large = GraphWorld.mesh(30).click("n1");
    large.send("n1", "n2", HOP);

    assertThat(svg(flights(large))).contains("<path").doesNotContain("<text");
  }

  @Test
  void ofTwoMessagesOnALinkTheFirstIsOnTop() {
    world.click("n1").send("n1", "n3", HOP);
    world.click("n1").send("n1", "n3", HOP * 3 / 2);

    assertThat(texts(svg(flights(world)))).containsExactly("n1", "2", "n1", "1");
  }

  @Test
  void copiesOfAStateForOneReceiverShareABadge() {
    var story = Story.of(Rule.PN, "n1", "n2", "n4");
    story.click("n1", 3).tell("n1", "n2").click("n2", 1).tell("n2", "n1");
    story.send("n1", "n4");
    story.send("n2", "n4");

    assertThat(texts(svg(story))).containsExactly("n1", "3", "n2", "1");
  }

  @Test
  void messagesWithoutContentLookAlikeForBothCounterTypes() {
    var pictures = new HashSet<String>();
    for (var rule : List.of(Rule.PN, Rule.VERSIONED)) {
      var story = Story.of(rule, "n1", "n2").click("n1", 1);
      story.send("n1", "n2");
      var now = story.snapshot();
      var view =
          new FlightTable.View(world.plan(), ShownMessages.ALL, Set.of(Concealed.STATE), List.of());
      pictures.add(svg(FlightTable.of(now, Flights.landings(now), view)));
    }

    assertThat(pictures).singleElement().asString().contains("<path");
  }

  private static FlightTable flights(GraphWorld world) {
    return Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);
  }

  private String svg(Story story) {
    return svg(Flights.inSlowMotion(story.snapshot(), world.plan(), ShownMessages.ALL, List.of()));
  }

  private String svg(FlightTable flights) {
    var surface = new SvgSurface(1280, 650, "");
    painter.paint(surface, flights, List.of(), false, Highlights.NONE, 0, 0);
    painter.paintTokens(surface, flights, 0);
    return surface.document();
  }

  private static List<String> texts(String svg) {
    return Pattern.compile(">([^<]*)</text>")
        .matcher(svg)
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private static String colour(int node) {
    return "#%06X".formatted(PALETTE.node(node) & 0xFFFFFF);
  }
}
