package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Lessons.View;
import java.util.Optional;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class ClockLessonOnScreenTest {
  private static final String LESSON =
      SmallLesson.of(
          "rule: pn, nodes: 3, topology: mesh, hop: 0 ms",
          """
          - say: Which vector?
            labels: boxes
            do: [manual on, n1+1 n1>n2]
            ask: {form: vector, answer: vector(n2), reveal: {say: This one., labels: vector}}
          """);

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void labelsAppearOnlyAfterTheVectorIsAnswered() {
    var lessons = lab.viewModel().lessons();
    var labels = lab.viewModel().panes().diagramLabelsProperty();
    lab.run(() -> labels.set(EventLabels.STATE));
    lab.run(() ->
        lessons
            .opener()
            .start(
                LessonFile.read(LESSON + "\nshow: space-time\n", "small.yaml", 1)
                    .lesson()
                    .orElseThrow()));
    lab.until(() ->
        lessons.viewProperty().get() instanceof View.Playing(_, var at)
            && at.phase() == Phase.ASKING);
    assertThat(lab.onFx(labels::get)).isEqualTo(EventLabels.BOXES);
    lab.until(() -> lab.isShown("#diagram"));
    assertThat(lab.node("#diagramLabels").isDisabled()).isTrue();

    lab.run(() -> ((TextField) lab.node(".answer-vector")).setText("2,1"));
    assertThat(lab.isShown(".answer-error")).isTrue();
    lab.run(() -> ((TextField) lab.node(".answer-vector")).setText("<2 1 0>"));
    assertThat(lab.isShown(".answer-error")).isFalse();
    lab.run(lessons::commit);
    lab.until(() ->
        lessons.viewProperty().get() instanceof View.Playing(_, var at)
            && Optional.ofNullable(at.visits().getLast().outcome())
                .filter(it -> it.isRight())
                .isPresent());
    assertThat(lab.onFx(labels::get)).isEqualTo(EventLabels.VECTOR);

    lab.run(lessons::close);
    assertThat(lab.onFx(labels::get)).isEqualTo(EventLabels.STATE);
  }
}
