package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.story.Stories;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedManualRunTest {
  private static List<String> summary(Journal journal) {
    var end = journal.latest();
    return Stream.concat(
            end.running().stream()
                .map(node ->
                    node.state() instanceof CartState cart
                        ? new Value.Cart(cart.items()).text()
                        : node.shownValue().toString()),
            end.waiting().stream().map(it -> it.name() + it.link()).sorted())
        .toList();
  }

  private static void assertLessonRepeats(Recording session) throws IOException {
    var text = LessonRecorder.text(session, "recorded");
    var lesson = LessonFile.read(text, "recorded.yaml", 1).lesson().orElseThrow();

    assertThat(summary(LessonRun.record(lesson, 1, _ -> {})))
        .as(text)
        .isEqualTo(summary(session.journal()));
  }

  @ParameterizedTest
  @CsvSource({
    "PN, n1+1>m1 m1>n2 n2-1>m2 m2>n3",
    "PN, n1+1>m1 n1:restart n1+10 m1>n3 m1>n3 n1>n3",
    "OPERATIONS_ARRIVAL, n1+1>m1 m1>n3 m1>n3",
    "OPERATIONS_FIFO, n1+1>m1 m1>n2 n2-1>m2 m2>n3",
    "OPERATIONS_CAUSAL, n1+1>m1 m1>n2 n2-1>m2 m2>n3",
    "LWW, n1+milk@9 n1>n2 n2+eggs@4 n2>n3"
  })
  void storyBecomesALessonWithTheSameResult(Rule rule, String story) throws Exception {
    assertLessonRepeats(Stories.record(rule, story));
  }

  @ParameterizedTest
  @CsvSource({"OPERATIONS_ARRIVAL", "OPERATIONS_CAUSAL"})
  @Tag("long")
  void eachClickStaysAnOperationOfItsOwn(Rule rule, @TempDir Path folder) throws IOException {
    try (var run = new RecordedStory(rule, 3, Topology.MESH, false, 1)) {
      run.tell("Clicks", "isolate n3", "add 1 at n1", "add 1 at n1")
          .tell("Heal", "heal everything");

      assertThat(LessonRecorder.text(run.recording(), "recorded"))
          .contains("- add 1 at n1")
          .doesNotContain("add 2 at n1");
      assertThat(LessonRecorder.record(run.recording(), folder.resolve("recorded.yaml"))).isEmpty();
    }
  }

  @Test
  void everyKindOfStepAndAContinuationBecomeALesson() throws Exception {
    var folder = Path.of("src/test/resources/hearsay/released/format-11");
    var everyStep = RecordingFile.read(folder.resolve("steps.hearsay"), _ -> {});

    var read = LessonFile.read(LessonRecorder.text(everyStep, "all"), "all.yaml", 1);

    assertThat(read.problems()).isEmpty();
    assertLessonRepeats(RecordingFile.read(folder.resolve("continued.hearsay"), _ -> {}));
  }

  @Test
  void clicksAndQuorumMessagesBecomeALesson() throws Exception {
    try (var run = new RecordedStory(Rule.PN, 3, Topology.MESH, false, 1)) {
      run.tell("Clicks", "manual on", "add 2 at n1", "drop m1 to n2", "duplicate m1 to n3")
          .tell("Quorums", "consistency majority", "add 1 at n2", "read at n3");

      assertLessonRepeats(run.recording());
      assertThat(summary(Rerun.of(run.recording().journal()).play().journal()))
          .isEqualTo(summary(run.recording().journal()));
    }
  }
}
