package hearsay.ui.shell.presenter;

import hearsay.story.Press;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.TeacherNotes;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.LabSettings;
import java.util.List;
import java.util.function.Function;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Rectangle2D;
import javafx.scene.Parent;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// *Present*: puts the main window on the audience's screen, and the notes on the presenter's.
///
/// Which screen is whose is a guess, so it may hide the notes' answers but never reveals them. Only
/// a click in the [PresenterView] does. JavaFX thread only.
public final class Projection {
  private record Windowed(Rectangle2D bounds, boolean isMaximised) {}

  private final LabViewModel lab;
  private final TeacherNotes notes;
  private final Stage main;
  private final Desktop desktop;
  private final NotesWindow notesWindow;
  private ScreenRoles roles;

  /// The main window before it last filled a screen.
  private @Nullable Windowed windowed;

  /// @param notesView creates the content of the notes window
  public Projection(
      LabViewModel lab, Stage main, Desktop desktop, Function<Projection, Parent> notesView) {
    this.lab = lab;
    this.main = main;
    this.desktop = desktop;
    notes = lab.notes();
    roles = ScreenRoles.of(desktop.screens().getValue());
    notesWindow =
        new NotesWindow(notes, lab.appearance(), main, () -> roles, () -> notesView.apply(this));
    desktop.screens().when(main.showingProperty()).subscribe((_, now) -> onScreensChanged(now));
    lab.appearance().presenting().subscribe((_, _) -> follow());
    // A window has its place, and a kiosk is known to be one, only after it has been shown.
    main.showingProperty().subscribe((_, _) -> Platform.runLater(this::startIfPreset));
    lab.presentation().property().subscribe((_, _) -> onPress());
    lab.lessons()
        .viewProperty()
        .map(view -> view instanceof Lessons.View.Playing(_, var at) ? at.shownPage() : -1)
        .subscribe((_, _) -> onPress());
    lab.editor().shownProperty().subscribe((_, isShown) -> onEditor(isShown));
  }

  public boolean isOn() {
    return lab.appearance().presenting().get();
  }

  /// Starts presenting. Text that was typed in the editor is applied first, unless it is wrong.
  public void start() {
    Runnable present = () -> lab.appearance().projectorProperty().set(true);
    if (isOn()) {
      // The system may have ended full screen by itself.
      if (!desktop.isMoving()) {
        fillScreen();
      }
    } else {
      lab.editor().beforePresenting(present);
    }
  }

  public void end() {
    lab.appearance().projectorProperty().set(false);
  }

  public void toggle() {
    if (isOn()) {
      end();
    } else {
      start();
    }
  }

  public boolean canSwap() {
    return isOn() && roles.hasTwo();
  }

  /// Exchanges the screens of the stage and the notes, for as long as both stay connected.
  public void swap() {
    if (canSwap()) {
      notes.shownProperty().set(false);
      roles = roles.swapped();
      openNotes();
      fillScreen();
    }
  }

  /// Whether the notes reach across screens, so that a click on one would reveal them on another.
  ObservableValue<Boolean> notesSpanScreens() {
    return notesWindow.spansScreens();
  }

  /// The size of the main window when it is not presenting.
  public LabSettings.WindowSize windowSize() {
    if (!main.isShowing()) {
      return LabSettings.DEFAULT.start().size();
    }
    var bounds = isOn() && windowed != null ? windowed.bounds() : Desktop.bounds(main);
    return new LabSettings.WindowSize(
        Math.max(bounds.getWidth(), LabSettings.MIN_WIDTH),
        Math.max(bounds.getHeight(), LabSettings.MIN_HEIGHT));
  }

  /// Ends presenting, and gives the main window another size.
  public void resizeWindow(LabSettings.WindowSize size) {
    var old = isOn() && windowed != null ? windowed.bounds() : Desktop.bounds(main);
    end();
    desktop.restore(
        main, new Rectangle2D(old.getMinX(), old.getMinY(), size.width(), size.height()), false);
  }

  private void startIfPreset() {
    if (isOn() && windowed == null) {
      follow();
    }
  }

  private void follow() {
    if (!main.isShowing()) {
      return;
    }
    notes.shownProperty().set(false);
    if (isOn()) {
      lab.editor().hide();
      lab.lessons().closeList();
      if (roles.audience().isPresent() && (windowed == null || !desktop.isMoving())) {
        windowed = new Windowed(Desktop.bounds(main), main.isMaximized());
      }
      openNotes();
      fillScreen();
    } else if (windowed != null) {
      desktop.restore(main, windowed.bounds(), windowed.isMaximised());
    }
  }

  private void fillScreen() {
    roles.audience().ifPresent(screen -> desktop.fill(main, screen));
  }

  private void openNotes() {
    if (roles.hasTwo()) {
      notes.shownProperty().set(true);
    }
  }

  /// Open notes stay where they are if that is private, and otherwise close.
  private void onScreensChanged(List<Rectangle2D> screens) {
    roles = roles.changedTo(screens);
    endOnPresentersScreen();
    notesWindow.conceal();
    notes.shownProperty().set(notesWindow.isPrivate());
    if (isOn()) {
      openNotes();
      fillScreen();
    }
  }

  /// The story's text has the answers, so it waits until the window has left the audience's screen.
  private void onEditor(boolean isShown) {
    if (isShown && isOn()) {
      lab.editor().hide();
      endOnPresentersScreen();
      end();
      desktop.afterMoving(lab.editor()::open);
    }
  }

  /// The window's old place may now belong to the audience's screen, or to none.
  private void endOnPresentersScreen() {
    if (windowed != null) {
      windowed = new Windowed(roles.forPresenter(windowed.bounds()), windowed.isMaximised());
    }
  }

  /// Where the class may see the notes, each question needs a click of its own.
  private void onPress() {
    if (isQuestionOpen() && !(isOn() && notesWindow.isPrivate())) {
      notesWindow.conceal();
    }
  }

  private boolean isQuestionOpen() {
    var shown = lab.presentation().get();
    return shown
        .press()
        .map(it -> it.kind() == Press.Kind.ASK)
        .orElse(shown.hides(Concealed.CONCLUSIONS));
  }
}
