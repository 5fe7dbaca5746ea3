package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.Arrow.Outcome;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.draw.Palette;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramMoment;
import hearsay.ui.spacetime.layout.StrokeStyles;
import hearsay.verify.simulation.Counterexample;
import hearsay.verify.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DiagramArrowsTest {
  private final Story story = Story.of(Rule.PN, "n1", "n2", "n3").click("n2", 1).tell("n2", "n1");
  private final DiagramViewModel viewModel = new DiagramViewModel();

  @Test
  void redundantMessagesAppearOnlyOnRequest() {
    story.tell("n1", "n2").lose(story.send("n1", "n3"));

    assertThat(frame().arrows())
        .allMatch(it -> it.x2() > it.x1())
        .extracting(ArrowShape::outcome)
        .containsExactly(Outcome.CHANGED, Outcome.LOST);
    viewModel.show(FrameFilter.ALL);
    assertThat(frame().arrows()).extracting(ArrowShape::outcome).contains(Outcome.REDUNDANT);
  }

  @Test
  void aBroadcastFansOutFromItsUpdate() {
    story.tell("n2", "n3");
    var frame = frame();
    var update = frame.marks().getLast().x();

    assertThat(frame.arrows()).extracting(ArrowShape::x1).containsExactly(update, update);
  }

  @Test
  void aMessageSentAfterAHealDoesNotStartAtTheEarlierUpdate() {
    story.sever("n2", "n3").heal("n2", "n3").tell("n2", "n3");
    var arrows = frame().arrows();

    assertThat(arrows.getLast().x1()).isGreaterThan(arrows.getFirst().x2());
  }

  @Test
  void aForwardedEntryKeepsTheColourOfItsOrigin() {
    story.tell("n1", "n3");
    var frame = frame();
    var palette = Palette.of(false);

    assertThat(new StrokeStyles(frame, palette).color(frame.arrows().getLast()))
        .isEqualTo(palette.node(1));
  }

  private DiagramFrame frame() {
    var journal = story.spread(1);
    var moment =
        new DiagramMoment(journal.end(), 0, 0, 0, true, true, DiagramMoment.Focus.NONE, List.of());
    return viewModel.frame(DiagramReader.readAll(journal, journal.end()), moment, 900, 300, 14, 1);
  }

  @Test
  @Tag("long")
  void counterexamplesShowTheUpdateThatWasIgnored() {
    for (var example :
        List.of(Counterexample.ofVersioned(), Counterexample.find(InjectedBug.AMNESIA))) {
      var journal =
          Journal.recorded(
              ClusterSnapshot.EMPTY, Simulation.demonstrate(example.orElseThrow().schedule()));
      var arrows = new ArrayList<Arrow>();
      DiagramReader.readAll(journal, journal.end()).arrows(0, journal.end(), arrows::add);

      assertThat(arrows)
          .as("%s", example.orElseThrow().steps())
          .filteredOn(
              arrow -> FrameFilter.UPDATES.isShown(arrow) && arrow.outcome() == Outcome.REFUSED)
          .hasSizeBetween(1, 2);
    }
  }

  @Test
  void anUpdateThatArrivedByAnotherRouteIsNotShownAsIgnored() {
    story.tell("n1", "n3").tell("n2", "n3");

    assertThat(frame().arrows()).extracting(ArrowShape::outcome).containsOnly(Outcome.CHANGED);
  }
}
