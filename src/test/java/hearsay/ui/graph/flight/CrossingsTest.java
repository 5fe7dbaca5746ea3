package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.merge.Merges;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrossingsTest {
  private static final Box STAGE = Stages.WHOLE.get(1);

  private List<String> west;
  private List<String> east;
  private Story story;
  private CardPlan plan;

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 12, 30})
  void oneLargeBadgeCrossesInEachDirection(int nodes) {
    split(nodes);
    Merges.healAll(story);
    west.forEach(one -> east.forEach(other -> exchange(one, other)));
    var flights = flights();

    var badges = new GraphPainter(Palette.of(false), plan, false).badges(flights, 0);

    assertThat(badges.keySet())
        .map(dot -> west.contains(flights.link(dot).from()))
        .containsExactlyInAnyOrder(true, false);
    var boxes = List.copyOf(badges.values());
    // This is twelve pixels in a picture that is 340 pixels wide.
    assertThat(boxes).allMatch(it -> it.height() >= 48 && STAGE.contains(it));
    assertThat(boxes.getFirst().overlaps(boxes.getLast())).isFalse();
    assertThat(IntStream.range(0, flights.size()).filter(flights::hasNewState).boxed())
        .map(dot -> flights.link(dot).to())
        .doesNotHaveDuplicates()
        .hasSize(nodes);
  }

  @Test
  void aBadgeThatIsWiderThanItsLinkPassesBesideTheCards() {
    split(2);
    var left = new Box(100, 200, 300, 150);
    var cards = Map.of("n1", left, "n2", left.moved(330, 0));
    plan = new CardPlan(plan.metrics(), cards, plan.collapsed(), plan.metrics(), plan.islands());
    Merges.healAll(story);
    exchange("n1", "n2");

    var badges = new GraphPainter(Palette.of(false), plan, false).badges(flights(), 0);

    assertThat(badges.values())
        .hasSize(2)
        .noneMatch(badge -> cards.values().stream().anyMatch(badge::overlaps));
  }

  @Test
  void aMessageThatACutWillStopIsNotLarge() {
    split(2);
    exchange("n1", "n2");

    assertThat(flights().size()).isEqualTo(2);
    assertThat(flights().isLeader(0)).isFalse();
  }

  @Test
  void aLessonThatHidesStatesGetsNoLargeBadge() {
    split(2);
    Merges.healAll(story);
    exchange("n1", "n2");

    assertThat(flights().isLeader(0)).isTrue();
    assertThat(
            new GraphPainter(Palette.of(false), plan, false).badges(flights().withoutContent(), 0))
        .isEmpty();
  }

  /// Splits the nodes into halves, each of which then shares an update.
  private void split(int nodes) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
    west = names.subList(0, nodes / 2);
    east = names.subList(nodes / 2, nodes);
    story = Story.of(Rule.PN, names.toArray(String[]::new));
    story.partition(Set.copyOf(west), Set.copyOf(east));
    for (var side : List.of(west, east)) {
      story.click(side.getFirst(), 1);
      side.stream().skip(1).forEach(node -> story.tell(side.getFirst(), node));
    }
    plan = Splits.plan(story.snapshot(), STAGE);
  }

  private void exchange(String one, String other) {
    story.send(one, other);
    story.send(other, one);
  }

  private FlightTable flights() {
    return FlightTable.inSlowMotion(story.snapshot(), plan, ShownMessages.ALL, List.of());
  }
}
