package hearsay.ui.control;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.format.CurrentLanguage;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

class LocalizedBindingsTest {
  private final Pane view = new Pane();
  private final AtomicInteger updates = new AtomicInteger();
  private Stage window;

  @BeforeEach
  void createWindow() throws Exception {
    FxToolkit.registerPrimaryStage();
    FxToolkit.setupFixture(() -> {
      window = new Stage();
      LocalizedBindings.onLanguageChange(view, updates::incrementAndGet);
    });
  }

  @AfterEach
  void closeWindow() throws Exception {
    FxToolkit.setupFixture(window::hide);
  }

  @Test
  void aViewOutsideAnyWindowFollowsTheLanguage() throws Exception {
    assertThat(updatesDuring(CurrentLanguage::refresh)).isEqualTo(1);
  }

  @Test
  void aClosedWindowCatchesUpOnceWhenItOpensAgain() throws Exception {
    FxToolkit.setupFixture(() -> {
      window.setScene(new Scene(view, 100, 100));
      window.show();
    });
    assertThat(updatesDuring(CurrentLanguage::refresh)).isEqualTo(1);

    assertThat(updatesDuring(window::hide, CurrentLanguage::refresh, CurrentLanguage::refresh))
        .isZero();

    assertThat(updatesDuring(window::show)).isEqualTo(1);
    assertThat(updatesDuring(window::hide, window::show)).isZero();
    assertThat(updatesDuring(CurrentLanguage::refresh)).isEqualTo(1);
  }

  private int updatesDuring(Runnable... actions) throws Exception {
    updates.set(0);
    for (var action : actions) {
      FxToolkit.setupFixture(action);
    }
    return updates.get();
  }
}
