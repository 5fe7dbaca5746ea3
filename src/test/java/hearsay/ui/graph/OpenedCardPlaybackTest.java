package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.ui.OnFx;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.theme.LabTheme;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.util.WaitForAsyncUtils;

/// A restart in a recorded story, played as *Next* and exported animations play it. The test gives
/// the frames their times.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class OpenedCardPlaybackTest {
  private static final String STORY =
      "rule versioned; nodes 2; log on; n1+1; n1+1; crash n1; restart n1; n2+1";
  private static final int RESTART = 3;
  private static final long FRAME_NANOS = 100_000_000;

  private final LabViewModel model = new LabViewModel(ClusterSettings.of(1), LabSettings.DEFAULT);
  private final List<GraphView> graph = new ArrayList<>();
  private long nowNanos;

  @BeforeEach
  void open() throws Exception {
    var session = Stories.record(Rule.VERSIONED, STORY);
    onFx(() -> {
      model.recordings().show(session, "");
      model.appearance().stageProperty().set(StageView.INSIDE);
      graph.add(new GraphView(model));
      LabTheme.apply(new Scene(graph.getFirst(), 1366, 600), model.appearance());
      return values(1);
    });
  }

  @AfterEach
  void close() {
    OnFx.close(model);
  }

  @Test
  void theStepReplaysTheLogOnceAndNoLaterStepRepeatsIt() throws Exception {
    assertThat(play(RESTART, 40)).containsExactly("", "0", "1", "2");
    assertThat(play(RESTART + 1, 40)).containsExactly("2");
  }

  @Test
  void anAnimationWaitsForTheReplayAndAJumpEndsIt() throws Exception {
    assertThat(play(RESTART, 4)).endsWith("0");
    assertThat(onFx(graph.getFirst()::areCardsMoving)).isTrue();

    var afterJump =
        onFx(() -> {
          model.timeline().finishStep();
          return values(1);
        });

    assertThat(afterJump).containsExactly("2");
  }

  @Test
  void aPausedStepHoldsItsReplay() throws Exception {
    var _ = play(RESTART, 4);

    var whilePaused =
        onFx(() -> {
          model.timeline().setStepPaused(true);
          return values(40);
        });

    assertThat(whilePaused).containsExactly("0");
  }

  private List<String> play(int step, int frames) throws Exception {
    return onFx(() -> {
      model.timeline().playStep(step);
      return values(frames);
    });
  }

  /// Returns the values that n1 shows in the next frames, without immediate repetitions.
  private List<String> values(int frames) {
    var seen = new ArrayList<String>();
    for (int i = 0; i < frames; i++) {
      nowNanos += FRAME_NANOS;
      model.pulse(nowNanos);
      graph.getFirst().applyCss();
      graph.getFirst().layout();
      var value = graph.getFirst().lookup("#value-n1") instanceof Label it ? it.getText() : "";
      if (seen.isEmpty() || !seen.getLast().equals(value)) {
        seen.add(value);
      }
    }
    return seen;
  }

  private static <T> T onFx(Callable<T> task) throws Exception {
    return WaitForAsyncUtils.asyncFx(task).get();
  }
}
