package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.PlayedLesson;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonRestartTest {
  @Test
  void restartByTheLessonShowsNoCaption(@TempDir Path directory) throws IOException {
    try (var played = new PlayedLesson(directory)) {
      played.open(
          SmallLesson.of(
              "rule: part0, nodes: 2, topology: mesh, hop: 0 ms",
              """
              - say: {en: Again.}
                do: [add 1 at n1, start over with pn]
              """),
          Phase.READY);

      assertThat(played.lab().now().rule()).isEqualTo(Rule.PN);
      assertThat(played.lab().caption().text()).isEmpty();
    }
  }
}
