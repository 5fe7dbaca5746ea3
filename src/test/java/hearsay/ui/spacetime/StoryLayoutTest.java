package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.RunEvents;
import hearsay.ui.draw.Palette;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLabel;
import hearsay.ui.spacetime.layout.Point;
import hearsay.ui.spacetime.layout.Polyline;
import hearsay.ui.spacetime.layout.StrokeStyles;
import hearsay.verify.rule.RandomStories;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The picture of a story must not suggest a cause that does not exist, or hide one that does.
class StoryLayoutTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        Figures.NINE_MESSAGES,
        "n1+1>m1 n2+1 m1>n3",
        "n1+1>m1 m1>n2 m1>n3",
        "n1>m1 m1>n2 m1>n2 m1>n2 n2:restart n2>n1",
        "n1>m1 n1+1 n1+1 n1+1 n2+1 n2+1 n3+1 n2+1 n1+1 n3+1 n2+1 n3+1 n3+1 n2+1 n3+1 n3+1 m1>n3"
      })
  void storiesThatMisleadWithStraightArrowsAreClear(String story) throws Exception {
    check(story);
  }

  @Test
  @Tag("long")
  void randomStoriesAreClear() throws Exception {
    for (int seed = 0; seed < 8; seed++) {
      check(RandomStories.of(seed).toString());
    }
  }

  @Test
  @Tag("long")
  void manyRandomStoriesAreClear() throws Exception {
    for (int seed = 8; seed < 120; seed++) {
      check(RandomStories.of(seed).toString());
    }
  }

  private static void check(String story) throws Exception {
    var session = Figures.record(Rule.PN, story);
    var frame = Figures.frame(session, EventLabels.VECTOR);
    var clocks = RunEvents.of(session.journal(), session.journal().end());
    assertThat(Figures.eventLabels(frame))
        .as("labels of %s", story)
        .isEqualTo(
            clocks.events().stream().map(it -> it.time().vectorText(clocks.nodes())).toList());
    checkArrows(frame, story);
    for (var one : frame.labels()) {
      assertThat(frame.labels().stream().filter(other -> overlap(one, other)))
          .as("overlapping labels in %s", story)
          .hasSize(1);
    }
  }

  private static void checkArrows(DiagramFrame frame, String story) {
    var strokes = new StrokeStyles(frame, Palette.of(false));
    var arrows = frame.arrows();
    for (int i = 0; i < arrows.size(); i++) {
      var shape = arrows.get(i);
      var arrow = shape.arrow();
      var thickness = strokes.thickness(shape);
      for (var event : frame.events()) {
        if (!event.event().sent().contains(arrow) && !event.event().received().contains(arrow)) {
          assertThat(shape.course().distanceTo(new Point(event.x(), event.y())))
              .as("distance of %s from a foreign event in %s", arrow.name(), story)
              .isGreaterThan(strokes.markRadius() + thickness);
        }
      }
      for (var other : arrows.subList(0, i)) {
        assertThat(sharedPixels(shape.course(), other.course(), thickness))
            .as("%s on top of %s in %s", arrow.name(), other.arrow().name(), story)
            .isLessThan(Math.min(2.5 * frame.plot().em(), shape.course().length() / 2));
      }
    }
  }

  private static double sharedPixels(Polyline one, Polyline other, double thickness) {
    return 2.0
        * IntStream.range(0, (int) one.length() / 2)
            .filter(at -> other.distanceTo(one.upTo(2.0 * at).end()) < thickness)
            .count();
  }

  private static boolean overlap(DiagramLabel one, DiagramLabel other) {
    return one.left() < other.left() + other.width()
        && other.left() < one.left() + one.width()
        && one.y() - 0.75 * one.size() < other.y()
        && other.y() - 0.75 * other.size() < one.y();
  }
}
