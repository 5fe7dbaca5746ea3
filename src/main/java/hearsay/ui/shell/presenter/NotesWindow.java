package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.ui.model.lesson.TeacherNotes;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings.NotesBounds;
import hearsay.ui.shell.theme.LabTheme;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Rectangle2D;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// The window of the presenter's notes. It opens on the presenter's screen, never moves by itself,
/// and closes with the main window. Its answers are hidden whenever it opens or reaches another
/// screen. JavaFX thread only.
final class NotesWindow {
  private static final Texts TEXTS = Texts.of(NotesWindow.class);
  private static final Rectangle2D USUAL_SIZE = new Rectangle2D(0, 0, 720, 660);
  private static final double MIN_SIDE = 320;

  private final TeacherNotes notes;
  private final Appearance appearance;
  private final Stage main;
  private final Supplier<ScreenRoles> roles;
  private final Supplier<Parent> content;
  private final ObjectProperty<List<Rectangle2D>> screensUnder =
      new SimpleObjectProperty<>(List.of());
  private @Nullable Stage stage;

  NotesWindow(
      TeacherNotes notes,
      Appearance appearance,
      Stage main,
      Supplier<ScreenRoles> roles,
      Supplier<Parent> content) {
    this.notes = notes;
    this.appearance = appearance;
    this.main = main;
    this.roles = roles;
    this.content = content;
    notes.shownProperty().subscribe(this::show);
    main.showingProperty().subscribe((_, _) -> notes.shownProperty().set(false));
  }

  /// Whether the window is open where the audience cannot see it.
  boolean isPrivate() {
    return stage != null && roles.get().isPrivate(Desktop.bounds(stage));
  }

  ObservableValue<Boolean> spansScreens() {
    return screensUnder.map(it -> it.size() > 1);
  }

  /// Hides the answers until the presenter clicks on the screen where the window is now.
  void conceal() {
    notes.revealedProperty().set(false);
    screensUnder.set(findScreens());
  }

  private List<Rectangle2D> findScreens() {
    return stage == null ? List.of() : roles.get().under(Desktop.bounds(stage));
  }

  private void show(boolean isShown) {
    if (isShown) {
      stage = create();
      conceal();
      stage.show();
      returnFocus();
    } else if (stage != null) {
      var closing = stage;
      stage = null;
      notes
          .placeProperty()
          .set(
              new NotesBounds(
                  closing.getX(), closing.getY(), closing.getWidth(), closing.getHeight()));
      closing.close();
      conceal();
    }
  }

  private Stage create() {
    var scene = new Scene(new StackPane(content.get()));
    var window = LabTheme.window(scene, appearance, () -> TEXTS.get("notes"));
    scene.addEventFilter(MouseEvent.MOUSE_CLICKED, _ -> returnFocus());
    window.setOnCloseRequest(_ -> notes.shownProperty().set(false));
    window.setMinWidth(MIN_SIDE);
    window.setMinHeight(MIN_SIDE);
    var last = notes.placeProperty().get();
    var screens = roles.get();
    Desktop.setBounds(
        window,
        last == null
            ? screens.centred(USUAL_SIZE)
            : screens.forPresenter(
                new Rectangle2D(last.x(), last.y(), last.width(), last.height())));
    Stream.of(
            window.xProperty(), window.yProperty(), window.widthProperty(), window.heightProperty())
        .forEach(side -> side.subscribe((_, _) -> onMoved()));
    return window;
  }

  private void onMoved() {
    if (!findScreens().equals(screensUnder.get())) {
      conceal();
    }
  }

  /// On Windows, a full-screen window without the focus drops behind all others.
  private void returnFocus() {
    if (appearance.presenting().get() && isPrivate()) {
      main.requestFocus();
    }
  }
}
