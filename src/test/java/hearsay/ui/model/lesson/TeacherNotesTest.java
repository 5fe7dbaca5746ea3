package hearsay.ui.model.lesson;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.Scene;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.ui.model.lesson.TeacherNotes.Time;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class TeacherNotesTest {
  private final TeacherNotes notes = new TeacherNotes(null);

  @Test
  void eachSceneIsTimedWithinTheLectureEvenWhileTheNotesAreClosed() throws StoryException {
    var lecture = scenes("scene: One\nnote: 4 minutes.\nn1+1\nscene: Two\nn2+1");
    at(0, List.of(), 0);
    at(100, lecture, 0);
    notes.toggle();

    assertThat(at(130, lecture, 0)).isEqualTo(new Time(30, OptionalInt.of(4), 30));
    at(140, lecture, 1);
    assertThat(at(145, lecture, 1)).isEqualTo(new Time(5, OptionalInt.empty(), 45));
    notes.resetTime();
    assertThat(at(150, lecture, 1)).isEqualTo(new Time(0, OptionalInt.empty(), 0));
  }

  private Time at(int seconds, List<Scene> scenes, int index) {
    notes.onFrame(SECONDS.toNanos(seconds), new Lessons.View.Closed(), scenes, index);
    return notes.timeProperty().get();
  }

  private static List<Scene> scenes(String text) throws StoryException {
    return Lecture.parse(text).scenes().stream()
        .map(it -> new Scene(Scene.Kind.STORY, ClusterSettings.of(2), it.steps(), it.cues(), it))
        .toList();
  }
}
