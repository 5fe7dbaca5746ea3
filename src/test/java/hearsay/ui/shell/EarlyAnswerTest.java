package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.settings.StageView;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.event.Event;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class EarlyAnswerTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void letterPressedBeforeTheChoicesAppearRunsNoCommand() {
    var lessons = lab.viewModel().lessons();
    var isPressed = new AtomicBoolean();
    lab.run(() -> {
      lessons
          .viewProperty()
          .subscribe(view -> {
            if (isSettingUpChoices(view) && !isPressed.getAndSet(true)) {
              Event.fireEvent(
                  lab.stage().getScene().getRoot(),
                  new KeyEvent(
                      KeyEvent.KEY_PRESSED, "", "a", KeyCode.A, false, false, false, false));
            }
          });
      lessons.opener().start(ReleasedLessons.of("stale-read"));
    });

    lab.until(() -> {
      if (lessons.viewProperty().get() instanceof Lessons.View.Playing(_, var progress)
          && progress.phase() != Phase.ENTERING) {
        lessons.skip();
        lessons.next();
      }
      return isPressed.get();
    });

    assertThat(lab.onFx(lab.viewModel().appearance().stageProperty()::get))
        .isEqualTo(StageView.GRAPH);
  }

  private static boolean isSettingUpChoices(Lessons.View view) {
    return view instanceof Lessons.View.Playing(var lesson, var progress)
        && progress.phase() == Phase.ENTERING
        && lesson.pages().get(progress.shownPage()).task() instanceof Question question
        && !question.options().isEmpty();
  }
}
