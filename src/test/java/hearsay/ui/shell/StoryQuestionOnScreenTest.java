package hearsay.ui.shell;

import static javafx.scene.input.KeyCode.PAGE_DOWN;
import static javafx.scene.input.KeyCode.PAGE_UP;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ComparisonVariant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class StoryQuestionOnScreenTest {
  private static final String PARTITION =
      "rule pn; nodes 5; manual off; split n1 n4 n5 | n2 n3; n1+1; n2+2";
  private static final String TOTAL = Wording.LAB.text("verdict.total", 3);

  @RegisterExtension private final LectureHall hall = new LectureHall();

  static Stream<Arguments> answers() {
    return Stream.of(
        Arguments.of(PARTITION, 3, TOTAL),
        Arguments.of("rule pn; nodes 2; n1+1", 1, Wording.CARD_STATE.text("behind.count", 1)),
        Arguments.of(
            "rule pn; nodes 2; n1+1; read at n2", 2, Wording.CARD_REQUESTS.text("read.stale", 0)),
        Arguments.of(
            "rule pn; nodes 5; consistency majority; manual off; split n1 n4 n5 | n2 n3",
            1,
            Wording.GRAPH.text("side.quorum.all")),
        Arguments.of(
            "rule siblings; nodes 2; manual off; n1+milk; split n1 | n2; n1-milk; n2+eggs",
            4,
            Wording.CART.text("expected", "eggs")));
  }

  @ParameterizedTest
  @MethodSource("answers")
  void theAnswerIsHiddenFromTheStepBeforeTheQuestionUntilTheNextPress(
      String story, int steps, String answer) {
    hall.run(() -> {
      open(story);
      checkConcealment(steps, answer);
    });
  }

  @Test
  void theOtherSideOfAComparisonAndThePanesHideItToo() {
    hall.run(() -> {
      open(PARTITION);
      hall.model().choice().askFor(ComparisonVariant.of(Rule.VERSIONED));
      hall.model().appearance().levelProperty().set(DetailLevel.EXPLORE);
      hall.settle();
      double height = hall.bounds("#stage").getHeight();
      checkConcealment(3, TOTAL);
      assertThat(
              hall.model()
                  .comparison()
                  .shownProperty()
                  .get()
                  .presentation()
                  .hides(Concealed.STATUS))
          .isTrue();
      assertThat(hall.bounds("#stage").getHeight()).isEqualTo(height);
    });
  }

  /// The step after the question changes no value.
  private void open(String story) {
    hall.open(story + "\nask: Well?\nn1=a");
  }

  private void checkConcealment(int steps, String answer) {
    Runnable isHidden =
        () ->
            assertThat(hall.allText())
                .doesNotContain(answer, Wording.QUESTION.text("status.hidden"));
    for (int step = 1; step < steps; step++) {
      hall.press(PAGE_DOWN);
    }
    hall.press(PAGE_DOWN, isHidden);
    hall.press(PAGE_DOWN, isHidden);
    assertThat(hall.words()).isEqualTo("Well?");

    hall.press(PAGE_DOWN);
    assertThat(hall.allText()).contains(answer);

    hall.press(PAGE_UP, isHidden);
    hall.press(PAGE_UP, isHidden);
    hall.press(PAGE_UP);
    hall.press(PAGE_DOWN, isHidden);
  }
}
