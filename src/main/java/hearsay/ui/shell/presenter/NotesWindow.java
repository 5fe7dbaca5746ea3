package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.lesson.NotesPane;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.TeacherNotes;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings.NotesBounds;
import hearsay.ui.shell.theme.AppIcon;
import hearsay.ui.shell.theme.LabTheme;
import java.util.List;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.InvalidationListener;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.stage.Screen;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// A separate window for teacher notes, on a second screen if there is one. Closing the main window
/// also closes the notes window. JavaFX thread only.
public final class NotesWindow {
  private static final Texts TEXTS = Texts.of(NotesWindow.class);

  private static final double WIDTH = 520;
  private static final double HEIGHT = 640;

  /// The distance in pixels from a window's top edge to a point on its title bar.
  private static final double TITLE_OFFSET = 10;

  private final TeacherNotes notes;
  private final Lessons lessons;
  private final Appearance appearance;
  private final Stage main;
  private final Consumer<Scene> installKeys;

  /// A listener that repositions this window after the window manager has handled a screen change.
  private final InvalidationListener screens = changed -> Platform.runLater(this::onScreensChanged);

  private @Nullable Stage stage;

  /// Creates the window, which opens when `notes` says so. `installKeys` gets each new scene.
  public NotesWindow(
      TeacherNotes notes,
      Lessons lessons,
      Appearance appearance,
      Stage main,
      Consumer<Scene> installKeys) {
    this.notes = notes;
    this.lessons = lessons;
    this.appearance = appearance;
    this.main = main;
    this.installKeys = installKeys;
    notes.shownProperty().subscribe(this::show);
    main.showingProperty()
        .subscribe(
            isShowing -> {
              if (!isShowing) {
                notes.shownProperty().set(false);
              }
            });
  }

  private void show(boolean isShown) {
    if (isShown) {
      var opened = open();
      stage = opened;
      opened.show();
      // On Windows, a full-screen window without the focus drops behind all others.
      if (!bounds(main).contains(centre(bounds(opened)))) {
        main.requestFocus();
      }
      Screen.getScreens().addListener(screens);
    } else if (stage != null) {
      Screen.getScreens().removeListener(screens);
      var closing = stage;
      stage = null;
      saveBounds(closing);
      closing.close();
    }
  }

  private Stage open() {
    var opened = new Stage();
    var pane = new NotesPane(lessons, notes);
    // The teacher reads the notes up close, so ignore the projector font size.
    pane.setStyle("-fx-font-size: " + Appearance.DESK_TEXT + "px;");
    var scene = new Scene(new StackPane(pane), WIDTH, HEIGHT);
    LabTheme.apply(scene, appearance);
    installKeys.accept(scene);
    opened.setScene(scene);
    LocalizedBindings.bind(opened.titleProperty(), () -> TEXTS.get("notes"));
    opened.getIcons().setAll(AppIcon.sizes());
    opened.setOnCloseRequest(event -> notes.shownProperty().set(false));
    place(opened);
    return opened;
  }

  private void place(Stage opened) {
    var last = notes.placeProperty().get();
    // On Linux, the visual bounds of a newly connected screen can be wrong.
    var screens = Screen.getScreens().stream().map(Screen::getBounds).toList();
    var place =
        chooseBounds(
            last == null ? null : new Rectangle2D(last.x(), last.y(), last.width(), last.height()),
            bounds(main),
            screens);
    if (place != null) {
      opened.setX(place.getMinX());
      opened.setY(place.getMinY());
      opened.setWidth(place.getWidth());
      opened.setHeight(place.getHeight());
    }
  }

  private void onScreensChanged() {
    if (stage != null) {
      saveBounds(stage);
      place(stage);
    }
  }

  /// Chooses the bounds of the notes window, preferring a screen that does not show the main
  /// window's centre. Returns null to let JavaFX place the notes window.
  ///
  /// @param last the previous bounds, which are reused if they are on a suitable screen; or null
  /// @param lab the bounds of the projected main window
  static @Nullable Rectangle2D chooseBounds(
      @Nullable Rectangle2D last, Rectangle2D lab, List<Rectangle2D> screens) {
    var free = screens.stream().filter(screen -> !screen.contains(centre(lab))).toList();
    var allowed = free.isEmpty() ? screens : free;
    if (last != null && allowed.stream().anyMatch(screen -> screen.contains(titleBarPoint(last)))) {
      return last;
    }
    return allowed.stream().findFirst().map(NotesWindow::centredOn).orElse(null);
  }

  private static Rectangle2D bounds(Stage window) {
    return new Rectangle2D(window.getX(), window.getY(), window.getWidth(), window.getHeight());
  }

  private static Point2D centre(Rectangle2D window) {
    return new Point2D(
        window.getMinX() + window.getWidth() / 2, window.getMinY() + window.getHeight() / 2);
  }

  private static Point2D titleBarPoint(Rectangle2D window) {
    return new Point2D(window.getMinX() + window.getWidth() / 2, window.getMinY() + TITLE_OFFSET);
  }

  private static Rectangle2D centredOn(Rectangle2D screen) {
    return new Rectangle2D(
        screen.getMinX() + (screen.getWidth() - WIDTH) / 2,
        screen.getMinY() + Math.max(0, screen.getHeight() - HEIGHT) / 2,
        WIDTH,
        HEIGHT);
  }

  private void saveBounds(Stage closing) {
    notes
        .placeProperty()
        .set(
            new NotesBounds(
                closing.getX(), closing.getY(), closing.getWidth(), closing.getHeight()));
  }
}
