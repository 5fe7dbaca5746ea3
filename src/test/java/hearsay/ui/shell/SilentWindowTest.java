package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javafx.animation.AnimationTimer;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The window must not cause the warnings that JavaFX prints on standard error.
@Tag("long")
class SilentWindowTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Logger javafx = Logger.getLogger("javafx");
  private final Handler collector =
      new Handler() {
        @Override
        public void publish(LogRecord record) {
          warnings.add(record.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void collectWarnings() {
    javafx.addHandler(collector);
  }

  @AfterEach
  void stopCollecting() {
    javafx.removeHandler(collector);
  }

  @Test
  void quittingStopsTheFramesBeforeTheClusterCloses() {
    var updates = new AtomicInteger();
    lab.run(() -> lab.viewModel().pulses().add(_ -> updates.incrementAndGet()));
    lab.until(() -> updates.get() > 0);

    lab.run(() -> {
      lab.viewModel().operations().operate("n1", 1);
      lab.window().actions().get("file.quit").run();
      updates.set(0);
    });
    awaitFrames();

    assertThat(lab.onFx(lab.stage()::isShowing)).isFalse();
    assertThat(updates).hasValue(0);
    assertThat(warnings).isEmpty();
  }

  @Test
  void switchingLanguageAndThemeWarnsOfNothing() {
    var appearance = lab.viewModel().appearance();
    lab.run(() -> appearance.projectorProperty().set(true));
    lab.robot().type(KeyCode.DIGIT1);
    for (var dialog : List.of("edit.preferences", "help.glossary", "help.version")) {
      lab.run(() -> lab.window().actions().get(dialog).run());
    }
    switchLanguagesAndThemes();
    lab.run(() ->
        List.copyOf(Window.getWindows()).stream()
            .filter(window -> !window.equals(lab.stage()))
            .forEach(Window::hide));
    switchLanguagesAndThemes();
    lab.run(() -> {
      appearance.setLanguage("de");
      appearance.darkProperty().set(!appearance.darkProperty().get());
      lab.viewModel().links().isolate("n1"); // the next frame has to lay out the graph again
      lab.window().actions().get("file.quit").run();
    });
    switchLanguagesAndThemes();

    assertThat(warnings).isEmpty();
  }

  private void switchLanguagesAndThemes() {
    var appearance = lab.viewModel().appearance();
    for (var language : Language.ALL) {
      lab.run(() -> appearance.setLanguage(language.toLanguageTag()));
      lab.run(() -> appearance.darkProperty().set(!appearance.darkProperty().get()));
      awaitFrames();
    }
  }

  private void awaitFrames() {
    var frames = new AtomicInteger();
    var timer =
        new AnimationTimer() {
          @Override
          public void handle(long nowNanos) {
            frames.incrementAndGet();
          }
        };
    lab.run(timer::start);
    lab.until(() -> frames.get() >= 10);
    lab.run(timer::stop);
  }
}
