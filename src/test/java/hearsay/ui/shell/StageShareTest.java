package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.setup.ComparisonVariant;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javafx.geometry.Bounds;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// On a projector, the stage has at least 70% of the height and keeps its bounds, in every mode, in
/// all three views and on three screens.
@Tag("long")
class StageShareTest {
  private static final double LEAST_SHARE = 0.7;
  private static final int[][] SCREENS = {{1024, 768}, {1366, 768}, {1920, 1080}};

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @BeforeEach
  void project() {
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
  }

  @ParameterizedTest
  @EnumSource(DetailLevel.class)
  @Sweep.Sample(every = 2)
  void noModeMovesTheStage(DetailLevel level) {
    var model = lab.viewModel();
    lab.run(() -> model.appearance().levelProperty().set(level));
    var live = measure();

    lab.increment();
    lab.run(model.pace()::togglePause);
    lab.until(() -> lab.isShown("#paused"));
    assertThat(measure()).as("paused").isEqualTo(live);

    lab.run(model.pace()::togglePause);
    lab.untilSnapshot(now -> !now.isPaused() && now.isAgreed());
    lab.run(model.delivery()::toggle);
    lab.untilSnapshot(now -> now.isManual());
    lab.run(() -> model.operations().operate("n2", 1));
    lab.untilSnapshot(now -> now.operations().acknowledged().size() == 2 && !model.isBusy());
    assertThat(measure()).as("manual").isEqualTo(live);

    lab.run(model.steps()::back);
    lab.until(() -> lab.isShown(".past-frame"));
    assertThat(measure()).as("history").isEqualTo(live);

    var text = "A message that is much longer than the bar is wide. ".repeat(4);
    lab.run(() -> model.notices().add(Notice.warning(text, text)));
    lab.until(() -> lab.text("#captionText").contains(text.strip()));
    assertThat(measure()).as("long message").isEqualTo(live);
  }

  @Test
  void aStoryAndARecordingKeepTheStage(@TempDir Path folder) throws Exception {
    var model = lab.viewModel();
    var live = measure();
    var story = Story.parse("n1+1>m1 m1>n2 n2-1>m2 m2>n3");
    lab.run(() -> model.storyPlayer().play(Lecture.of(story)));
    lab.until(() -> lab.now().nodes().size() == 3 && !model.isBusy());
    assertThat(measure()).as("story").isEqualTo(live);

    var saved = new CompletableFuture<Path>();
    lab.run(() -> model.recordings().save(folder.resolve("run.hearsay"), saved::complete));
    lab.until(saved::isDone);
    lab.run(() -> model.recordings().open(saved.join()));
    lab.until(() -> model.timeline().isRecording() && lab.isShown("#pastBanner"));
    measure();
  }

  @ParameterizedTest
  @ValueSource(strings = {"one-click", "vector-clocks"})
  @Sweep.Sample(every = 2)
  void aLessonLeavesTheStageItsShare(String id) {
    var lessons = lab.viewModel().lessons();
    var lesson = LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
    lab.run(() -> lessons.opener().start(lesson));
    lab.until(() -> lessons.isPlaying() && lab.isShown("#lessonPane"));

    measure();
  }

  @Test
  void aComparisonLeavesBothStagesTheirShare() {
    var model = lab.viewModel();
    lab.run(() -> model.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    lab.until(() -> lab.isShown("#twin") && !model.isBusy());
    var live = measure();

    lab.increment();
    lab.run(model.pace()::togglePause);
    lab.until(() -> lab.isShown("#paused"));

    assertThat(measure()).isEqualTo(live);
    assertThat(lab.onFx(() -> bounds("#twin #graph").getHeight()))
        .isEqualTo(lab.onFx(() -> bounds("#graph").getHeight()));
  }

  /// Checks the stage on every screen and in every view, and returns its bounds.
  private Map<String, Bounds> measure() {
    var stages = new LinkedHashMap<String, Bounds>();
    lab.run(() -> {
      for (var screen : SCREENS) {
        for (var view : StageView.values()) {
          lab.viewModel().appearance().stageProperty().set(view);
          layOut(screen[0], screen[1]);
          var name = "%s at %d×%d".formatted(view, screen[0], screen[1]);
          stages.put(name, bounds("#stage"));
          check(name, LEAST_SHARE * screen[1]);
        }
      }
      lab.viewModel().appearance().stageProperty().set(StageView.BOTH);
    });
    return stages;
  }

  private void check(String name, double leastHeight) {
    var stage = bounds("#stage");
    assertThat(stage.getHeight()).as(name).isGreaterThanOrEqualTo(leastHeight);
    for (var sign : List.of("#paused", "#pastBanner")) {
      if (lab.isShown(sign)) {
        assertThat(bounds(sign).getMinY()).as(name).isGreaterThanOrEqualTo(stage.getMaxY());
      }
    }
  }

  /// Sizes the root instead of the window, because the headless screen is too small.
  private void layOut(int width, int height) {
    var root = (Region) lab.stage().getScene().getRoot();
    root.resize(width, height);
    for (int pass = 0; pass < 2; pass++) { // the second pass follows the new font size
      root.applyCss();
      root.layout();
    }
  }

  private Bounds bounds(String id) {
    var node = lab.node(id);
    return node.localToScene(node.getLayoutBounds());
  }
}
