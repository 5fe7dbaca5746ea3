package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HighlightTest {
  @Test
  void acceptsOneNodeOrAList() {
    assertThat(read("n2").lesson().orElseThrow().pages().getFirst().highlightedEntries())
        .containsExactly("n2");
    assertThat(read("[n1, n3]").lesson().orElseThrow().pages().getFirst().highlightedEntries())
        .containsExactlyInAnyOrder("n1", "n3");
  }

  @Test
  void rejectsAnUnknownNode() {
    assertThat(read("[n1, n9]").problems())
        .anyMatch(problem -> problem.isFatal() && problem.message().contains("n9"));
  }

  private static LessonFile.Result read(String nodes) {
    var text = GoodLesson.TEXT.replace("unlock:", "highlight: " + nodes + "\n    unlock:");
    return LessonFile.read(text, "good.yaml", 1);
  }
}
