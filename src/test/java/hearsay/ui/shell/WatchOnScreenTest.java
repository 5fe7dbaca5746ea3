package hearsay.ui.shell;

import static hearsay.base.text.Wording.QUESTION;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.presentation.Prediction;
import hearsay.ui.model.settings.StageView;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A student watches a topic with the mouse or the keyboard, on a laptop's screen.
@Tag("long")
class WatchOnScreenTest {
  private static final CourseTopic TOPIC = Course.withId("lost-updates").orElseThrow();
  private static final int MAX_PRESSES = 40;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @BeforeEach
  void useLaptop() {
    lab.run(() -> {
      lab.stage().setWidth(1366);
      lab.stage().setHeight(768);
    });
  }

  private Study study() {
    return lab.viewModel().study();
  }

  private void watch(CourseTopic topic) {
    lab.run(() -> study().open(topic, CourseTopic.Part.WATCH));
    lab.until(() -> lab.isShown("#sceneNext") && !lab.viewModel().isBusy());
  }

  private int press() {
    return lab.viewModel().timeline().script().outline().pressIndex();
  }

  private void next() {
    var before = lab.onFx(() -> lab.viewModel().presentation().get().press());
    lab.run(() -> ((Button) lab.node("#sceneNext")).fire());
    lab.until(() ->
        !lab.viewModel().presentation().get().press().equals(before) && !lab.viewModel().isBusy());
  }

  private void goToQuestion() {
    watch(TOPIC);
    while (!lab.isShown("#choice-A")) {
      next();
    }
  }

  private OptionalInt pick() {
    return lab.viewModel().picks().shownProperty().get().map(Prediction::pick).orElseThrow();
  }

  private Bounds bounds(String id) {
    return lab.onFx(() -> lab.node(id).localToScene(lab.node(id).getLayoutBounds()));
  }

  @Test
  void aClickedChoiceIsExplainedAfterTheExperimentWithoutMovingTheStage() {
    goToQuestion();
    var stage = bounds("#stage");
    assertThat(stage.getHeight()).isGreaterThan(768 / 2.0);

    lab.click("#choice-B");
    lab.until(() -> pick().equals(OptionalInt.of(1)));
    next();
    assertThat(lab.onFx(() -> ((ToggleButton) lab.node("#choice-B")).isSelected())).isTrue();
    assertThat(lab.isShown("#explanations")).isFalse();
    next();

    var area = bounds("#choices");
    lab.run(() -> {
      var texts =
          lab.node("#explanations").lookupAll(".story-words").stream()
              .map(it -> (ShapedText) it.getParent())
              .toList();
      assertThat(texts)
          .hasSize(4)
          .allMatch(it -> area.contains(it.localToScene(it.box())))
          .allMatch(it -> it.face().getFont().getSize() >= 15)
          .anyMatch(it -> it.text().contains(QUESTION.text("pick.wrong") + " · B"))
          .anyMatch(it -> it.text().contains(QUESTION.text("pick.answer") + " · C"));
    });
    assertThat(bounds("#stage")).isEqualTo(stage);
  }

  @Test
  void theLettersOfAnOpenQuestionOnlyPickUnlessTheUserIsTyping() {
    goToQuestion();

    lab.robot().push(KeyCode.B);
    lab.until(() -> pick().equals(OptionalInt.of(1)));
    assertThat(lab.isShown("#blank")).isFalse();
    lab.robot().push(KeyCode.A);
    lab.until(() -> pick().equals(OptionalInt.of(0)));
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.K).push(KeyCode.C).push(KeyCode.ESCAPE);
    assertThat(lab.onFx(this::pick)).hasValue(0);

    next();
    lab.robot().push(KeyCode.A);
    assertThat(lab.onFx(() -> lab.viewModel().appearance().stageProperty().get()))
        .isEqualTo(StageView.GRAPH);
    next();
    lab.robot().push(KeyCode.A);
    lab.until(() -> lab.viewModel().appearance().stageProperty().get() == StageView.INSIDE);
  }

  @Test
  void aDoubleClickIsOnePress() {
    watch(TOPIC);

    lab.run(() -> {
      var button = lab.node("#sceneNext");
      var middle = button.localToScene(button.getLayoutBounds());
      for (int click = 0; click < 2; click++) {
        for (var type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
          button.fireEvent(LabOnScreen.mouse(type, middle.getCenterX(), middle.getCenterY()));
        }
      }
    });

    lab.until(() -> !lab.viewModel().isBusy());
    assertThat(lab.onFx(this::press)).isEqualTo(1);
  }

  @Test
  void theForwardButtonStaysInItsPlaceAndLeadsToTheLesson() {
    var topic = Course.TOPICS.getFirst();
    watch(topic);
    var places = new HashSet<Bounds>();
    for (int presses = 0; !lab.isShown("#sceneContinue"); presses++) {
      assertThat(presses).isLessThan(MAX_PRESSES);
      assertThat(lab.text("#sceneTopic")).contains(topic.title());
      places.add(bounds("#sceneNext"));
      lab.run(() -> lab.viewModel().picks().pick(0));
      next();
    }

    assertThat(places).containsExactly(bounds("#sceneContinue"));
    assertThat(lab.text("#sceneHint")).isEqualTo(lab.onFx(study()::describeNext));
    lab.click("#sceneContinue");
    lab.until(lab.viewModel().lessons()::isPlaying);
    assertThat(lab.isShown("#watchControls")).isFalse();
  }

  @Test
  void theTopicsNameLeadsBackToTheCourse() {
    watch(TOPIC);

    lab.click("#sceneTopic");

    lab.until(() -> lab.viewModel().lessons().viewProperty().get() instanceof Lessons.View.Choice);
    assertThat(lab.isShown("#sceneNext")).isTrue();
  }
}
