package hearsay.ui.model.editor;

import static hearsay.ui.model.editor.ClickedDemo.isClick;
import static hearsay.ui.model.editor.ClickedDemo.stage;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.run.RecordedScene;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Makes demos by clicking at random, and saves, reopens and presents each. Every click must be a
/// press that finds the stage as the teacher saw it, in the window and on the web page.
///
/// `-Dsequences=500` makes more demos. The seeds are fixed, because a story does not repeat the
/// phases of the nodes' timers: about one demo in a hundred differs in a message that they send.
@Tag("long")
class ClickedDemosTest {
  private static final int ACTIONS = 14;

  @TempDir Path folder;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("sequences", 60));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Sweep.Sample(every = 4)
  void demoReplaysAsItWasClicked(long seed) throws Exception {
    var file = folder.resolve("demo.story");
    ClickedDemo demo;
    try (var teacher = new Author(new MemoryHost(seed))) {
      demo = new ClickedDemo(teacher, seed);
      for (int count = 0; count < ACTIONS; count++) {
        demo.act();
      }
      teacher.save(file);
    }
    var text = Files.readString(file);
    try {
      demo.typed.forEach(it -> assertThat(text).contains(it));
      var lecture = StoryFile.read(file);
      assertThat(lecture.scenes()).hasSize(1);
      var shown = present(file, lecture.scenes().getFirst(), demo.stages, seed);
      assertThat(onPage(lecture, seed)).as("the page").isEqualTo(shown);
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "seed %d: %s%n%s%s".formatted(seed, demo.log, text, failure), failure);
    }
  }

  /// Presents a scene at a lecture's pace, and returns the stage at each press.
  private static List<List<String>> present(
      Path file, Lecture.Part scene, List<Optional<List<String>>> clicked, long seed)
      throws Exception {
    var shown = new ArrayList<List<String>>();
    var expected = clicked.iterator();
    try (var user = new Author(new MemoryHost(seed + 1))) {
      user.act(() -> user.model.pace().change(Pace.LECTURE_HOP_NANOS));
      user.act(user.model.storyFiles().load(file));
      int taken = 0;
      for (var press : scene.presses()) {
        if (!shown.isEmpty()) {
          user.model.steps().next();
          user.lab.until(() -> !user.model.isBusy());
        }
        ClickedDemo.idle(user, 30);
        var run = user.model.timeline().liveRun();
        for (int index = taken; index < press.taken(); index++) {
          if (isClick(scene.steps().get(index).command())) {
            var wanted = expected.next().orElse(null);
            var found = stage(run.journal().snapshotAt(run.steps().get(index).begin()));
            if (wanted != null && !isRepeat(scene.steps(), index)) {
              assertThat(found).as("the stage before step %d", index + 1).isEqualTo(wanted);
            }
            assertOwnPress(scene.steps().subList(taken, index + 1), found, shown.getLast());
          }
        }
        taken = press.taken();
        shown.add(stage(user.lab.now()));
      }
    }
    assertThat(expected).as("clicks that the story lacks").isExhausted();
    return shown;
  }

  /// The class has seen the stage before a click, unless `play` or a concurrent update precedes it.
  private static void assertOwnPress(
      List<Story.Entry> press, List<String> found, List<String> seen) {
    var clicks = press.stream().map(Story.Entry::command).filter(ClickedDemo::isClick).toList();
    if (clicks.size() > 1) {
      assertThat(clicks).allMatch(it -> !it.updates().isEmpty());
    } else if (press.size() == 1) {
      assertThat(seen).as("the press before %s", clicks).isEqualTo(found);
    }
  }

  /// A quick second click on a node waits in the story for the gossip of the first.
  private static boolean isRepeat(List<Story.Entry> steps, int index) {
    return index > 0
        && !steps.get(index).holdsTime()
        && steps.get(index).command() instanceof Step.Operate update
        && steps.get(index - 1).command() instanceof Step.Operate last
        && update.node().equals(last.node());
  }

  private static List<List<String>> onPage(Lecture lecture, long seed) throws Exception {
    var base = ClusterSettings.of(1).withHost(new MemoryHost(seed + 2));
    var scene =
        RecordedScene.of(lecture, lecture.scenes(), it -> base.withRule(it.ruleAfter(Rule.PN)))
            .getFirst();
    return scene.positions().stream().map(it -> stage(scene.journal().snapshotAt(it))).toList();
  }
}
