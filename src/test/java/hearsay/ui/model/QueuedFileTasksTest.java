package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueuedFileTasksTest {
  @Test
  void presetRequestsRunInOrder(@TempDir Path directory) throws IOException {
    try (var lab = new PulsedLab()) {
      var presets = lab.model().start().presets();
      var first = directory.resolve("first" + WindowPreset.EXTENSION);
      var second = directory.resolve("second" + WindowPreset.EXTENSION);
      var level = lab.model().appearance().levelProperty();
      presets.save(first);
      level.set(DetailLevel.EXPLORE);
      presets.save(second);
      level.set(DetailLevel.LECTURE);
      presets.open(second);

      lab.until(() -> level.get() == DetailLevel.EXPLORE);

      assertThat(presets.known()).containsExactly(first, second);
    }
  }

  @Test
  void theLastRequestedLessonIsPlayed() throws IOException {
    try (var lab = new PulsedLab()) {
      var lessons = lab.model().lessons();
      lessons.opener().open(Path.of("assets/lessons/dead-link.yaml"));
      lessons.opener().open(Path.of("assets/lessons/which-rule.yaml"));

      lab.until(() ->
          lessons.viewProperty().get() instanceof Lessons.View.Playing(var lesson, _)
              && lesson.id().equals("which-rule"));
      lab.pulse();

      assertThat(lab.now().nodes()).hasSize(4);
    }
  }
}
