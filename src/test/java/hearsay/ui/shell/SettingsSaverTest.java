package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SavedProblem;
import hearsay.ui.model.settings.SettingsFile;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import javafx.animation.AnimationTimer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What a killed process would leave is in the file while the window runs.
@Tag("long")
class SettingsSaverTest {
  @TempDir private Path directory;
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private SettingsFile file;
  private SettingsSaver saver;

  @BeforeEach
  void startSaving() {
    file = new SettingsFile(directory.resolve("settings.json"));
    var model = lab.viewModel();
    saver = lab.onFx(() -> new SettingsSaver(file, model.settings(), model, lab.stage()));
  }

  @AfterEach
  void stopSaving() {
    lab.run(saver::close);
  }

  private LabSettings.Activity stored() {
    return file.load().settings().activity();
  }

  @Test
  void answerIsWrittenEvenIfNoFrameFollows() {
    var text =
        SmallLesson.of(
            "rule: pn, nodes: 2",
            "- {say: Guess., ask: {form: number, answer: value(n1), reveal: {say: So.}}}\n");
    var lessons = lab.viewModel().lessons();
    lab.run(() -> lessons.start(LessonFile.read(text, "small.yaml", 0).lesson().orElseThrow()));
    lab.until(() -> lab.isShown("#lessonCommit"));

    lab.run(
        () -> {
          lessons.answer().draftProperty().set(new Value.Count(BigInteger.TEN));
          lessons.commit();
          await()
              .untilAsserted(
                  () ->
                      assertThat(stored().attempts())
                          .anyMatch(it -> List.of("10").equals(it.pages().getFirst().answer())));
        });
  }

  @Test
  void constantTypingDoesNotPutOffTheWrite() {
    var typing =
        new AnimationTimer() {
          @Override
          public void handle(long nanos) {
            var typed = List.of(String.valueOf(nanos));
            lab.viewModel()
                .activity()
                .addRecentProblem(new SavedProblem("merge", "easy", "1", typed, false, false));
          }
        };
    lab.run(typing::start);
    try {
      lab.until(() -> !stored().recentProblems().isEmpty());
    } finally {
      lab.run(typing::stop);
    }
    assertThat(stored().recentProblems()).extracting(SavedProblem::topic).containsExactly("merge");
  }
}
