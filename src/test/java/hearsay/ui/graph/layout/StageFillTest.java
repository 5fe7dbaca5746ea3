package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The rules by which two to twelve cards fill the stage.
@Tag("long")
class StageFillTest {
  private static final TextSize LECTURE = TextSize.of(DetailLevel.LECTURE, false, 1);

  /// The fraction of the stage's width and height that the cards and their docks span.
  private static final double MIN_SPAN = 0.85;

  /// The fractions of the whole stage, and of half of it, that the cards cover.
  private static final double MIN_COVERAGE = 0.2;

  private static final double MIN_COVERAGE_OF_HALF = 0.1;

  /// The height that the stage gains in projector mode, in pixels.
  private static final double GAINED_HEIGHT = 22;

  @ParameterizedTest
  @EnumSource
  void cardsFillTheStage(CardForm form) {
    var softly = new SoftAssertions();
    for (var stage : Stages.ALL) {
      for (var count = 2; count <= 12; count++) {
        var plan = plan(stage, count, LECTURE, form);
        var boxes = plan.boxes().values();
        var right = boxes.stream().mapToDouble(Box::right).max().orElseThrow();
        var bottom =
            boxes.stream().mapToDouble(Box::bottom).max().orElseThrow()
                + plan.metrics().dockHeight();
        var across = (right - boxes.stream().mapToDouble(Box::x).min().orElseThrow());
        var down = (bottom - boxes.stream().mapToDouble(Box::y).min().orElseThrow());
        var spans = List.of(across / stage.width(), down / stage.height());

        softly
            .assertThat(spans.stream().filter(span -> span >= MIN_SPAN).count())
            .as("spans %s of %s", spans, describe(stage, plan))
            .isGreaterThanOrEqualTo(count == 2 ? 1 : 2);
        softly
            .assertThat(count * plan.metrics().area() / (stage.width() * stage.height()))
            .as("coverage of %s", describe(stage, plan))
            .isGreaterThanOrEqualTo(
                Stages.WHOLE.contains(stage) ? MIN_COVERAGE : MIN_COVERAGE_OF_HALF);
      }
    }
    softly.assertAll();
  }

  @ParameterizedTest
  @EnumSource
  void eachCardHasAFreeDockBelowIt(CardForm form) {
    for (var stage : Stages.ALL) {
      for (var count : List.of(2, 5, 8, 12, 16)) {
        var plan = plan(stage, count, LECTURE, form);
        for (var card : plan.boxes().values()) {
          var dock = new Box(card.x(), card.bottom(), card.width(), plan.metrics().dockHeight());

          assertThat(dock.bottom()).as(describe(stage, plan)).isLessThan(stage.height() + 1);
          assertThat(dock.grown(-1).overlapArea(plan.boxes().values()))
              .as(describe(stage, plan))
              .isZero();
        }
      }
    }
  }

  /// Among more than six cards, neighbours stand close, but most links cross the ring.
  @ParameterizedTest
  @EnumSource
  void linksAreLongEnoughToSeeAMessageTravel(CardForm form) {
    var softly = new SoftAssertions();
    for (var stage : Stages.ALL) {
      for (var count = 2; count <= 12; count++) {
        var plan = plan(stage, count, LECTURE, form);
        var boxes = List.copyOf(plan.boxes().values());
        var isWhole = Stages.WHOLE.contains(stage);

        softly
            .assertThat(count <= 6 ? Clearance.shortestLink(boxes) : medianLink(boxes))
            .as(describe(stage, plan))
            .isGreaterThanOrEqualTo(count <= 6 ? (isWhole ? 70 : 40) : (isWhole ? 150 : 100));
      }
    }
    softly.assertAll();
  }

  @ParameterizedTest
  @EnumSource
  void projectorModeMakesNoCardAndNoFontSmaller(CardForm form) {
    var softly = new SoftAssertions();
    for (var level : DetailLevel.values()) {
      for (var stage : Stages.ALL) {
        for (var count : List.of(2, 3, 4, 5, 6, 12)) {
          var bars = Stages.WHOLE.contains(stage) ? GAINED_HEIGHT : 0;
          var smaller = new Box(0, 0, stage.width(), stage.height() - bars);
          var usual = plan(smaller, count, TextSize.of(level, false, 1), form).metrics();
          var projected = plan(stage, count, TextSize.of(level, true, 1), form);

          var what = level + ": " + describe(stage, projected) + " after " + usual;
          softly
              .assertThat(projected.metrics().area())
              .as(what)
              .isGreaterThanOrEqualTo(usual.area());
          softly.assertThat(projected.metrics().em()).as(what).isGreaterThanOrEqualTo(usual.em());
        }
      }
    }
    softly.assertAll();
  }

  @Test
  void projectorModeEnlargesFiveCardsByATenth() {
    var stage = new Box(0, 0, 1366, 553);
    var usual = plan(stage, 5, LECTURE, CardForm.COUNTER);
    var projected = plan(stage, 5, TextSize.of(DetailLevel.LECTURE, true, 1), CardForm.COUNTER);

    assertThat(projected.metrics().em()).isGreaterThanOrEqualTo(1.1 * usual.metrics().em());
  }

  private static double medianLink(List<Box> boxes) {
    var lengths = new ArrayList<Double>();
    for (var i = 0; i < boxes.size(); i++) {
      for (var other : boxes.subList(0, i)) {
        lengths.add(Segment.between(other, boxes.get(i)).length());
      }
    }
    return lengths.stream().sorted().toList().get(lengths.size() / 2);
  }

  private static CardPlan plan(Box stage, int count, TextSize text, CardForm form) {
    var names = IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList();
    return CardLayout.plan(stage.width(), stage.height(), names, "mesh", Map.of(), text, form);
  }

  private static String describe(Box stage, CardPlan plan) {
    var metrics = plan.metrics();
    return "%d %s cards at %.1f px in %.0f × %.0f"
        .formatted(
            plan.boxes().size(), metrics.size(), metrics.em(), stage.width(), stage.height());
  }
}
