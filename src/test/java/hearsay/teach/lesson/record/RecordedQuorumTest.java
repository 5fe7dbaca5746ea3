package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.file.LessonFile;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RecordedQuorumTest {
  @Test
  void levelsAndReadsReachTheLesson() throws IOException {
    try (var story = new RecordedStory()) {
      story.tell("Write.", "consistency majority", "add 2 at n1").tell("Result?", "read at n3");

      var text = LessonRecorder.text(story.recording(), "x");

      var pages = LessonFile.read(text, "x.yaml", 0).lesson().orElseThrow().pages();
      assertThat(pages.getFirst().entryCommands())
          .map(Command::toString)
          .containsExactly("consistency majority", "wait", "add 2 at n1");
      assertThat(pages.getLast().commands()).containsExactly(new Step.Read("n3"));
      assertThat(((Task.Question) pages.getLast().task()).answer().text()).isEqualTo("read(n3)");
    }
  }
}
