package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.GossipSettings;
import hearsay.story.BundledLecture;
import hearsay.story.StoryException;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.settings.StageView;
import hearsay.verify.rule.check.PythonRules;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class OpenLectureTest {
  private static final long HOP_NANOS = 20_000_000;

  @TempDir private Path directory;

  enum Use {
    COMPARISON,
    LESSON,
    PRACTICE,
    RULE_FILE,
    PAUSE,
    RECORDING,
    TREE_SETTINGS,
    DIAGRAM
  }

  @Test
  void everyFileIsListedUnderItsTitle() throws IOException, StoryException {
    assertThat(Stream.of(BundledLecture.values()).map(BundledLecture::fileName))
        .containsExactlyInAnyOrder(new File("assets/lectures").list());
    for (var lecture : BundledLecture.values()) {
      assertThat(lecture.read().title()).isEqualTo(lecture.title());
    }
  }

  @ParameterizedTest
  @EnumSource
  void lectureStartsAsInANewWindow(Use use) throws IOException, StoryException {
    var lecture = BundledLecture.REPLICAS.read();
    try (var lab = new PulsedLab(ClusterSettings.of(3).withHopNanos(HOP_NANOS))) {
      var model = lab.model();
      var expected = lecture.stories().get(1).setup(model.choice().setup());
      use(use, lab);

      model.run().present(BundledLecture.REPLICAS, 1);
      lab.until(
          () -> model.timeline().run().scene().steps().equals(lecture.scenes().get(1).steps()));

      assertThat(
              model.choice().setup().withHost(expected.host()).withDiscovery(expected.discovery()))
          .isEqualTo(expected);
      assertThat(model.comparison().engine()).isEmpty();
      assertThat(model.lessons().viewProperty().get()).isInstanceOf(Lessons.View.Closed.class);
      assertThat(model.modes().get()).isEqualTo(new WindowMode.Presenting());
      assertThat(model.appearance().stageProperty().get()).isEqualTo(StageView.GRAPH);
      lab.until(() -> {
        model.steps().next();
        return lab.value("n3") == 1;
      });
    }
  }

  private void use(Use use, PulsedLab lab) throws IOException {
    var model = lab.model();
    switch (use) {
      case COMPARISON -> {
        model.choice().askFor(model.comparison().variants().getFirst());
        lab.until(() -> model.comparison().engine().isPresent());
      }
      case LESSON -> {
        model.lessons().opener().resume("cant-have-it-all");
        lab.until(model.lessons()::isPlaying);
      }
      case PRACTICE -> {
        model.study().practice().open();
        lab.until(() -> model.study().practice().attemptProperty().get() != null);
      }
      case RULE_FILE -> {
        model
            .rules()
            .askToOpen(PythonRules.write(directory.resolve("own.py"), PythonRules.PN_COUNTER));
        lab.until(() -> lab.now().rule().isCustom());
      }
      case PAUSE -> {
        model.pace().togglePause();
        lab.until(() -> lab.now().isPaused());
      }
      case RECORDING -> model.recordings().show(model.recordings().current(), "earlier");
      case TREE_SETTINGS ->
          model.choice().gossip().changeTree(_ -> new GossipSettings(1, 10_000, 1));
      case DIAGRAM -> model.appearance().stageProperty().set(StageView.DIAGRAM);
    }
    lab.pulse();
  }
}
