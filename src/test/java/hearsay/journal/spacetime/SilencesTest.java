package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.base.text.Detail;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.layout.Labelling;
import hearsay.ui.spacetime.layout.LaneOptions;
import hearsay.ui.spacetime.layout.LayoutRequest;
import hearsay.ui.spacetime.layout.Viewport;
import hearsay.ui.spacetime.layout.WallTimeMapping;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SilencesTest {
  private static final long MILLI = 1_000_000;

  /// Operations some milliseconds apart, and now and then a minute or more.
  private static DiagramIndex index(long seed) {
    var random = new Random(seed);
    var index = new DiagramIndex(ClusterSnapshot.EMPTY, _ -> ClusterSnapshot.EMPTY);
    var millis = 0L;
    for (var position = 0; position < 400; position++) {
      millis += random.nextInt(20) == 0 ? 60_000 + random.nextInt(600_000) : 5 + random.nextInt(90);
      var event = new JournalEvent.OperationsRefused("n1", 1, 0, Detail.literal("for the test"));
      index.add(new JournalEntry(position, millis * MILLI, 1_000 + millis, event));
    }
    return index;
  }

  private static WallTimeMapping real(DiagramIndex index) {
    var last = index.end() - 1;
    return WallTimeMapping.of(
        index,
        new LayoutRequest(
            800,
            200,
            12,
            new Viewport(Axis.BUSY_TIME, 0, 1e9, false),
            FrameFilter.UPDATES,
            LaneOptions.DEFAULT,
            index.end(),
            index.nanos(last),
            index.wallMillis(last),
            0,
            true,
            Selection.NONE,
            SelectionState.Highlight.NONE,
            Measure.NONE,
            List.of(),
            Labelling.NONE));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyMomentHasItsPlaceOnTheAxisAndEveryPlaceItsMoment(long seed) {
    var index = index(seed);
    var real = real(index);
    var random = new Random(seed);
    var silences = index.idlePeriods(FrameFilter.UPDATES);
    assertThat(silences.all()).isNotEmpty();

    var before = Double.NEGATIVE_INFINITY;
    for (var nanos = 0.0; nanos <= index.nanos(index.end() - 1); nanos += 7e8) {
      assertThat(silences.at(nanos)).as("seed %d, at %.0f", seed, nanos).isGreaterThan(before);
      before = silences.at(nanos);
    }
    var first = index.wallMillis(0);
    var length = index.wallMillis(index.end() - 1) - first;
    for (var i = 0; i < 200; i++) {
      var millis = first + random.nextDouble() * length;
      assertThat(real.millis(real.coordinate(millis)))
          .as("seed %d", seed)
          .isCloseTo(millis, within(0.01));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5})
  void silencesAreShortAndAllElseIsTrueToScale(long seed) {
    var index = index(seed);

    for (var position = 1; position < index.end(); position++) {
      var nanos = index.nanos(position) - index.nanos(position - 1);
      var room =
          index.coordinate(Axis.BUSY_TIME, FrameFilter.UPDATES, position)
              - index.coordinate(Axis.BUSY_TIME, FrameFilter.UPDATES, position - 1);

      if (nanos < 1_000 * MILLI) {
        assertThat(room).isCloseTo(nanos, within(1.0));
      } else {
        assertThat(room).isLessThan(index.defaultSpanNanos() / 4);
      }
    }
  }
}
