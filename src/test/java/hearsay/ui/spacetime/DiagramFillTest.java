package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramMoment;
import hearsay.ui.spacetime.layout.Labelling;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The diagram fills the stage, and stands still during a step back.
class DiagramFillTest {
  /// The diagram's sizes on a projector: beside the graph, and alone on three screens.
  private static final int[][] SIZES = {{512, 500}, {1024, 500}, {1366, 500}, {1920, 780}};

  @ParameterizedTest
  @CsvSource({
    "nodes 2; manual off; n1+1, 20",
    "nodes 5; manual off; n1+1, 20",
    "nodes 12; manual off; n1+1, 20",
    "nodes 2; n1+1>m1 m1>n2, 20",
    "nodes 3; n1+1>m1 m1>n2 n2-1>m2 m2>n3 m1>n3, 18",
    "nodes 12; n1+1>m1 m1>n12 m1>n5, 16"
  })
  void linesAndEventsSpreadOverTheStage(String story, int leastEm) throws Exception {
    var index = DiagramReader.readAll(Figures.record(Rule.PN, story).journal(), Long.MAX_VALUE);
    for (var size : SIZES) {
      var frame = frame(new DiagramViewModel(), index, index.end(), size);
      var plot = frame.plot();
      var xs = frame.events().stream().mapToDouble(it -> it.x()).summaryStatistics();
      var where = size[0] + "×" + size[1];

      assertThat(frame.lanes().pitch() * frame.lanes().nodes().size())
          .as(where)
          .isBetween(0.93 * (plot.bottom() - plot.top()), plot.bottom() - plot.top());
      assertThat(xs.getMax()).as(where).isGreaterThan(plot.left() + 0.5 * plot.span());
      assertThat(xs.getMin()).as(where).isLessThan(plot.left() + 0.35 * plot.span());
      assertThat(plot.em()).as(where).isGreaterThanOrEqualTo(leastEm);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "nodes 3; manual off; n1+1; n2+1; n3-1, NONE",
    Figures.NINE_MESSAGES + ", NONE",
    Figures.NINE_MESSAGES + ", VECTOR"
  })
  @Tag("long")
  void aStepBackMovesNoEventThatStaysInView(String story, EventLabels labels) throws Exception {
    var index = DiagramReader.readAll(Figures.record(Rule.PN, story).journal(), Long.MAX_VALUE);
    for (var size : SIZES) {
      var viewModel = new DiagramViewModel();
      viewModel.setLabels(Labelling.of(labels, false));
      var last = frame(viewModel, index, index.end(), size);
      var steps = last.events().stream().map(it -> it.event().first()).toList().reversed();

      for (long position : steps.subList(0, steps.size() - 2)) {
        var earlier = frame(viewModel, index, position, size);
        assertThat(earlier.events()).as("%d at %d", position, size[0]).isEqualTo(last.events());
      }
    }
  }

  private static DiagramFrame frame(
      DiagramViewModel viewModel, DiagramIndex index, long position, int[] size) {
    var isLive = position == index.end();
    var moment =
        new DiagramMoment(position, 0, 0, 0, isLive, true, DiagramMoment.Focus.NONE, List.of());
    var em = DiagramViewModel.usualEm(size[0], size[1]);
    return viewModel.frame(index, moment, size[0], size[1], em, 1);
  }
}
