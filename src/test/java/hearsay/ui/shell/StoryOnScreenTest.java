package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.steps.StepList;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Makes a run by hand from the first screen, and then takes back, copies and replays it.
@Tag("long")
class StoryOnScreenTest {
  private static final List<String> STEPS = List.of("n1+1>m1", "m1>n2", "n2-1>m2", "m2>n3");

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          () -> StartedLab.viewModel(LabOptions.NONE, LabSettings.DEFAULT), DetailLevel.LECTURE);

  /// The labels that precede [#STEPS] in the strip.
  private List<String> opening = List.of(StepList.label(new Step.SetManual(true)));

  @Test
  void runIsMadeTakenBackCopiedAndReplayedInFourPresses() {
    lab.untilSnapshot(now -> !now.flights().isEmpty()); // idle gossip
    lab.click("#manual");
    untilSteps(0);
    clickOnCard("plus", "n1");
    untilSteps(1);
    deliver("m1", "n2");
    untilSteps(2);
    clickOnCard("minus", "n2");
    untilSteps(3);
    deliver("m2", "n3");
    untilSteps(4);
    untilValues("1", "0", "−1");
    var place = lab.center("n3");

    lab.click("#stepBack");
    untilSteps(3);
    untilValues("1", "0", "0");
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.Z);
    untilSteps(2);
    untilValues("1", "1", "0");
    assertThat(lab.center("n3")).isEqualTo(place);
    clickOnCard("minus", "n2");
    untilSteps(3);
    deliver("m2", "n3");
    untilSteps(4);

    lab.run(lab.window().actions().get("story.copy")::run);
    lab.until(
        () -> ("" + Clipboard.getSystemClipboard().getString()).contains(String.join(" ", STEPS)));
    lab.run(lab.viewModel().run()::resetAll);
    lab.run(lab.window().actions().get("story.edit")::run);
    untilTyping();
    for (var key : List.of(KeyCode.A, KeyCode.V, KeyCode.ENTER)) {
      lab.robot().push(KeyCode.SHORTCUT, key);
    }
    opening = List.of();
    untilSteps(0);
    untilValues("0", "0", "0");
    for (int press = 1; press <= 4; press++) {
      lab.robot().type(KeyCode.PAGE_DOWN);
      untilSteps(press);
    }
    untilValues("1", "0", "−1");
    lab.robot().type(KeyCode.PAGE_UP);
    untilSteps(3);
    untilValues("1", "0", "0");
    assertThat(lab.onFx(lab.viewModel().appearance().levelProperty()::get))
        .isEqualTo(DetailLevel.LECTURE);
  }

  @Test
  void editorKeepsItsKeysMarksAWrongLineAndGivesTheRemoteBack() {
    var story = "nodes 3\nn1+1\nn2+1\n";
    lab.run(() -> TypedStory.open(lab.viewModel(), story));
    lab.robot().type(KeyCode.PAGE_DOWN).push(KeyCode.SHORTCUT, KeyCode.E);
    untilTyping();
    var area = (TextArea) lab.node("#storyText");

    lab.robot().write(" p3").type(KeyCode.PAGE_DOWN).push(KeyCode.SHORTCUT, KeyCode.ENTER);

    lab.until(
        () -> lab.viewModel().editor().text().mistakeProperty().get() != null && area.isFocused());
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.Z);
    lab.until(() -> !area.getText().contains("p3"));
    untilValues("1", "0", "0");
    lab.run(() -> area.setText(story));
    lab.robot().type(KeyCode.PAGE_DOWN);
    untilValues("1", "1", "0");
    lab.robot().type(KeyCode.ESCAPE, KeyCode.PAGE_UP);
    untilValues("1", "0", "0");
    assertThat(lab.isShown("#storyPane")).isFalse();
  }

  @Test
  void typingAfterNewSceneGoesIntoTheTitleAndTheCaretOutlastsAClick() {
    lab.run(() -> TypedStory.open(lab.viewModel(), "scene: One\nnodes 3; manual off\n"));
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.E);
    untilTyping();
    var area = (TextArea) lab.node("#storyText");

    // LabOnScreen.click ends with another mouse button, which would take the focus back.
    lab.robot().clickOn(lab.node("#storyScene"));
    lab.robot().write("Split");
    lab.until(() -> !lab.viewModel().isBusy());
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> area.getText().contains("n1+1"));
    lab.robot().write(" brain");

    String text = lab.onFx(area::getText);
    assertThat(text).contains("\nscene: Split brain\n").endsWith("n1+1\n");
  }

  @Test
  void eachClickedStepIsOneStepOfTheEditorsUndo() {
    var story = "nodes 3\nnote: Keep this.\n";
    lab.run(() -> TypedStory.open(lab.viewModel(), story));
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.E);
    untilTyping();
    var area = (TextArea) lab.node("#storyText");
    lab.run(() -> area.deleteText(8, story.length()));
    lab.run(() -> lab.viewModel().editor().revisions().apply());
    var texts = new ArrayList<>(List.of(story, "nodes 3\n"));
    for (var node : List.of("n1", "n2")) {
      lab.run(() -> lab.viewModel().operations().operate(node, 1));
      lab.until(() -> area.getText().contains(node + "+1"));
      texts.add(lab.onFx(area::getText));
    }

    for (var earlier : texts.reversed().subList(1, texts.size())) {
      lab.run(area::undo);
      String text = lab.onFx(area::getText);
      assertThat(text).isEqualTo(earlier);
    }
  }

  private void untilTyping() {
    lab.until(() -> "storyText".equals(lab.stage().getScene().getFocusOwner().getId()));
  }

  @Test
  void challengeCanBeTriedAgain() {
    lab.run(() -> lab.viewModel().lessons().opener().resume("effect-before-cause"));
    lab.until(() -> lab.isShown("#stepRetry"));
    clickOnCard("plus", "n1");
    untilSteps(1);

    lab.click("#stepRetry");

    untilSteps(0);
    untilValues("0", "0", "0");
    lab.until(() -> lab.isShown("#stepRetry"));
  }

  @Test
  void nextShowsTheMessageOfAMergeBeforeTheValueChangesAlsoInAReplay() {
    var seen = new CopyOnWriteArrayList<String>();
    lab.run(() -> TypedStory.open(lab.viewModel(), "n1+1 n1>n2"));
    lab.untilSnapshot(now -> now.nodes().size() == 2);
    lab.robot().type(KeyCode.PAGE_DOWN);
    lab.until(() -> lab.now().node("n1").orElseThrow().state().version().signum() > 0);
    lab.run(() -> lab.viewModel().pulses().add(now -> seen.add(describe(now.snapshot()))));

    for (int take = 0; take < 2; take++) {
      lab.until(() -> !lab.viewModel().isBusy() && describe(lab.now()).equals("0 waiting, n2=0"));
      seen.clear();
      lab.robot().type(KeyCode.PAGE_DOWN);
      lab.until(() -> seen.contains("0 waiting, n2=1"));

      assertThat(seen).containsSequence("1 waiting, n2=0", "0 waiting, n2=1");
      lab.robot().type(KeyCode.PAGE_UP);
    }
  }

  private static String describe(ClusterSnapshot now) {
    var version = now.node("n2").orElseThrow().state().version();
    return now.waiting().size() + " waiting, n2=" + version;
  }

  private void deliver(String message, String to) {
    lab.click("#waiting-" + message + "-" + to);
  }

  private void clickOnCard(String button, String node) {
    lab.center(node); // waits until the card stands still
    lab.click("#" + button + "-" + node);
  }

  private void untilSteps(int count) {
    var steps = STEPS.stream().limit(count).map(step -> step.replace(">", " > "));
    var expected = Stream.concat(opening.stream(), steps).toList();
    lab.until(() ->
        ((Pane) lab.node("#steps"))
            .getChildren().stream()
                .filter(chip -> chip.getStyleClass().contains("taken"))
                .map(chip -> ((Label) chip).getText())
                .toList()
                .equals(expected));
  }

  private void untilValues(String... values) {
    lab.until(() -> lab.shownValues().subList(0, 3).equals(List.of(values)));
  }
}
