package hearsay.ui.shell.keys;

import hearsay.base.text.Texts;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.model.settings.PaneChoice.Maximized;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.presenter.TeacherPen;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;

/// The actions of the rebindable shortcuts.
record KeyActions(LabViewModel lab, Overlays panels, TeacherPen pen, Stage stage) {
  private static final Texts TEXTS = Texts.of(KeyActions.class);

  /// Returns the command's action. If the command does not currently apply, the result is empty and
  /// the key event should not be consumed.
  Optional<Runnable> of(KeyCommand command, Scene scene, boolean isShiftDown) {
    var timeline = lab.timeline();
    var hasPast = lab.panes().allowed().get();
    return switch (command) {
      case PAUSE ->
          Optional.of(timeline.isLive() ? lab.pace()::togglePause : timeline::togglePlaying);
      case FORWARD -> Optional.of(forward(timeline, isShiftDown));
      case BACK -> Optional.of(this::stepBack);
      case LIVE -> timeline.isLive() ? Optional.empty() : Optional.of(timeline::backToLive);
      case START -> hasPast ? Optional.of(timeline::toStart) : Optional.empty();
      case FLIP -> Optional.of(this::flip);
      case BOOKMARK -> Optional.of(this::bookmarkOrBlank);
      case BLANK -> Optional.of(() -> panels.blankProperty().set(true));
      case NOTES -> Optional.of(lab.notes()::toggle);
      case PEN -> Optional.of(pen::toggle);
      case PEN_COLOUR ->
          pen.writingProperty().get() ? Optional.of(pen::changeColour) : Optional.empty();
      case POINTER -> Optional.of(pen::togglePointer);
      case LESSONS -> Optional.of(() -> toggleLessons(scene));
      case FULL_SCREEN -> Optional.of(() -> stage.setFullScreen(!stage.isFullScreen()));
      case INSPECTOR -> Optional.of(lab.panes()::toggleRight);
      case TIMELINE -> Optional.of(lab.panes()::toggleBottom);
      case WHOLE ->
          Optional.of(
              () -> toggleMaximized(scene, isShiftDown ? Maximized.GRAPH : Maximized.BOTTOM));
      case PROJECTOR -> Optional.of(this::toggleProjector);
      case LECTURE -> Optional.of(() -> show(DetailLevel.LECTURE));
      case EXPLORE -> Optional.of(() -> show(DetailLevel.EXPLORE));
      case EXPERT -> Optional.of(() -> show(DetailLevel.EXPERT));
      case ARCHITECTURE -> Optional.of(lab.discovery()::toggle);
      case ROUND ->
          Optional.of(() -> lab.nodes().runRound(lab.selection().selectedNodeProperty().get()));
    };
  }

  private void show(DetailLevel level) {
    lab.appearance().levelProperty().set(level);
  }

  /// Maximizes or restores a pane, and focuses the diagram if the graph becomes hidden.
  private void toggleMaximized(Scene scene, Maximized part) {
    lab.panes().toggleMaximized(part);
    scene.getRoot().layout();
    if (lab.panes().maximizedProperty().get() == Maximized.BOTTOM) {
      Optional.ofNullable(scene.lookup("#diagram")).ifPresent(Node::requestFocus);
    }
  }

  private void toggleProjector() {
    var projector = lab.appearance().projectorProperty();
    projector.set(!projector.get());
  }

  /// Returns the "step forward" action. If a lesson is open, the action advances the lesson.
  /// Otherwise it advances the timeline or the live cluster.
  private Runnable forward(Timeline timeline, boolean isFrame) {
    if (lab.lessons().isPlaying()) {
      return lab.lessons()::next;
    }
    if (!timeline.isLive()) {
      return timeline::stepForward;
    }
    return isFrame ? lab.pace()::stepFrame : lab.pace()::step;
  }

  /// Steps back in the lesson or timeline. If neither a lesson nor the timeline is available, this
  /// method resumes a paused cluster, because a presentation remote has no play key.
  private void stepBack() {
    if (lab.lessons().isPlaying()) {
      lab.lessons().back();
    } else if (lab.panes().allowed().get()) {
      lab.timeline().stepBack();
    } else if (lab.pace().pausedProperty().get()) {
      lab.pace().togglePause();
    } else {
      lab.captions().showText(KeyChoice.expandKeys(TEXTS.get("keys.explore_first")));
    }
  }

  void flip() {
    if (lab.panes().allowed().get()) {
      lab.timeline().toggleLive();
    }
  }

  void toBookmark(boolean isNext) {
    if (lab.panes().allowed().get()) {
      lab.timeline().toBookmark(isNext);
    }
  }

  /// Adds a bookmark or, in full-screen mode, blanks the screen. The "blank screen" button of some
  /// presentation remotes sends the key B, which is also the bookmark shortcut.
  private void bookmarkOrBlank() {
    if (stage.isFullScreen()) {
      panels.blankProperty().set(true);
    } else if (lab.panes().allowed().get()) {
      lab.panes().bottomProperty().set(true);
      lab.timeline().bookmarkModel().beginEdit(lab.timeline().positionProperty().get());
    } else {
      lab.captions().showText(KeyChoice.expandKeys(TEXTS.get("keys.note_needs_explore")));
    }
  }

  private void toggleLessons(Scene scene) {
    lab.lessons().toggle();
    scene.getRoot().applyCss(); // creates the skins, which the lookup needs
    Optional.ofNullable(scene.lookup("#justPlay")).ifPresent(Node::requestFocus);
  }
}
