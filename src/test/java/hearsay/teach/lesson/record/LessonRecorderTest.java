package hearsay.teach.lesson.record;

import static hearsay.base.text.Wording.LESSON_RECORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.verify.simulation.Counterexample;
import hearsay.verify.simulation.Schedule;
import hearsay.verify.simulation.ScheduledAction;
import hearsay.verify.simulation.Simulation;
import hearsay.verify.simulation.SimulationSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LessonRecorderTest {
  @TempDir private Path directory;

  private static Lesson lesson(RecordedStory story) throws IOException {
    return lesson(story.recording());
  }

  private static Lesson lesson(Recording session) throws IOException {
    var text = LessonRecorder.text(session, "mine");
    var read = LessonFile.read(text, "mine.yaml", 0);
    assertThat(read.problems()).as(text).isEmpty();
    return read.lesson().orElseThrow();
  }

  private static List<List<String>> solutions(Lesson lesson) {
    return lesson.pages().stream()
        .map(page ->
            switch (page.task()) {
              case Task.Turn turn -> turn.solution();
              case Task.Question question -> question.reveal().commands();
              case Task.Read _ -> page.entryCommands();
            })
        .map(commands -> commands.stream().map(Command::toString).toList())
        .toList();
  }

  @Test
  void solutionIsWhatWasDone() throws IOException {
    try (var story = new RecordedStory()) {
      story
          .tell("Click.", "add 1 at n1", "add 1 at n1", "add 3 at n1", "subtract 1 at n2")
          .tell("All at once.", "together n1 +1, n3 -2")
          .tell("Cut.", "cut n1-n2, n1->n3")
          .tell("Apart.", "heal everything", "split n1 n2 | n3 n4")
          .tell("Lossy.", "heal everything", "lose 30 % everywhere")
          .tell("Down and up.", "crash n2", "restart n2", "join 2", "leave n5", "topology ring")
          .tell("Alone.", "heal everything", "isolate n3");

      assertThat(solutions(lesson(story)))
          .containsExactly(
              List.of("add 5 at n1", "subtract 1 at n2"),
              List.of("together n1 +1, n3 -2"),
              List.of("cut n1-n2, n1->n3"),
              List.of("heal everything", "split n1 n2 | n3 n4"),
              List.of("heal everything", "lose 30 % everywhere"),
              List.of("crash n2", "restart n2", "join 2", "leave n5", "topology ring"),
              List.of("heal everything", "isolate n3"));
    }
  }

  @Test
  void settingsFromTheStartAndStepsOfAnOlderRecordingReachTheLesson() throws Exception {
    var file = Path.of("src/test/resources/hearsay/released/d2558802/lww.hearsay");
    var journal = RecordingFile.read(file, _ -> {}).journal();

    assertThat(solutions(lesson(new Recording(journal, List.of(), Map.of(), 0))))
        .containsExactly(
            List.of("manual on", "n1+milk@1", "n1>n2", "n1-milk@3", "n2+eggs@4", "n1>n2", "n2>n1"));
  }

  @Test
  void bookmarkWithAQuestionMarkAsksTheCluster() throws IOException {
    try (var story = new RecordedStory()) {
      story.tell("Cut it.", "split n1 n2 | n3 n4").tell("What will n4 say?", "add 2 at n1");

      var pages = lesson(story).pages();

      assertThat(pages)
          .extracting(page -> page.text().in("en"))
          .containsExactly("Cut it.", "What will n4 say?");
      assertThat(pages.getLast().task())
          .isInstanceOfSatisfying(
              Task.Question.class,
              question -> assertThat(question.answer().text()).isEqualTo("value(n4)"));
    }
  }

  @Test
  void whoeverGoesOnAfterAPauseBeginsAPage() throws IOException {
    try (var story = new RecordedStory()) {
      story.tell("One.", "add 1 at n1").tell("Two.", "add 1 at n1", "add 1 at n2");

      assertThat(solutions(lesson(story.recording(0))))
          .containsExactly(List.of("add 2 at n1", "add 1 at n2"));
      assertThat(solutions(lesson(story.recording(10_000))))
          .containsExactly(List.of("add 1 at n1"), List.of("add 1 at n1", "add 1 at n2"));
    }
  }

  @Test
  void sessionInWhichNobodyDidAnythingIsNoLesson() throws IOException {
    try (var story = new RecordedStory()) {
      assertThatThrownBy(() -> LessonRecorder.text(story.recording(), "mine"))
          .hasMessageContaining(LESSON_RECORD.text("record.empty"));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 7, 12})
  @Tag("long")
  void whateverWasDoneCanBePlayedAgain(long seed) throws IOException {
    var random = new Random(seed);
    var rule = seed % 4 == 0 ? Rule.VERSIONED : Rule.PN;
    var topology = random.nextBoolean() ? Topology.MESH : Topology.RING;
    var file = directory.resolve("story-" + seed + ".yaml");
    try (var story = new RecordedStory(rule, 4, topology, random.nextBoolean(), seed)) {
      for (int page = 1; page <= 5; page++) {
        story.tell(
            random.nextInt(4) == 0 ? "What now?" : "Page " + page,
            acts(random).toArray(String[]::new));
      }

      assertThat(LessonRecorder.record(story.recording(), file))
          .as("seed %d: %s", seed, Files.readString(file))
          .isEmpty();
    }
  }

  private static List<String> acts(Random random) {
    var acts = new ArrayList<String>();
    for (int act = 0; act <= random.nextInt(3); act++) {
      acts.add(
          switch (random.nextInt(10)) {
            case 0 -> "cut n1-n2, n3->n4";
            case 1 -> "split n1 n2 | n3 n4";
            case 2 -> "heal everything";
            case 3 -> "crash n2";
            case 4 -> "restart n2";
            case 5 -> "join";
            case 6 -> "together n1 +1, n3 +2";
            case 7 -> "subtract 1 at n3";
            default -> "add %d at n%d".formatted(1 + random.nextInt(3), 1 + 2 * random.nextInt(2));
          });
    }
    return acts;
  }

  private static Recording simulated(SimulationSettings settings) {
    var click = new Schedule.Planned(1_000_000_000L, new ScheduledAction.Operate("n2", 1, 0));
    var entries = Simulation.demonstrate(new Schedule(settings, List.of(click)));
    return new Recording(Journal.recorded(ClusterSnapshot.EMPTY, entries), List.of(), Map.of(), 0);
  }

  @Test
  void aSimulationBecomesALessonWithTheNodesThatItBeganWith(@TempDir Path folder)
      throws IOException {
    var file = folder.resolve("mine.yaml");

    var problems =
        LessonRecorder.record(simulated(SimulationSettings.of(3, Rule.PN, false, 1)), file);

    assertThat(problems).isEmpty();
    assertThat(file).content().contains("nodes: 3").doesNotContain("join");
  }

  @Test
  void nodesThatBreakALawMakeNoLessonThatClaimsTheyKeptIt() {
    var session =
        simulated(Counterexample.find(InjectedBug.SUMS).orElseThrow().schedule().settings());

    assertThatThrownBy(() -> LessonRecorder.text(session, "mine"))
        .hasMessageContaining(LESSON_RECORD.text("record.broken"));
  }
}
