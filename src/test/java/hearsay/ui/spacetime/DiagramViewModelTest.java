package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Tally;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spread.Rumour;
import hearsay.ui.model.selection.SelectionState.Highlight;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramMoment;
import hearsay.ui.spacetime.layout.Plot;
import hearsay.ui.spacetime.layout.Viewport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class DiagramViewModelTest {
  private final DiagramLoad load = new DiagramLoad(5, 100_000, 1);
  private final DiagramReader reader = new DiagramReader();
  private final DiagramViewModel viewModel = new DiagramViewModel();

  @BeforeEach
  void someHistory() {
    load.goOn(3_000, 3_000_000_000L);
  }

  private DiagramFrame pulse(boolean isLive, long position) {
    var index = reader.read(load.journal(), Long.MAX_VALUE, 0);
    var nanos = isLive ? load.clockNanos() : index.nanos(position - 1);
    var moment =
        new DiagramMoment(
            position, nanos, 0, 0, isLive, !isLive, DiagramMoment.Focus.NONE, List.of());
    return viewModel.frame(index, moment, 1_000, 200, 12, 1);
  }

  /// Several pulses later: not every one makes a picture.
  private DiagramFrame live() {
    var frame = pulse(true, load.journal().end());
    for (var pulse = 0; pulse < 5; pulse++) {
      frame = pulse(true, load.journal().end());
    }
    return frame;
  }

  @Test
  void thePresentStaysAtTheRightEdge() {
    var before = live();

    load.goOn(1_000, 1_000_000_000L);
    var after = live();

    assertThat(before.cursorX()).isBetween(900.0, 1_000.0);
    assertThat(after.cursorX()).isBetween(900.0, 1_000.0);
    assertThat(after.arrows()).isNotEqualTo(before.arrows());
  }

  @Test
  void aRumourThatIsTracedComesIntoThePicture() {
    live();
    assertThat(viewModel.visibleRange().from()).isGreaterThan(20);
    var rumour = new Rumour(20, "n1", new Tally(1, 0), Map.of(), null, null);
    var all = DiagramMoment.Focus.NONE;
    var looked =
        new DiagramMoment.Focus(
            all.selection(), new Highlight.Trace(rumour), all.measure(), all.lines());
    var index = reader.read(load.journal(), Long.MAX_VALUE, 0);

    var moment =
        new DiagramMoment(index.end(), load.clockNanos(), 0, 0, true, false, looked, List.of());
    viewModel.frame(index, moment, 1_000, 200, 12, 1);

    assertThat(viewModel.visibleRange().from()).isLessThanOrEqualTo(20);
  }

  @Test
  void theFirstPictureGivesTheSameRoomToAllThatHappened() {
    live();

    assertThat(viewModel.viewport().axis()).isEqualTo(Axis.ORDER);
  }

  @ParameterizedTest
  @EnumSource(Axis.class)
  void whatHappenedLastStaysInThePictureHoweverLongNothingHappens(Axis axis) {
    live();
    viewModel.setAxis(axis);

    load.goOn(0, 3_600_000_000_000L);

    assertThat(live().arrows()).isNotEmpty();
  }

  @Test
  void whileNothingHappensThePictureStandsStill() {
    live();
    load.goOn(0, 3_600_000_000_000L);
    var allArrived = live();

    load.goOn(0, 3_600_000_000_000L);

    assertThat(live()).isEqualTo(allArrived);
  }

  @Test
  void thePictureDoesNotRunAwayFromWhoPointsAtIt() {
    live();
    var from = viewModel.viewport().from();

    viewModel.setHovered(true);
    load.goOn(1_000, 1_000_000_000L);
    live();

    assertThat(viewModel.viewport().from()).isEqualTo(from);
    assertThat(viewModel.isBehind()).isTrue();

    viewModel.setHovered(false);
    live();

    assertThat(viewModel.viewport().from()).isGreaterThan(from);
  }

  @Test
  void panningLeavesThePresentBehindUntilItIsFollowedAgain() {
    live();

    viewModel.pan(5_000, 0);
    var panned = live();
    load.goOn(1_000, 1_000_000_000L);
    var later = live();

    assertThat(viewModel.viewport().isFollowing()).isFalse();
    assertThat(later).isEqualTo(panned);

    viewModel.follow();

    assertThat(live().cursorX()).isBetween(900.0, 1_000.0);
  }

  @Test
  void aMomentOfThePastIsBroughtIntoThePictureAndWhatFollowsIsVeiled() {
    live();

    var past = pulse(false, 500);

    assertThat(past.cursorX()).isNotNaN();
    assertThat(past.dimFromX()).isEqualTo(past.cursorX());
    assertThat(past.labels()).allMatch(word -> word.x() <= past.dimFromX() || !word.isBold());
  }

  @Test
  void fittingShowsEverythingKept() {
    live();

    viewModel.fit();
    var fitted = live();

    assertThat(fitted.cursorX()).isNotNaN();
    assertThat(viewModel.viewport().from()).isLessThanOrEqualTo(0);
  }

  @Test
  void theOtherAxisShowsAboutTheSameStretch() {
    live();
    viewModel.pan(2_000, 0);
    var before = live().arrows().stream().map(DiagramFrame.ArrowShape::arrow).toList();

    viewModel.setAxis(Axis.ORDER);
    var after = live().arrows().stream().map(DiagramFrame.ArrowShape::arrow).toList();

    assertThat(before).isNotEmpty();
    assertThat(after).containsAll(before);
  }

  @Test
  void linesDrawnApartCanBeScrolled() {
    live();

    viewModel.scaleSpacing(4, 100);
    viewModel.pan(0, -10_000);
    var frame = live();

    assertThat(frame.lanes().scroll()).isPositive();
    assertThat(frame.lanes().y(4)).isLessThan(frame.plot().bottom());
  }

  @Test
  void zoomingIsAroundThePointer() {
    live();
    viewModel.pan(1, 0);
    var frame = live();
    var at = coordinateAt(frame.plot(), viewModel.viewport(), 400);

    viewModel.zoom(0.5, 400);
    live();

    assertThat(coordinateAt(frame.plot(), viewModel.viewport(), 400))
        .isCloseTo(at, org.assertj.core.api.Assertions.within(1.0));
  }

  @Test
  void whoPointsAtTheLivePictureAndComesNearerKeepsWhatIsThere() {
    var plot = live().plot();
    var at = coordinateAt(plot, viewModel.viewport(), 200);

    viewModel.setHovered(true);
    viewModel.zoom(0.2, 200);
    live();

    assertThat(coordinateAt(plot, viewModel.viewport(), 200)).isBetween(at - 1, at + 1);
  }

  @Test
  void zoomingOutEndsWithAllThatThereIs() {
    live();
    viewModel.fit();
    var all = viewModel.viewport();
    viewModel.zoom(0.3, 200);

    viewModel.zoom(1_000, 700);

    assertThat(viewModel.viewport().span()).isEqualTo(all.span());
    assertThat(viewModel.viewport().from()).isEqualTo(all.from());
  }

  @Test
  void theEndOfARecordingIsSeenWithWhatLedThere() {
    pulse(false, 10);

    assertThat(pulse(false, load.journal().end()).cursorX()).isBetween(900.0, 1_000.0);
  }

  @Test
  void anotherRunIsSeenAsAtFirstHoweverNearTheLastOneWas() {
    live();
    var usual = viewModel.viewport().span();
    viewModel.zoom(0.01, 500);
    live();
    var other = new DiagramLoad(5, 100_000, 1);
    other.goOn(3_000, 3_000_000_000L);
    var looked = DiagramMoment.Focus.NONE;
    var now =
        new DiagramMoment(
            other.journal().end(), other.clockNanos(), 0, 0, true, false, looked, List.of());

    viewModel.frame(reader.read(other.journal(), Long.MAX_VALUE, 0), now, 1_000, 200, 12, 1);

    assertThat(viewModel.viewport().span()).isEqualTo(usual);
  }

  private static double coordinateAt(Plot plot, Viewport viewport, double x) {
    return viewport.from() + (x - plot.left()) / plot.span() * viewport.span();
  }
}
