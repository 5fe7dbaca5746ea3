package hearsay.ui.practice;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.settings.Appearance;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// Shows practice in the window. Nothing is created until it is first used. JavaFX thread only.
public final class PracticeHost {
  private static final Texts TEXTS = Texts.of(PracticeHost.class);

  private final Practice practice;
  private final Study study;
  private final Appearance appearance;
  private final BorderPane room;
  private final Pane banners;
  private final Node home;
  private final Supplier<Node> firstScreen;
  private @Nullable PracticePane pane;
  private @Nullable Node banner;

  /// Follows the mode of the window.
  ///
  /// @param room all of the window that practice replaces, which must be in a [StackPane]
  /// @param banners where the way back is shown while the story is played
  /// @param home what has the focus outside practice
  /// @param firstScreen creates the button that leads to the first screen
  public PracticeHost(
      ModeSwitch modes,
      Study study,
      Appearance appearance,
      BorderPane room,
      Pane banners,
      Node home,
      Supplier<Node> firstScreen) {
    practice = study.practice();
    this.study = study;
    this.appearance = appearance;
    this.room = room;
    this.banners = banners;
    this.home = home;
    this.firstScreen = firstScreen;
    modes
        .modeProperty()
        .subscribe((before, now) -> {
          if (before instanceof WindowMode.Practising || now instanceof WindowMode.Practising) {
            show(now);
          }
        });
  }

  private void show(WindowMode mode) {
    if (pane == null) {
      pane = new PracticePane(practice, study, appearance, firstScreen.get());
      ((StackPane) room.getParent()).getChildren().add(1, pane);
    }
    banners.getChildren().remove(banner);
    if (mode instanceof WindowMode.Practising it && it.isWatching()) {
      banner = banner();
      banners.getChildren().add(banner);
    }
    boolean isSolving = mode.isSolving();
    pane.setVisible(isSolving);
    room.setVisible(!isSolving);
    (isSolving ? pane : home).requestFocus();
  }

  private Node banner() {
    var text = FormControls.label(() -> TEXTS.get("watching"), "label");
    HBox.setHgrow(text, Priority.ALWAYS);
    var back = FormControls.button(() -> TEXTS.get("resume"), "practice-resume", practice::open);
    back.getStyleClass().add("accent");
    back.setMinWidth(Region.USE_PREF_SIZE);
    var end = FormControls.button(() -> TEXTS.get("end"), "practice-end", practice::close);
    end.setMinWidth(Region.USE_PREF_SIZE);
    return FormControls.row("practice-banner", text, back, end);
  }
}
