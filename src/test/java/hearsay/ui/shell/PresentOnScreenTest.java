package hearsay.ui.shell;

import static javafx.scene.input.KeyCode.B;
import static javafx.scene.input.KeyCode.DOWN;
import static javafx.scene.input.KeyCode.ESCAPE;
import static javafx.scene.input.KeyCode.F5;
import static javafx.scene.input.KeyCode.LEFT;
import static javafx.scene.input.KeyCode.PAGE_DOWN;
import static javafx.scene.input.KeyCode.PAGE_UP;
import static javafx.scene.input.KeyCode.PERIOD;
import static javafx.scene.input.KeyCode.RIGHT;
import static javafx.scene.input.KeyCode.UP;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.control.Visibility;
import hearsay.ui.shell.presenter.Desktop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class PresentOnScreenTest {
  private static final Rectangle2D LAPTOP = new Rectangle2D(0, 0, 1100, 800);
  private static final Rectangle2D PROJECTOR = new Rectangle2D(1100, 0, 1024, 768);
  private static final String TITLE = "Two likes";
  private static final String QUESTION = "What will n2 show?";
  private static final String RESULT =
      "It shows 1. " + "And that takes many words. ".repeat(6).strip();
  private static final String LECTURE =
      """
      scene: %s
      note: 4 minutes. SECRET opening
      rule pn; nodes 3; manual off
      ask: %s
      note: SECRET answer
      n1+1
      say: %s
      scene: Another
      rule pn; nodes 2
      ask: And now?
      note: SECRET again
      n2+1
      """
          .formatted(TITLE, QUESTION, RESULT);

  private final FakeDesktop desktop = new FakeDesktop();
  @RegisterExtension private final LectureHall hall = new LectureHall(desktop);

  @Test
  void presentFillsTheSecondScreenOpensTheNotesAndRestoresTheWindow() {
    hall.run(() -> {
      openOn(LAPTOP);
      var before = Desktop.bounds(mainWindow());
      connect(LAPTOP, PROJECTOR);

      hall.press(F5);
      assertAudienceSees(PROJECTOR, TITLE);
      assertThat(notesText()).contains(TITLE).doesNotContain(QUESTION, "SECRET");
      clickInNotes("#revealNotes");
      assertThat(notesText()).contains(TITLE, QUESTION, "SECRET opening");
      assertThat(hall.model().notes().timeProperty().get().plannedMinutes()).hasValue(4);

      hall.press(ESCAPE);
      assertThat(Desktop.bounds(mainWindow())).isEqualTo(before);
      assertThat(notes()).isEmpty();
      assertThat(isShown("#healAll")).isTrue();
      assertThat(hall.root().lookup("#edgeControls")).isNull();
    });
  }

  @Test
  void changingScreensDuringAQuestionKeepsThePlaceAndRevealsNoNote() {
    hall.run(() -> {
      openOn(LAPTOP);
      hall.press(F5);
      hall.press(PAGE_DOWN);
      assertThat(notes()).isEmpty();

      connect(LAPTOP, PROJECTOR);
      assertAudienceSees(PROJECTOR, QUESTION);
      assertThat(notesText()).contains(QUESTION).doesNotContain("SECRET");
      clickInNotes("#revealNotes");
      assertThat(notesText()).contains("SECRET answer");

      clickInNotes("#swapScreens");
      assertAudienceSees(LAPTOP, QUESTION);
      assertThat(notesText()).doesNotContain("SECRET");
      hall.press(PAGE_UP);
      hall.press(PAGE_DOWN);
      assertThat(notesText()).doesNotContain("SECRET");

      clickInNotes("#swapScreens");
      clickInNotes("#revealNotes");
      assertAudienceSees(PROJECTOR, QUESTION);
      connect(LAPTOP);
      assertAudienceSees(LAPTOP, QUESTION);
    });
  }

  @Test
  void openNotesStayPutForANewScreenAndHideWhenDraggedOntoIt() {
    hall.run(() -> {
      openOn(LAPTOP);
      hall.press(KeyCode.N);
      clickInNotes("#revealNotes");
      var place = notes().map(Desktop::bounds);

      connect(LAPTOP, PROJECTOR);
      assertThat(notes().map(Desktop::bounds)).isEqualTo(place);
      assertThat(notesText()).doesNotContain("SECRET");

      hall.press(F5);
      clickInNotes("#revealNotes");
      assertThat(notesText()).contains("SECRET");
      notes().orElseThrow().setX(PROJECTOR.getMinX() - 400);
      assertThat(notesText()).doesNotContain("SECRET");
      hall.press(PAGE_DOWN);
      clickInNotes("#revealNotes");
      assertThat(notesText()).as("across both screens").doesNotContain("SECRET");

      notes().orElseThrow().setX(PROJECTOR.getMinX() + 100);
      clickInNotes("#revealNotes");
      assertThat(notesText()).contains("SECRET");
      notes().orElseThrow().setX(100);
      assertThat(notesText()).doesNotContain("SECRET");
    });
  }

  @Test
  void extendingAMirroredScreenPutsTheStageOnTheProjector() {
    hall.run(() -> {
      openOn(LAPTOP);
      connect(new Rectangle2D(0, 0, PROJECTOR.getWidth(), PROJECTOR.getHeight()));
      connect(LAPTOP, PROJECTOR);

      pressAll(F5, PAGE_DOWN);

      assertAudienceSees(PROJECTOR, QUESTION);
      assertThat(notesText()).doesNotContain("SECRET");
    });
  }

  @Test
  void noKeyRevealsTheNotesAndOneClickLastsUntilTheyClose() {
    hall.run(() -> {
      openOn(LAPTOP, PROJECTOR);
      hall.press(F5);
      for (var key : List.of(KeyCode.ENTER, KeyCode.TAB, KeyCode.SPACE, F5, RIGHT, LEFT)) {
        pressInNotes(key);
        assertThat(notesText()).as("after %s", key).doesNotContain("SECRET");
      }

      clickInNotes("#revealNotes");
      pressAll(F5, PAGE_DOWN);
      assertThat(notesText()).contains("SECRET answer");

      pressAll(KeyCode.N, KeyCode.N);
      assertThat(notesText()).doesNotContain("SECRET");
    });
  }

  @Test
  void onOneScreenEachAnswerIsHiddenUntilAskedFor() {
    hall.run(() -> {
      openOn(LAPTOP, PROJECTOR);
      connect(LAPTOP);
      hall.press(F5);
      hall.press(KeyCode.N);
      assertThat(notesText()).doesNotContain("SECRET", QUESTION);
      clickInNotes("#revealNotes");
      assertThat(notesText()).contains("SECRET opening");

      hall.press(PAGE_DOWN);
      assertThat(notesText()).contains(QUESTION).doesNotContain("SECRET");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyRemoteGivesTheLecture(boolean isFullScreen) {
    hall.run(() -> {
      openOn(LAPTOP, PROJECTOR);
      if (isFullScreen) {
        hall.press(F5);
      }
      Map.of(PAGE_DOWN, PAGE_UP, RIGHT, LEFT, DOWN, UP)
          .forEach((next, back) -> {
            pressAll(next, next, next, next, next);
            assertThat(hall.words()).isEqualTo("And now?");
            pressAll(back, back, back, back, back);
            assertThat(hall.words()).isEqualTo(TITLE);
          });
      pressAll(RIGHT, RIGHT, RIGHT, LEFT, LEFT);
      for (var blank : List.of(B, PERIOD)) {
        hall.press(blank);
        assertThat(isShown(".blank")).isTrue();
        hall.press(blank);
        assertThat(isShown(".blank")).isFalse();
      }
      for (var key : List.of(ESCAPE, F5, ESCAPE, ESCAPE, F5, F5)) {
        hall.press(key);
        assertThat(hall.words()).isEqualTo(QUESTION);
        assertThat(Desktop.bounds(mainWindow()).equals(PROJECTOR)).isEqualTo(key == F5);
      }
    });
  }

  @Test
  void wordsStandAboveAStageThatNeitherTheyNorTheControlsMove() {
    hall.run(() -> {
      hall.open(LECTURE);
      var stage = hall.bounds(".graph");
      assertThat(hall.bounds(".words-bar").getMinY()).isZero();
      assertThat(stage.getMinY()).isEqualTo(hall.bounds("#choices").getMaxY());
      var controls = List.of("#menuBar", "#healAll", "#steps");
      for (int press = 0; press < 3; press++) {
        hall.press(PAGE_DOWN);
        assertThat(hall.bounds(".graph")).isEqualTo(stage);
        assertThat(controls).noneMatch(this::isShown);
      }

      var room = hall.root().lookup("#room");
      room.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_MOVED, 500, 767));
      hall.settle();
      assertThat(controls).allMatch(this::isShown);
      assertThat(hall.bounds(".graph")).isEqualTo(stage);

      room.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_PRESSED, 500, 300));
      assertThat(controls).noneMatch(this::isShown);
    });
  }

  @Test
  void feedbackGoesToTheNotesAndAppearsWithTheControls() {
    hall.run(() -> {
      openOn(LAPTOP, PROJECTOR);
      hall.press(F5);
      hall.model().captions().showText("Only for you");
      assertThat(hall.allText()).doesNotContain("Only for you");
      assertThat(notesText()).doesNotContain("Only for you");
      clickInNotes("#revealNotes");
      assertThat(notesText()).contains("Only for you");

      hall.press(KeyCode.F10);
      assertThat(hall.allText()).contains("Only for you");

      pressAll(ESCAPE, ESCAPE); // the first leaves the menu bar
      assertThat(isShown("#menuBar")).isFalse();
      assertAudienceSees(PROJECTOR, TITLE);
    });
  }

  @Test
  void editorAndPresentExcludeEachOtherAndTypingIsKept() {
    hall.run(() -> {
      openOn(LAPTOP);
      var editor = hall.model().editor();
      editor.open();
      hall.settle();
      editor.text().type(editor.text().textProperty().get().replace(TITLE, "Edited"));

      hall.press(F5);
      assertAudienceSees(LAPTOP, "Edited");
      hall.press(ESCAPE);
      assertThat(hall.allText()).doesNotContain("SECRET");

      hall.press(F5);
      editor.open();
      hall.settle();
      assertThat(hall.model().appearance().presenting().get()).isFalse();
      assertThat(editor.text().textProperty().get()).contains("Edited");
    });
  }

  @Test
  void textThatPresentHasAppliedCountsAsUnsaved() {
    hall.run(() -> {
      openOn(LAPTOP);
      var editor = hall.model().editor();
      editor.open();
      hall.settle();
      editor.text().type(editor.text().textProperty().get().replace(TITLE, "Edited"));

      hall.press(F5);

      assertThat(hall.model().run().mayQuit(() -> {})).isFalse();
    });
  }

  @Test
  void editorOpensOnTheLaptopAfterTheProjectorHasTakenItsCoordinates() {
    hall.run(() -> {
      var movedLaptop = new Rectangle2D(1024, 0, 1100, 800);
      openOn(LAPTOP);
      hall.press(F5);
      connect(movedLaptop, new Rectangle2D(0, 0, 1024, 768));

      hall.model().editor().open();
      hall.settle();

      assertThat(isShown("#storyText")).isTrue();
      assertThat(Desktop.bounds(mainWindow())).matches(movedLaptop::contains);
    });
  }

  @Test
  void remoteClosesWhateverTheMouseHasLeftOpen() {
    hall.run(() -> {
      hall.open(LECTURE);
      for (var id :
          List.of("#rule", "#menu-view", "#sceneMenu", "#partition", "#lessons", "#commands")) {
        for (var next : List.of(PAGE_DOWN, RIGHT, DOWN)) {
          hall.root().fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_PRESSED, 500, 767));
          switch (hall.root().lookup(id)) {
            case MenuButton menu -> menu.show();
            case Node button -> ((ButtonBase) button).fire();
          }
          hall.settle();

          hall.press(next);

          assertThat(hall.words()).as("%s after %s", next, id).isEqualTo(QUESTION);
          assertThat(Window.getWindows()).noneMatch(ContextMenu.class::isInstance);
          hall.press(PAGE_UP);
        }
      }
    });
  }

  private void openOn(Rectangle2D... screens) {
    hall.press(ESCAPE);
    connect(screens);
    hall.open(LECTURE);
  }

  private void connect(Rectangle2D... screens) {
    desktop.screens().set(List.of(screens));
    hall.settle();
  }

  private void pressAll(KeyCode... keys) {
    List.of(keys).forEach(hall::press);
  }

  private void assertAudienceSees(Rectangle2D screen, String words) {
    assertThat(Desktop.bounds(mainWindow())).isEqualTo(screen);
    assertThat(hall.words()).isEqualTo(words);
    assertThat(hall.allText()).doesNotContain("SECRET");
    assertThat(notes().map(Desktop::bounds).filter(screen::intersects)).isEmpty();
  }

  private boolean isShown(String selector) {
    return Visibility.isShowing(hall.root().lookup(selector));
  }

  private Stage mainWindow() {
    return (Stage) hall.root().getScene().getWindow();
  }

  private static Optional<Stage> notes() {
    return LabOnScreen.notes().map(Stage.class::cast);
  }

  private void clickInNotes(String id) {
    ((Button) notes().orElseThrow().getScene().lookup(id)).fire();
    hall.settle();
  }

  private void pressInNotes(KeyCode key) {
    FakeDesktop.press(notes().orElseThrow(), key);
    hall.settle();
  }

  private static String notesText() {
    var root = notes().orElseThrow().getScene().getRoot();
    root.applyCss();
    root.layout();
    return root.lookupAll(".label").stream()
        .filter(Visibility::isShowing)
        .map(it -> ((Label) it).getText())
        .collect(Collectors.joining("\n"));
  }
}
