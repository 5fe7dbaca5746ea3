package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.lesson.TopicScenes.Forward;
import hearsay.ui.model.lesson.TopicScenes.Watching;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.steps.Picks;
import hearsay.ui.model.steps.Steps;
import hearsay.ui.shell.menu.DoubleClickGuard;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The buttons with which a student moves through the scenes of a topic, beside their words. They
/// keep their place from scene to scene, so the pointer can rest there. JavaFX thread only.
public final class WatchControls extends VBox {
  private static final Texts WATCH = Texts.of(WatchControls.class, "watch");
  private static final PseudoClass WAITING = PseudoClass.getPseudoClass("waiting");

  private final Picks picks;
  private final Study study;
  private final Button back;
  private final Label hint = new Label();

  /// *Next* and *Continue* are one button, so that it keeps the focus.
  private final Button forward = new Button();

  /// @param root that of the window
  public WatchControls(Study study, Steps steps, Picks picks, Appearance appearance, Node root) {
    this.picks = picks;
    this.study = study;
    setId("watchControls");
    getStyleClass().add("watch-controls");
    styleProperty().bind(appearance.barTextSize().map(it -> "-fx-font-size: " + it + "px;"));
    back = FormControls.button(() -> WATCH.get("back"), "sceneBack", steps::back);
    back.setMinWidth(USE_PREF_SIZE);
    forward.getStyleClass().add("accent");
    forward.setMaxWidth(Double.MAX_VALUE);
    forward.setOnAction(_ -> steps.next());
    forward.accessibleHelpProperty().bind(hint.textProperty());
    // A second click would skip the next words, or hit whatever Continue has opened.
    var secondClick = new DoubleClickGuard(System::nanoTime);
    secondClick.watchMenu(forward);
    secondClick.protect(root);
    HBox.setHgrow(forward, Priority.ALWAYS);
    hint.setWrapText(true);
    hint.setId("sceneHint");
    hint.getStyleClass().add("watch-hint");
    var buttons = FormControls.row("watch-buttons", back, forward);
    getChildren().addAll(hint, buttons);
    picks.shownProperty().subscribe(this::update);
    study.planProperty().subscribe(this::update);
    study.scenes().watchingProperty().subscribe(_ -> update());
    LocalizedBindings.onLanguageChange(this, this::update);
  }

  private void update() {
    var now = study.scenes().watchingProperty().get();
    setVisible(now.isPresent());
    now.ifPresentOrElse(this::show, () -> forward.setId(null));
  }

  private void show(Watching now) {
    back.setDisable(now.isAtStart());
    boolean isOver = now.forward() == Forward.CONTINUE;
    forward.setId(isOver ? "sceneContinue" : "sceneNext");
    forward.setText(isOver ? Study.continueText() : WATCH.get("next"));
    boolean needsPick = now.forward() == Forward.NEXT && picks.isAwaited();
    pseudoClassStateChanged(WAITING, needsPick);
    hint.setText(
        switch (now.forward()) {
          case NEXT -> needsPick ? WATCH.get("hint.pick") : WATCH.get("hint.keys");
          case RETURN -> WATCH.get("hint.return");
          case WAIT -> "";
          case CONTINUE -> study.describeNext();
        });
  }
}
