package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.steps.Steps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The steps of a fault hunt name the fault, so they stay hidden until it is answered.
class HuntSecretTest {
  private static final String SECRET = Texts.of(Steps.class).get("back.secret");

  @ParameterizedTest
  @ValueSource(strings = {"dead-link", "deaf-node", "mute-node", "which-rule"})
  @Tag("long")
  void theListIsEmptyAlsoWhileTheLessonIsHidden(String id) throws IOException {
    try (var user = new LessonDriver(id)) {
      user.skipTo(0);
      user.model.operations().operate("n1", 1);
      user.lab.pulse();
      assertThat(listed(user)).isEmpty();

      user.lessons.toggle();
      user.lab.pulse();
      assertThat(user.lessons.isOpen() && !user.lessons.isPlaying()).isTrue();
      assertThat(listed(user)).isEmpty();

      user.model.steps().back();
      user.lab.pulse();
      assertThat(user.lab.caption().text()).isEqualTo(SECRET);
      assertThat(user.model.timeline().isLive()).isTrue();
      assertThat(listed(user)).isEmpty();
    }
  }

  @Test
  void theFaultIsListedOnlyAfterTheAnswer() throws IOException {
    try (var user = new LessonDriver("dead-link")) {
      user.until(() -> {
        assertThat(listed(user)).isEmpty();
        return user.progress().phase() == Phase.ASKING;
      });

      user.lessons.reveal();
      user.until(() -> !listed(user).isEmpty());

      assertThat(listed(user)).first().isInstanceOf(Step.Lose.class);
    }
  }

  @Test
  void theStoryCannotBeCopiedOrSavedBeforeTheAnswer() throws IOException {
    try (var user = new LessonDriver("dead-link")) {
      user.until(Phase.ASKING);
      var clipboard = new ArrayList<String>();

      user.model.storyPlayer().copy(clipboard::add);

      assertThat(clipboard).isEmpty();
      assertThat(user.lab.caption().text()).isEqualTo(SECRET);
      var asked = new ArrayList<String>();
      var dialogs = Prompts.choosingStory(Path.of("unused.story"), asked);
      user.model.lessons().toggle();
      user.model.editor().open();
      user.model.storyFiles().saveAs(dialogs);
      user.model.storyFiles().save(dialogs);
      user.lab.pulse();
      assertThat(asked).containsExactly("recording");
      assertThat(user.model.editor().text().textProperty().get()).isEmpty();
    }
  }

  private static List<Command> listed(LessonDriver user) {
    return user.model.steps().listProperty().get().steps();
  }
}
