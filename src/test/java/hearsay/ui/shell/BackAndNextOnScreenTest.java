package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.story.Story;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.model.steps.StepList;
import hearsay.ui.shell.menu.FileMenu;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The strip of steps, and the buttons and keys for *Back* and *Next*.
@Tag("long")
class BackAndNextOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  @TempDir private Path directory;

  @AfterEach
  void restoreTheDefaultKeys() {
    lab.run(() -> lab.viewModel().appearance().setKeys(KeyChoice.DEFAULT));
  }

  @Test
  void keysAndButtonsDoTheSame() {
    increment(2);

    backAndNext(() -> push(KeyCode.PAGE_UP), () -> push(KeyCode.PAGE_DOWN));
    backAndNext(() -> push(KeyCode.SHORTCUT, KeyCode.Z), () -> push(KeyCode.SHORTCUT, KeyCode.Y));
    backAndNext(() -> lab.click("#stepBack"), () -> lab.click("#stepNext"));
  }

  @Test
  void reassignedKeysReplacePageUpAndPageDownOnly() {
    increment(2);
    reassignToJAndK();

    push(KeyCode.PAGE_UP);
    backAndNext(() -> push(KeyCode.J), () -> push(KeyCode.K));
    backAndNext(() -> push(KeyCode.SHORTCUT, KeyCode.Z), () -> lab.click("#stepNext"));

    assertThat(lab.onFx(() -> lab.node("#stepBack").getAccessibleHelp())).endsWith("(J)");
    assertThat(lab.onFx(() -> lab.node("#stepNext").getAccessibleHelp())).endsWith("(K)");
  }

  @Test
  void theProjectorShowsOnlyTheStepsAndTheFrameOfHistory() {
    increment(2);
    push(KeyCode.PAGE_UP);
    lab.until(() -> lab.isShown("#pastBanner"));

    push(KeyCode.P);

    lab.until(() -> !lab.isShown("#pastBanner"));
    assertThat(lab.onFx(() -> lab.isShown(".past-frame"))).isTrue();
  }

  @Test
  void keysWorkFromTheNotesWindow() {
    increment(2);
    push(KeyCode.N);
    lab.until(() -> LabOnScreen.notes().isPresent());

    backAndNext(() -> lab.pushInNotes(KeyCode.PAGE_UP), () -> lab.pushInNotes(KeyCode.PAGE_DOWN));
    backAndNext(
        () -> lab.pushInNotes(KeyCode.SHORTCUT, KeyCode.Z),
        () -> lab.pushInNotes(KeyCode.SHORTCUT, KeyCode.Y));
    reassignToJAndK();
    backAndNext(() -> lab.pushInNotes(KeyCode.J), () -> lab.pushInNotes(KeyCode.K));
  }

  @Test
  void ctrlZUndoesAPenStrokeFirstAndPageUpNever() {
    increment(2);
    push(KeyCode.D);
    lab.until(() -> lab.isShown("#ink"));
    lab.drag(lab.center("n3"), lab.center("n5"));
    lab.until(() -> strokes() == 1);

    push(KeyCode.PAGE_UP);
    untilShown(1, 2, 1);
    assertThat(lab.onFx(this::strokes)).isEqualTo(1);

    push(KeyCode.SHORTCUT, KeyCode.Z);
    lab.until(() -> strokes() == 0);
    push(KeyCode.PAGE_DOWN);
    untilShown(2, 2, 2);

    push(KeyCode.SHORTCUT, KeyCode.Z);
    untilShown(1, 2, 1);
  }

  @Test
  void plusOnACardInThePastContinuesFromThere() {
    increment(3);
    push(KeyCode.PAGE_UP);
    push(KeyCode.PAGE_UP);
    untilShown(1, 3, 1);

    lab.click("#plus-n4");

    untilShown(2, 2, 2);
    assertThat(lab.onFx(() -> list().labels())).containsExactly("n1+1", "n4+1");
    assertThat(lab.onFx(() -> lab.isShown("#pastBanner"))).isFalse();
    push(KeyCode.PAGE_UP);
    untilShown(1, 3, 1);
  }

  @Test
  void theClickerWorksAfterEachClickInALecturesStrip() throws IOException {
    var scene = "scene: %s\nnodes 2\nsay: Look\nnote: n1_a + 1\nn1+1\nn2+1\n";
    lab.run(() -> lab.stage().setWidth(1024));
    lab.until(() -> lab.stage().getScene().getWidth() == 1024);
    double height = lab.onFx(() -> lab.node("#stepStrip").getLayoutBounds().getHeight());
    open(scene.formatted("W_".repeat(40)).repeat(50));

    lab.click("#steps .say");
    push(KeyCode.PAGE_DOWN);
    lab.until(() -> list().taken() == 1);
    push(KeyCode.DIGIT2);
    lab.until(
        () -> lab.isShown("#steps .improvised") && isLatestInView() && lab.isInside("#sceneMenu"));
    assertThat(lab.onFx(() -> lab.node("#stepStrip").getLayoutBounds().getHeight()))
        .isEqualTo(height);
    lab.click("#storyReturn");
    push(KeyCode.PAGE_UP);
    lab.until(() -> list().taken() == 0);

    var menu = lab.onFx(() -> (MenuButton) lab.node("#sceneMenu"));
    lab.robot().clickOn(menu);
    lab.until(menu::isShowing);
    push(KeyCode.PAGE_DOWN);
    lab.until(() -> list().taken() == 1 && !menu.isShowing());
    for (int tabs = 0; tabs < 50 && !lab.onFx(menu::isFocused); tabs++) {
      push(KeyCode.TAB);
    }
    push(KeyCode.ENTER);
    lab.until(menu::isShowing);
    lab.run(() -> menu.getItems().getLast().fire());
    lab.until(() -> lab.viewModel().steps().scenesProperty().get().index() == 49);

    push(KeyCode.N);
    lab.until(() -> LabOnScreen.notes().isPresent());
    lab.showNotes();
    lab.pushInNotes(KeyCode.PAGE_DOWN);
    lab.until(() ->
        LabOnScreen.notes().orElseThrow().getScene().getRoot().lookupAll(".lesson-say").stream()
            .anyMatch(it -> ((Label) it).getText().equals("n1_a + 1")));
  }

  @Test
  void storyFileOpensAtItsStart() throws IOException {
    open("nodes 5\nn1+1\nn2+1\n");

    untilShown(0, 2, 0);
    assertThat(lab.onFx(() -> list().labels())).containsExactly("n1+1", "n2+1");
    push(KeyCode.PAGE_DOWN);
    lab.until(() -> list().taken() == 1 && lab.text("#value-n1").equals("1"));
  }

  @Test
  void wrongStoryFileNamesItsLineAndKeepsTheRun() throws IOException {
    increment(1);

    open("n1+1\n\nexplode n2\nn2+1\n");

    var line = Texts.of(Story.class).get("story.line", "3", "");
    lab.until(() -> lab.text("#captionText").contains(line));
    assertThat(lab.onFx(() -> lab.text("#captionText"))).contains("demo.story", "explode");
    untilShown(1, 1, 1);
  }

  @Test
  void presetPartHidesTheStrip() throws IOException {
    increment(2);
    var preset = Files.writeString(directory.resolve("bare.preset"), "hide: step\n");
    assertThat(lab.onFx(() -> lab.isShown("#stepStrip"))).isTrue();

    lab.run(() -> lab.viewModel().start().presets().open(preset));

    lab.until(() -> !lab.isShown("#stepStrip"));
  }

  @Test
  void latestStepStaysInViewInALongList() {
    int steps = 70;
    increment(steps);
    lab.until(this::isLatestInView);

    for (int taken : new int[] {35, 1}) {
      lab.run(() -> showAfter(taken));
      lab.until(() -> list().taken() == taken && isLatestInView());
    }
    lab.run(() -> showAfter(steps - 1));
    lab.until(() -> list().taken() == steps - 1 && isLatestInView());
    lab.run(() -> lab.stage().setWidth(800));
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    lab.until(() -> lab.stage().getScene().getWidth() == 800 && isLatestInView());
  }

  private void showAfter(int taken) {
    var timeline = lab.viewModel().timeline();
    timeline.seek(timeline.run().steps().get(taken).begin());
  }

  private boolean isLatestInView() {
    var root = lab.stage().getScene().getRoot();
    root.applyCss();
    root.layout();
    var viewport = lab.node("#stepStrip .viewport");
    var latest = lab.node("#steps .latest");
    var visible = viewport.localToScene(viewport.getLayoutBounds());
    var chip = latest.localToScene(latest.getLayoutBounds());
    return chip.getWidth() > 0
        && chip.getMinX() >= visible.getMinX() - 1
        && chip.getMaxX() <= visible.getMaxX() + 1;
  }

  private void increment(int times) {
    for (int count = 1; count <= times; count++) {
      lab.run(() -> lab.viewModel().operations().operate("n1", 1));
      untilShown(count, count, count);
    }
  }

  /// Goes back over the second of two increments, and plays it again.
  private void backAndNext(Runnable back, Runnable next) {
    back.run();
    untilShown(1, 2, 1);
    next.run();
    untilShown(2, 2, 2);
  }

  private void untilShown(int taken, int steps, int value) {
    List<String> values = Collections.nCopies(5, Integer.toString(value));
    lab.until(() ->
        list().taken() == taken
            && list().steps().size() == steps
            && lab.shownValues().equals(values));
  }

  private void reassignToJAndK() {
    var keys = KeyChoice.DEFAULT.with(KeyCommand.BACK, "J").with(KeyCommand.FORWARD, "K");
    lab.run(() -> lab.viewModel().appearance().setKeys(keys));
  }

  private void open(String story) throws IOException {
    var file = Files.writeString(directory.resolve("demo.story"), story);
    var model = lab.viewModel();
    lab.run(() ->
        new FileMenu(
                model.recordings(),
                model.storyFiles(),
                model.lessons(),
                model.progressFiles(),
                model.presentation(),
                model.timeline(),
                model.appearance(),
                model.momentLinks(),
                new SimpleBooleanProperty(true))
            .open(file));
  }

  private void push(KeyCode... keys) {
    lab.robot().push(keys);
  }

  private StepList list() {
    return lab.viewModel().steps().listProperty().get();
  }

  private int strokes() {
    return ((Parent) lab.node("#ink")).getChildrenUnmodifiable().size();
  }
}
