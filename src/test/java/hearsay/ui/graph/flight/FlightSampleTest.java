package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.model.pulse.ShownMessages;
import org.junit.jupiter.api.Test;

class FlightSampleTest {
  private final GraphWorld world = GraphWorld.mesh(60);

  private void tellAll(int senders) {
    for (var from : world.names.subList(0, senders)) {
      world.names.stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> world.send(from, to, GraphWorld.HOP_NANOS));
    }
  }

  @Test
  void upToAThousandFramesAllAreDrawn() {
    tellAll(16);

    assertThat(
            FlightSample.of(
                    world.snapshot(), Flights.landing(world.snapshot()), ShownMessages.ALL, false)
                .redundant())
        .hasSize(16 * 59);
  }

  @Test
  void ofASwarmWhatTeachesNothingGivesWayAndAllAreCounted() {
    world.click("n1");
    tellAll(60);

    var sample =
        FlightSample.of(
            world.snapshot(), Flights.landing(world.snapshot()), ShownMessages.ALL, false);
    var table = Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);

    assertThat(sample.informative()).hasSize(59);
    assertThat(sample.redundant())
        .hasSizeBetween(FlightSample.MAX_REDUNDANT / 3, FlightSample.MAX_REDUNDANT);
    assertThat(table.messageCount() + table.omitted()).isEqualTo(60 * 59);
  }

  @Test
  void aSwarmOfNewsIsShownFromAllOverAndItsDotsStayWhileOthersSetOut() {
    world.names.forEach(world::click);
    tellAll(60);
    var before =
        FlightSample.of(
                world.snapshot(), Flights.landing(world.snapshot()), ShownMessages.ALL, false)
            .informative();

    tellAll(3);

    assertThat(before)
        .hasSizeBetween(FlightSample.MAX_INFORMATIVE / 2, FlightSample.MAX_INFORMATIVE);
    assertThat(before.stream().map(InFlightMessage::link).map(link -> link.to()).distinct())
        .hasSizeGreaterThan(50);
    assertThat(
            FlightSample.of(
                    world.snapshot(), Flights.landing(world.snapshot()), ShownMessages.ALL, false)
                .informative())
        .containsAll(before);
  }

  @Test
  void onFewLinksNoFrameIsLeftOutHoweverManyTheyAre() {
    var few = GraphWorld.mesh(5);
    for (int i = 0; i < 2 * FlightSample.MAX_UNSAMPLED; i++) {
      few.send("n1", "n2", GraphWorld.HOP_NANOS);
    }

    assertThat(
            FlightSample.of(
                    few.snapshot(), Flights.landing(few.snapshot()), ShownMessages.ALL, false)
                .omitted())
        .isZero();
  }
}
