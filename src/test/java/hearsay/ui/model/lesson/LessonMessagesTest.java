package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LessonMessagesTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLessonAboutDigestsShowsThemAndThenRestoresTheSwitch(boolean usersChoice)
      throws IOException {
    try (var lab = new PulsedLab()) {
      var allMessages = lab.model().appearance().allMessagesProperty();
      allMessages.set(usersChoice);

      start(lab, "lossy");
      assertThat(lab.model().shownMessages().isAll()).isTrue();

      lab.model().lessons().close();
      lab.pulse();
      assertThat(allMessages.get()).isEqualTo(usersChoice);
      assertThat(lab.model().shownMessages().isAll()).isEqualTo(usersChoice);
    }
  }

  @Test
  void aFaultHuntShowsAllMessages() throws IOException {
    try (var lab = new PulsedLab()) {
      start(lab, "deaf-node");

      assertThat(lab.model().shownMessages().isAll()).isTrue();
    }
  }

  private static void start(PulsedLab lab, String id) {
    var lessons = lab.model().lessons();
    lessons.opener().start(LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow());
    lab.until(() -> lessons.viewProperty().get() instanceof Lessons.View.Playing);
    lab.pulse();
  }
}
