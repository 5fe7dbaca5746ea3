package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.journal.landing.Forecast;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.landing.LandingWords;
import hearsay.ui.draw.PaintedShapes;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMessages;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class MotionTest {
  private static final double COMPARING = 0.8;

  private record Text(String text, Point at) {}

  private final CardPlan plan = GraphWorld.mesh(5).plan();
  private final Slots slots =
      new Slots() {
        @Override
        public Box of(String node, ActorId replica) {
          var card = plan.box(node);
          int index = replica == null ? 2 : Integer.parseInt(replica.name().substring(1)) - 1;
          return new Box(
              card.x() + index * card.width() / 5, card.bottom() - 50, card.width() / 5, 46);
        }

        @Override
        public double floor(String node) {
          return plan.box(node).bottom();
        }
      };
  private final LandingStage stage = new LandingStage(plan, slots, Flights.AREA, Palette.of(false));
  private Story story = Story.of(Rule.PN, "n1", "n2", "n3", "n4", "n5");
  private Set<Concealed> concealed = Set.of();

  @Test
  void anEntryGoesFromItsSlotAlongTheLinkIntoTheSameSlotOfTheReceiver() {
    var token = token(story.click("n2", 1).tell("n2", "n3").click("n2", 2).send("n2", "n3"));
    var replica = token.comparisons().getFirst().offered().replica();
    var route = plan.route(token.landing().link());

    assertThat(slots.of("n2", replica).contains(place("3", token, 0))).isTrue();
    for (double time = 0.15; time < 0.6; time += 0.05) {
      assertThat(route.distance(motion(token).bounds(time).orElseThrow().center())).isLessThan(1);
    }
    var slot = slots.of("n3", replica);
    for (double time : List.of(COMPARING, Motion.OVERDUE)) {
      assertThat(figures(token, time)).containsExactly("3");
      var tile = PaintedShapes.of(it -> motion(token).paint(it, time)).getFirst().box();
      assertThat(tile.y()).isGreaterThan(plan.box("n3").bottom());
      assertThat(tile.x()).isCloseTo(slot.x(), within(1.0));
      assertThat(tile.width()).isCloseTo(slot.width(), within(1.0));
    }
    assertThat(slot.contains(place("3", token, 1.15))).isTrue();
    assertThat(texts(it -> motion(token).paint(it, Motion.END))).isEmpty();
  }

  @Test
  void oldNewsBouncesOff() {
    var late = story.click("n1", 2).send("n1", "n3");
    story.click("n1", 1).tell("n1", "n3");
    var token = token(late);

    assertThat(figures(token, COMPARING)).containsExactly("2");
    assertThat(place("2", token, 0.95).y()).isLessThan(place("2", token, COMPARING).y());
    assertThat(place("2", token, 1.1).y()).isGreaterThan(place("2", token, COMPARING).y());
  }

  @Test
  void aDecrementIsComparedAsACountOfItsOwn() {
    var token = token(story.click("n1", 3).tell("n1", "n3").click("n1", -1).send("n1", "n3"));

    assertThat(figures(token, COMPARING)).containsExactly("−1");
  }

  @Test
  void aReplacedUpdateFallsOutUnlessAQuestionIsOpen() {
    story = Story.of(Rule.VERSIONED, "n1", "n2");
    var frame = story.click("n1", 2).click("n2", 1).send("n1", "n2");

    assertThat(figures(token(frame), COMPARING)).containsExactly("v2");
    assertThat(place("+1", token(frame), 1.6).y()).isGreaterThan(plan.box("n2").bottom());
    concealed = Set.of(Concealed.CONCLUSIONS);
    assertThat(figures(token(frame), COMPARING)).containsExactly("v2");
    assertThat(figures(token(frame), 1.6)).isEmpty();
  }

  @Test
  void twoEntriesDockSideBySideAndOnTheStage() {
    story.click("n1", 7).tell("n1", "n3").click("n2", 8).tell("n2", "n3");

    for (var receiver : List.of("n4", "n5")) {
      var token = token(story.send("n3", receiver));
      assertThat(figures(token, COMPARING)).containsExactly("7", "8");
      assertThat(Flights.AREA.grown(-15).contains(place("7", token, COMPARING))).isTrue();
    }
  }

  @Test
  void entriesThatArriveTogetherDockUnderTheirSlots() {
    var world = GraphWorld.mesh(5).click("n1").click("n2");
    world.send("n1", "n3", GraphWorld.HOP_NANOS);
    world.send("n2", "n3", GraphWorld.HOP_NANOS);
    var flights = Flights.of(world.snapshot(), plan, ShownMessages.ALL);

    for (var token : List.of(flights.token(0), flights.token(1))) {
      var slot = slots.of("n3", token.comparisons().getFirst().offered().replica());
      assertThat(figures(token, COMPARING)).containsExactly("1");
      assertThat(slot.moved(0, slot.height()).contains(place("1", token, COMPARING))).isTrue();
    }
  }

  @Test
  void fastClicksTravelAsOneStackThatShowsTheNewest() {
    var world = GraphWorld.mesh(5);
    for (int click = 0; click < 12; click++) {
      world.click("n1").send("n1", "n3", GraphWorld.HOP_NANOS + click);
    }
    var flights = Flights.of(world.snapshot(), plan, ShownMessages.ALL);
    long halfway = world.snapshot().atNanos() + GraphWorld.HOP_NANOS / 2;

    assertThat(texts(it -> Flights.painter(plan).paintTokens(it, flights, halfway)))
        .map(Text::text)
        .containsExactly("n1", "12");
  }

  @Test
  void aHeldMessageCoversNoCardOnAShortLink() {
    var one = new Box(300, 300, 200, 130);
    var near = new CardPlan(plan.metrics(), Map.of("n1", one, "n2", one.moved(230, 0)));
    var tight = new LandingStage(near, Slots.ofCards(near), Flights.AREA, stage.palette());
    var motion = tight.motion(token(story.click("n1", 1).send("n1", "n2")), null).orElseThrow();

    for (double time : FlightTable.LEADS) {
      assertThat(motion.bounds(time).orElseThrow().overlapArea(near.boxes().values())).isZero();
    }
  }

  @Test
  void aDockAvoidsTheLabelOfItsCardAndTheEdgeOfTheStage() {
    var card = plan.box("n3");
    var labelled =
        new Slots() {
          @Override
          public Box of(String node, ActorId replica) {
            return plan.box(node);
          }

          @Override
          public double floor(String node) {
            return plan.box(node).bottom() + 25;
          }
        };
    var low = new Box(0, 0, Flights.AREA.width(), card.bottom() + plan.metrics().dockHeight());

    assertThat(new LandingStage(plan, labelled, Flights.AREA.grown(50), stage.palette()).dock("n3"))
        .hasValueSatisfying(it -> assertThat(it.y()).isGreaterThan(card.bottom() + 25));
    assertThat(new LandingStage(plan, labelled, low, stage.palette()).dock("n3"))
        .hasValueSatisfying(it -> assertThat(it.bottom()).isLessThan(card.y()));
  }

  @Test
  void theComparisonStaysUnderItsSlot() {
    story.click("n2", 3).tell("n2", "n3");
    var token = ended().getFirst();
    var slot = slots.of("n3", token.comparisons().getFirst().offered().replica());

    var marks = new LandingMarks(stage, ended(), List.of());

    assertThat(texts(marks::paint)).map(Text::text).containsExactly("3 > 0");
    var box = marks.boxes().getFirst();
    assertThat(box.y()).isGreaterThanOrEqualTo(plan.box("n3").bottom());
    assertThat(Math.abs(box.center().x() - slot.center().x())).isLessThan(2);
  }

  @Test
  void aLostMessageStaysOnItsLinkAndCoversNoCutMark() {
    story.lose(story.click("n1", 3).send("n1", "n3"));
    var route = plan.route(ended().getFirst().landing().link());
    var cut = Box.around(route.at(0.6), 20, 20);

    var marks = new LandingMarks(stage, ended(), List.of(cut));

    assertThat(texts(marks::paint))
        .map(Text::text)
        .containsExactly("n1 3", Texts.of(LandingWords.class).get("lost"));
    assertThat(marks.boxes()).singleElement().matches(it -> route.crosses(it) && !it.overlaps(cut));
  }

  private List<Token> ended() {
    var now = story.snapshot();
    return new LandingFinder()
        .at(story.spread(1), now, now.atNanos(), false).ended().stream().map(this::token).toList();
  }

  private Token token(FrameKey frame) {
    var now = story.snapshot();
    return token(Forecast.of(now.flights().get(frame), now).orElseThrow());
  }

  private Token token(Landing landing) {
    return Token.of(landing, Replicas.of(story.snapshot()), CardSize.FULL, false, concealed);
  }

  private Motion motion(Token token) {
    return stage.motion(token, null).orElseThrow();
  }

  /// The numbers that are drawn, from left to right.
  private List<String> figures(Token token, double time) {
    return texts(it -> motion(token).paint(it, time)).stream()
        .filter(it -> it.text.matches("[v+−]?\\d+"))
        .sorted((one, other) -> Double.compare(one.at.x(), other.at.x()))
        .map(Text::text)
        .toList();
  }

  private Point place(String text, Token token, double time) {
    return texts(it -> motion(token).paint(it, time)).stream()
        .filter(it -> it.text.equals(text))
        .findFirst()
        .orElseThrow()
        .at;
  }

  private static List<Text> texts(Consumer<Surface> painter) {
    var texts = new ArrayList<Text>();
    InvocationHandler handler =
        (surface, method, arguments) -> {
          if (method.getName().equals("text")) {
            double middle = (double) arguments[2] - 0.36 * (double) arguments[4];
            texts.add(new Text((String) arguments[0], new Point((double) arguments[1], middle)));
          }
          return method.isDefault()
              ? InvocationHandler.invokeDefault(surface, method, arguments)
              : null;
        };
    var type = new Class<?>[] {Surface.class};
    painter.accept((Surface) Proxy.newProxyInstance(Surface.class.getClassLoader(), type, handler));
    return texts;
  }
}
