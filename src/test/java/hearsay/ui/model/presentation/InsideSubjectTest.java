package hearsay.ui.model.presentation;

import static hearsay.ui.model.presentation.InsideSubject.ALL;
import static hearsay.ui.model.presentation.InsideSubject.BYTES;
import static hearsay.ui.model.presentation.InsideSubject.NODES;
import static hearsay.ui.model.presentation.InsideSubject.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.story.Lecture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class InsideSubjectTest {
  @Test
  void eachSceneOfTheLectureHasThePanelThatItDiscusses() throws Exception {
    assertThat(subjects(Files.readString(Path.of("assets/lectures/inside.story"))))
        .containsExactly(ALL, BYTES, BYTES, NODES, SERVER, SERVER, NODES, NODES, BYTES, ALL);
  }

  @Test
  void aStoryWithoutWordsOrWithoutShowInsideKeepsAllPanels() throws Exception {
    assertThat(subjects("nodes 3\nshow inside\ncrash n1")).containsExactly(ALL);
    assertThat(subjects("nodes 3\nsay: Look.\ncrash n1")).containsExactly(ALL);
  }

  private static List<InsideSubject> subjects(String lecture) throws Exception {
    return Lecture.parse(lecture).scenes().stream()
        .map(it -> ShownPlace.of(it.presses(), it.steps(), 0).story().room().subject())
        .toList();
  }
}
