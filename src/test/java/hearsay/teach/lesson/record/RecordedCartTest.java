package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedCartTest {
  private static RecordedStory wrongClock() throws IOException {
    return new RecordedStory(Rule.LWW, 3, Topology.MESH, false, 1)
        .tell("Set the clock.", "clock n1 5 min fast")
        .tell("Add milk.", "add milk at n1")
        .tell("What will n2 show?", "add eggs at n2");
  }

  @Test
  @Tag("long")
  void recordingBecomesALessonThatPassesItsCheck(@TempDir Path folder) throws IOException {
    var file = folder.resolve("clock.yaml");
    try (var story = wrongClock()) {
      assertThat(LessonRecorder.record(story.recording(), file)).isEmpty();
    }

    var lesson = LessonFile.read(file, 0).lesson().orElseThrow();
    assertThat(lesson.pages().getFirst().entryCommands())
        .containsExactly(new Step.SetClock("n1", 300_000));
    assertThat(((Task.Turn) lesson.pages().get(1).task()).goal().text())
        .isEqualTo("clicks(n1) >= 1 and has(n1, milk)");
    assertThat(LessonRun.play(lesson, 1).questions().getFirst().key().right().text())
        .isEqualTo("milk");
  }

  @Test
  void rerunSetsTheClocksToo() throws Exception {
    try (var story = wrongClock()) {
      assertThat(Rerun.of(story.recording().journal()).play().differences()).isEmpty();
    }
  }

  @Test
  void rerunKeepsTheOrderOfTimestampsAcrossALongPause() throws Exception {
    try (var cluster = Cluster.start(new ClusterSettings(2, Rule.LWW, Topology.MESH, 0, 1))) {
      for (var command : List.of("isolate n1", "clock n1 1 min fast", "add milk at n1")) {
        StepRunner.perform(cluster, LessonCommands.parse(command));
      }
      long later = cluster.nextClockMillis() + 120_000;
      StepRunner.perform(cluster, new Step.Operate("n2", new Operation.Add(Item.EGGS), later));
      StepRunner.perform(cluster, LessonCommands.parse("heal everything"));
      var eggsWon = Expression.parse("cart(every) = items(eggs) and settled");
      await().until(() -> eggsWon.holds(new Snapshots(cluster.journal().latest(), Map.of())));

      assertThat(Rerun.of(cluster.journal()).play().differences()).isEmpty();
    }
  }

  @Test
  void queriesDescribeTheLostWrite() throws IOException {
    try (var story = wrongClock()) {
      var end = new Snapshots(story.recording().journal().latest(), Map.of());

      assertThat(
              List.of(
                  "cart(every) = items(milk)",
                  "expected = items(eggs, milk)",
                  "cart(n1) != empty",
                  "has(n3, milk) and not has(n3, eggs)",
                  "seen(n3, n2) = 1 and seen(n2, n3) = 0",
                  "clock(n1) = 300 and clock(n2) = 0",
                  "siblings(n1) = 1 and truths = 1",
                  "agreed and not converged"))
          .allMatch(text -> Expression.parse(text).holds(end));
      assertThat(
              List.of(
                  "has(every, eggs)",
                  "not has(n1, milk)",
                  "cart(n1) = expected",
                  "expected = empty",
                  "siblings(n1) = 2",
                  "seen(n1, n2) = 2",
                  "clock(n1) = 0",
                  "converged"))
          .noneMatch(text -> Expression.parse(text).explainUnmet(end).isEmpty());
    }
  }
}
