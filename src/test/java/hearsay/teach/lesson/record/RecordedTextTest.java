package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonFile;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RecordedTextTest {
  @Test
  void aBookmarkReachesTheLessonLiterally() throws IOException {
    var note = "{n1} {n2, n3} {brace} #1: \"C:\\new\" 5%s $1";
    try (var story = new RecordedStory()) {
      var text = LessonRecorder.text(story.tell(note, "add 1 at n1").recording(), "x");
      var lesson = LessonFile.read(text, "x.yaml", 0).lesson().orElseThrow();
      assertThat(lesson.pages().getFirst().text().in("en")).isEqualTo(note);
    }
  }
}
