package hearsay.ui.spacetime;

import static hearsay.base.text.Wording.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Clusters;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.spacetime.OffscreenDiagramView.DisplayOptions;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramFrame.MarkShape;
import hearsay.ui.spacetime.layout.Labelling;
import hearsay.ui.spacetime.layout.Point;
import hearsay.ui.spacetime.layout.StrokeStyles;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Arrival and delivery of operations in the space–time diagram.
class BufferDiagramTest {
  private static final String TWO_RELEASED = "n1+10>m1 m1>n2 n1-1>m2 n2-2>m3 m3>n3 m2>n3 m1>n3";

  private static Recording causal(String story) throws Exception {
    return Figures.record(Rule.OPERATIONS_CAUSAL, story);
  }

  private static List<MarkShape> bufferMarks(DiagramFrame frame) {
    return frame.marks().stream().filter(it -> it.mark().step() != null).toList();
  }

  private static Point centre(MarkShape shape) {
    return new Point(shape.x(), shape.y());
  }

  private static DiagramFrame frame(Journal journal, Axis axis) {
    var look = new DisplayOptions(axis, FrameFilter.UPDATES, Measure.NONE, Labelling.NONE);
    long end = journal.end();
    return new OffscreenDiagramView(
            journal, RowOrder.DEFAULT, List.of(), 0, end, look, false, 1_280, 640)
        .frame(end);
  }

  @Test
  void deliveriesFollowTheirCauseInOrderAndAreTiedToTheirArrivals() throws Exception {
    var frame = Figures.frame(causal(TWO_RELEASED), EventLabels.NONE);

    var marks = bufferMarks(frame);
    assertThat(marks)
        .map(it -> it.mark().kind() + " " + it.mark().requireStep().label())
        .containsExactly(
            "BUFFERED m3", "BUFFERED m2", "DELIVERED m1", "RELEASED m3", "RELEASED m2");
    assertThat(marks).map(MarkShape::x).isSorted().doesNotHaveDuplicates();
    assertThat(frame.waits())
        .map(it -> List.of(it.course().start(), it.course().end()))
        .containsExactly(
            List.of(centre(marks.get(0)), centre(marks.get(3))),
            List.of(centre(marks.get(1)), centre(marks.get(4))));
    assertThat(frame.arrows())
        .map(it -> it.course().end())
        .contains(centre(marks.get(0)), centre(marks.get(1)), centre(marks.get(2)));
    assertThat(Figures.texts(frame))
        .contains("m1: +10", EVENTS.text("mark.buffered", "m3"))
        .contains(EVENTS.text("mark.delivered", "m3"));
  }

  @Test
  void deliveriesOfOneInstantAreApartOnTheTimeAxis() throws Exception {
    var marks = bufferMarks(frame(causal(TWO_RELEASED + " n1:restart").journal(), Axis.TIME));

    assertThat(marks).hasSize(5).map(MarkShape::x).doesNotHaveDuplicates();
  }

  @Test
  void everyMarkerHasItsOwnTimeButAnArrivalHasOneValue() throws Exception {
    var session = causal(TWO_RELEASED);

    assertThat(Figures.eventLabels(Figures.frame(session, EventLabels.LAMPORT)))
        .containsExactly("1", "2", "2", "3", "4", "5", "6", "7", "8");
    assertThat(Figures.eventLabels(Figures.frame(session, EventLabels.STATE)))
        .containsExactly("10", "10", "9", "8", "0", "0", "7");
    assertThat(Figures.texts(Figures.frame(session, EventLabels.VECTOR)))
        .contains("(2, 2, 5)", EVENTS.text("caveat"));
  }

  @Test
  void theExplanationOfAnArrivalGivesTheTimesOfItsDeliveries() throws Exception {
    var session = causal(TWO_RELEASED);
    var index = DiagramReader.readAll(session.journal(), Long.MAX_VALUE);
    long position = bufferMarks(Figures.frame(session, EventLabels.NONE)).get(3).mark().position();

    var explanation =
        ClockExplanation.of(
                index,
                FrameFilter.UPDATES,
                EventLabels.VECTOR,
                new Selection.Event(position),
                Measure.NONE)
            .orElseThrow();

    assertThat(explanation.headline()).contains("m1").endsWith("(2, 2, 3)");
    assertThat(explanation.detail()).containsSubsequence("m3", "(2, 2, 4)", "m2", "(2, 2, 5)");
  }

  @Test
  void scrollingShowsEachEventExactlyOnce() throws Exception {
    var index = DiagramReader.readAll(causal(TWO_RELEASED).journal(), Long.MAX_VALUE);
    var oneByOne = new ArrayList<DiagramEvent>();

    for (int order = 0; order < 20; order++) {
      oneByOne.addAll(DiagramEvent.between(index, FrameFilter.UPDATES, order, order));
    }

    assertThat(oneByOne)
        .hasSize(9)
        .isEqualTo(DiagramEvent.between(index, FrameFilter.UPDATES, 0, 20));
  }

  @Test
  void aDiscardedDuplicateIsFaintButOneThatCountsTwiceIsNot() throws Exception {
    var story = "n1+1>m1 m1>n3 m1>n3";
    var discarded = Figures.frame(causal(story), EventLabels.NONE);
    var counted = Figures.frame(Figures.record(Rule.OPERATIONS_ARRIVAL, story), EventLabels.NONE);

    assertThat(discarded.arrows()).map(StrokeStyles::isProminent).containsExactly(true, false);
    assertThat(Figures.texts(discarded)).contains(EVENTS.text("mark.discarded"));
    assertThat(counted.arrows()).map(StrokeStyles::isProminent).containsExactly(true, true);
  }

  @Test
  void aWaitEndsWithItsNode() throws Exception {
    var frame = Figures.frame(causal("n1+1>m1 n1+1>m2 m2>n3 n3:restart m1>n3"), EventLabels.NONE);

    var crash = frame.marks().stream().filter(it -> it.mark().isDown()).findFirst().orElseThrow();
    assertThat(frame.waits()).map(it -> it.course().end().x()).containsExactly(crash.x());
    assertThat(bufferMarks(frame)).hasSize(1);
  }

  @Test
  void aForkKeepsTheWaitAndHidesAntiEntropyExceptForTheRepair() throws Exception {
    var past = causal("n1+10>m1 m1>n2 n2-1>m2 m2>n1 m2>n3").journal().latest();
    try (var fork = Clusters.resume(past, Clusters.settings(3))) {
      fork.manual().setOn(false);
      Clusters.awaitConverged(fork, 9);

      var frame = frame(fork.journal().recordedUntil(fork.journal().end()), Axis.ORDER);

      var released = bufferMarks(frame).getLast();
      assertThat(released.mark().kind()).isEqualTo(NodeMark.Kind.RELEASED);
      assertThat(released.mark().requireStep().label()).isEqualTo("m2");
      assertThat(frame.waits()).map(it -> it.course().end()).containsExactly(centre(released));
      assertThat(frame.arrows())
          .map(DiagramFrame.ArrowShape::outcome)
          .containsExactly(Arrow.Outcome.CHANGED);
    }
  }
}
