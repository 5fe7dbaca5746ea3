package hearsay.ui.graph.card;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import javafx.animation.AnimationTimer;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class LongPressTest {
  @RegisterExtension final LabOnScreen lab = new LabOnScreen();

  @Test
  void clickDuringWhichTheWindowFreezesIsStillAClick() {
    lab.until(() -> lab.isShown("#plus-n2"));

    lab.onFx(() -> {
      var plus = lab.node("#plus-n2");
      plus.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_PRESSED, 0, 0));
      Thread.sleep(700); // the freeze, which is longer than a long press
      afterTwoFrames(() -> plus.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_RELEASED, 0, 0)));
      return true;
    });

    var operations = lab.viewModel().operations();
    lab.until(() -> lab.values().contains(1L) || !operations.armed().isEmpty());
    assertThat(lab.onFx(operations::armed)).isEmpty();
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 1L, 1L, 1L)));
  }

  private static void afterTwoFrames(Runnable task) {
    new AnimationTimer() {
      private int frames;

      @Override
      public void handle(long nowNanos) {
        frames++;
        if (frames == 2) {
          stop();
          task.run();
        }
      }
    }.start();
  }
}
