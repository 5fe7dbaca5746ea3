package hearsay.ui.shell;

import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.SHELL;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.setup.ComparisonVariant;
import hearsay.ui.model.steps.Steps;
import java.nio.file.Path;
import java.util.Set;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// In front of a class: a remote, a projector, and a machine that is switched off at the end.
@Tag("long")
class PresenterTest {
  @TempDir private Path directory;
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void whatARemoteSendsNeverPausesALecture() {
    lab.untilWords(LAB.text("invite"));
    lab.robot().type(KeyCode.PAGE_DOWN);
    lab.until(() -> lab.text("#captionText").equals(Texts.of(Steps.class).get("next.none")));
    assertThat(lab.now().isPaused()).isFalse();

    lab.robot().type(KeyCode.SPACE);
    lab.until(() -> lab.isShown("#paused"));
    assertThat(lab.areApart("#paused", "#node-n1")).isTrue();
    lab.robot().type(KeyCode.SPACE);
    lab.untilSnapshot(now -> !now.isPaused());
    lab.until(() -> !lab.isShown("#paused"));
  }

  @Test
  void onAProjectorBesideALessonThePauseCoversNoCard() {
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    lab.run(() -> lab.viewModel().lessons().choose());
    lab.until(() -> lab.isShown("#tab-study"));

    lab.run(() -> lab.viewModel().pace().togglePause());

    lab.until(
        () -> lab.isShown("#paused") && lab.text("#paused").equals(SHELL.text("paused.short")));
    lab.until(() -> lab.areApart("#paused", "#node-n1"));
  }

  @Test
  void theRemoteWorksWhileABookmarkIsBeingNamed() {
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(DetailLevel.EXPLORE));
    lab.increment();
    lab.robot().type(KeyCode.B);
    lab.until(() -> lab.isShown(".bookmark-name"));

    lab.robot().type(KeyCode.PAGE_UP);

    lab.until(() -> !lab.viewModel().timeline().isLive());
  }

  @Test
  void onAFullScreenTheRemotesBIsBlackAtAnyLevel() {
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(DetailLevel.EXPLORE));
    lab.fillScreen();
    lab.robot().type(KeyCode.F11);
    lab.until(() -> lab.viewModel().appearance().projectorProperty().get());

    lab.robot().type(KeyCode.B);

    lab.until(() -> lab.isShown(".blank"));
    assertThat(lab.isShown(".bookmark-name")).isFalse();
  }

  @Test
  void escapeLetsGoOfWhatWasClicked() {
    var selection = lab.viewModel().selection().selectionProperty();
    lab.run(() -> selection.set(new Selection.Direction(new Link("n1", "n2"))));

    lab.robot().type(KeyCode.ESCAPE);

    lab.until(() -> selection.get().equals(Selection.NONE));
  }

  @Test
  void aBlackScreenLeavesWithAnyKeyWhichDoesNothingElse() {
    lab.robot().type(KeyCode.PERIOD);
    lab.until(() -> lab.isShown(".blank"));

    lab.robot().type(KeyCode.DIGIT1);

    lab.until(() -> !lab.isShown(".blank"));
    lab.robot().type(KeyCode.DIGIT2);
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
  }

  @Test
  void escapeClosesWhatIsOpenBeforeItLeavesTheFullScreen() {
    lab.fillScreen();
    lab.robot().type(KeyCode.F11);
    lab.until(() -> lab.viewModel().appearance().projectorProperty().get());
    lab.robot().type(KeyCode.F1);
    lab.until(() -> lab.isShown("#content"));

    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown("#content"));
    assertThat(lab.viewModel().appearance().projectorProperty().get()).isTrue();

    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.viewModel().appearance().projectorProperty().get());
  }

  @Test
  void theSheetFitsTheSmallestWindowAndAMenuKeepsItsKeysFromIt() {
    makeSmallest();
    lab.robot().clickOn("#menu-file");
    lab.robot().type(KeyCode.DIGIT1, KeyCode.ESCAPE);
    assertThat(lab.values()).containsOnly(0L);

    lab.robot().type(KeyCode.F1);
    lab.until(() -> lab.isInside("#content"));
    lab.robot().type(KeyCode.ESCAPE);

    lab.until(() -> !lab.isShown("#content"));
  }

  @Test
  void aKeyTriedOnTheSheetOfKeysActsInSight() {
    lab.robot().type(KeyCode.F1);
    lab.until(() -> lab.isShown("#content"));

    lab.robot().type(KeyCode.DIGIT1);

    lab.until(() -> !lab.isShown("#content"));
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
  }

  @Test
  void aKioskGivesWhoTouchesItAFreshClusterAndNoWayOutButOne() {
    lab.fillScreen();
    lab.openToAll();
    lab.until(() -> lab.values().stream().allMatch(value -> value > 0));

    lab.click(lab.center("n2"));

    lab.until(() -> lab.values().stream().allMatch(value -> value == 0));
    lab.robot().type(KeyCode.E, KeyCode.F2, KeyCode.ESCAPE, KeyCode.DIGIT1);
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
    assertThat(lab.stage().isFullScreen()).isTrue();
    assertThat(lab.isShown("#rule")).isFalse();
    assertThat(lab.isShown("#menu-file")).isFalse();

    var panes = lab.onFx(() -> lab.viewModel().settings().panes());
    lab.robot().type(KeyCode.Q, KeyCode.Q, KeyCode.U, KeyCode.I, KeyCode.T);
    lab.until(() -> !lab.stage().isShowing());
    assertThat(lab.onFx(() -> lab.viewModel().settings().panes())).isEqualTo(panes);
  }

  @Test
  void whatIsHiddenLeavesTheBarAndComesBack() {
    var hidden = lab.viewModel().appearance().hiddenProperty();
    lab.run(() -> hidden.set(Set.of("pause", "pace", "healAll")));
    lab.until(() -> !lab.isShown("#pause") && !lab.isShown("#pace") && !lab.isShown("#healAll"));
    assertThat(lab.isShown("#partition")).isTrue();

    lab.run(() -> hidden.set(Set.of()));

    lab.until(() -> lab.isShown("#pause") && lab.isShown("#pace") && lab.isShown("#healAll"));
  }

  @Test
  void whatChangesIsOnDiskWhileTheWindowIsStillOpen() {
    var file = new SettingsFile(directory.resolve("settings.json"));
    lab.run(() -> new SettingsSaver(file, LabSettings.DEFAULT, lab.viewModel(), lab.stage()));

    lab.robot().type(KeyCode.E, KeyCode.T);

    lab.until(() -> !file.load().settings().panes().isBottomShown());
  }

  @Test
  void theSmallestWindowHasTheProjectorOnItsBarAndThenStillAMinusOnEachCard() {
    makeSmallest();

    assertThat(lab.isShown("#projector")).isTrue();
    lab.click("#projector");
    lab.run(() -> lab.viewModel().appearance().scaleProperty().set(1.5));
    lab.until(() -> lab.node("#node-n2").getStyleClass().contains("small"));
    lab.until(() -> lab.isInside("#minus-n2") && lab.areApart("#minus-n2", "#plus-n2"));
    lab.click("#minus-n2");

    lab.untilWords(VERDICT.text("converged", "−1"));
  }

  @Test
  void theCrossOfASmallCardRestartsItsNode() {
    crashOnASmallCard();

    lab.click("#restart-n2");

    lab.until(() -> lab.isShown("#plus-n2"));
  }

  @Test
  void arrowsLeadFromACardThatWasClickedToASmallOneThatIsDown() {
    crashOnASmallCard();

    lab.click("#value-n1");
    lab.robot().push(KeyCode.SHIFT, KeyCode.RIGHT).type(KeyCode.ENTER);

    lab.until(() -> lab.isShown("#plus-n2"));
  }

  @Test
  void aQuestionIsReadToItsEndInHalfOfTheSmallestWindow() {
    var choice = lab.viewModel().choice();
    makeSmallest();
    lab.click("#projector");
    lab.run(() -> choice.askFor(ComparisonVariant.of(Rule.VERSIONED)));

    lab.until(() -> lab.isShown("#twin"));

    lab.increment();
    lab.run(() -> Prompts.ask(lab.viewModel(), () -> {}));
    var question = lab.onFx(lab.viewModel().gate().confirmation().questionProperty()::get);

    lab.until(() ->
        lab.node("#questionText .text") instanceof Text drawn
            && drawn.getText().equals(question)
            && lab.isInside("#questionText")
            && lab.areApart("#questionText", "#restart"));
    lab.click("#keep");
    lab.until(() -> !lab.isShown("#question"));
  }

  private void crashOnASmallCard() {
    makeSmallest();
    lab.click("#projector");
    lab.run(() -> lab.viewModel().appearance().scaleProperty().set(1.5));
    lab.until(() -> lab.node("#node-n2").getStyleClass().contains("small"));
    lab.run(() -> lab.viewModel().nodes().crash("n2"));
    lab.until(() -> lab.isShown("#restart-n2") && lab.isInside("#restart-n2"));
  }

  private void makeSmallest() {
    lab.run(() -> {
      lab.stage().setWidth(LabSettings.MIN_WIDTH);
      lab.stage().setHeight(LabSettings.MIN_HEIGHT);
    });
    lab.until(() -> lab.node("#bar").getLayoutBounds().getWidth() == LabSettings.MIN_WIDTH);
  }
}
