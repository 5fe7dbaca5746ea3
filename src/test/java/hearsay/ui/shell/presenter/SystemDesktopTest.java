package hearsay.ui.shell.presenter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.ui.OnFx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.geometry.Rectangle2D;
import javafx.stage.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

@Tag("long")
class SystemDesktopTest {
  private static final Rectangle2D SCREEN = new Rectangle2D(0, 0, 1366, 768);
  private static final Rectangle2D SCREEN_WITH_FRAME = new Rectangle2D(0, 0, 1368, 795);

  private final List<Boolean> fullScreenChanges = new CopyOnWriteArrayList<>();
  private Desktop desktop;
  private Stage window;

  @BeforeEach
  void fillTheScreen() throws Exception {
    FxToolkit.registerPrimaryStage();
    desktop = OnFx.onFx(Desktop::none);
    window =
        OnFx.onFx(() -> {
          var stage = new Stage();
          Desktop.setBounds(stage, SCREEN_WITH_FRAME);
          stage.fullScreenProperty().subscribe((_, isFull) -> fullScreenChanges.add(isFull));
          return stage;
        });
    fill(SCREEN);
  }

  @Test
  void fillingTheSameScreenAgainChangesNothing() throws Exception {
    fill(SCREEN);

    assertThat(fullScreenChanges).containsExactly(true);
    assertThat(OnFx.onFx(() -> Desktop.bounds(window))).isEqualTo(SCREEN_WITH_FRAME);
  }

  @Test
  void resizedScreenIsFilledAgain() throws Exception {
    fill(new Rectangle2D(0, 0, 1920, 1080));

    assertThat(fullScreenChanges).containsExactly(true, false, true);
  }

  private void fill(Rectangle2D screen) throws Exception {
    OnFx.onFx(() -> {
      desktop.fill(window, screen);
      return true;
    });
    await().until(() -> !OnFx.onFx(desktop::isMoving));
  }
}
