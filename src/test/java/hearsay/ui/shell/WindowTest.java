package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.SHELL;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import java.util.Collections;
import java.util.List;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testfx.util.WaitForAsyncUtils;

/// The real window over real sockets, by mouse and keyboard, on the headless platform.
@Tag("long")
class WindowTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void plusOnOneNodeIsFollowedByEveryLabel() {
    lab.click("#plus-n1");

    lab.until(() -> lab.values().equals(all(1)));
    lab.untilWords(VERDICT.text("converged", 1));
    lab.until(() -> lab.shownValues().equals(List.of("1", "1", "1", "1", "1")));
  }

  @Test
  void twoHalvesDriftApartAndReuniteWithTheSum() {
    lab.click("#partition");
    lab.click("#halves");
    lab.untilSnapshot(now -> now.groups().size() == 2);
    assertThat(lab.severed()).isNotEmpty();
    assertThat(lab.severed()).allSatisfy(link -> assertThat(lab.sockets(link)).isZero());

    var order = lab.onFx(() -> lab.viewModel().partitions().leftToRight());
    lab.click("#plus-" + order.getFirst());
    lab.click("#plus-" + order.getLast());
    lab.click("#plus-" + order.getLast());
    lab.untilSnapshot(now -> Verdict.of(now) instanceof Verdict.Partitioned);
    var left = lab.groupOf(order.getFirst());
    assertThat(left).doesNotContain(order.getLast());
    lab.untilSnapshot(now -> now.groups().getFirst().members().contains(order.getFirst()));
    var twoTruths =
        LabOnScreen.NODES.stream().map(node -> left.contains(node) ? "1" : "2").toList();
    lab.until(() -> lab.shownValues().equals(twoTruths));
    lab.until(() -> lab.text("#words").matches(LAB.pattern("verdict.partitioned", ANY)));

    lab.click("#healAll");
    lab.until(() -> lab.shownValues().equals(List.of("3", "3", "3", "3", "3")));
    lab.until(
        () -> lab.text("#words").contains(" = 3") && lab.text("#detail").contains("max(0, 2) = 2"));
  }

  @Test
  void noticesLeaveTheGraphItsRoom() {
    double height = lab.onFx(() -> graphHeight());

    lab.run(() -> {
      for (int count = 0; count < Notices.MAX_NOTICES; count++) {
        lab.viewModel().notices().add(Notice.warning("a long story, ".repeat(20) + count, "Wait."));
      }
    });
    lab.until(() -> lab.isShown("#dismiss"));

    assertThat(lab.onFx(() -> graphHeight())).isEqualTo(height);
    lab.click("#dismiss");
    lab.until(() -> lab.text("#dismiss").equals(SHELL.text("dismiss", 1)));
  }

  @Test
  void aNoticeBorrowsTheLineAndLeavesTheHeadline() {
    lab.run(() -> lab.viewModel().notices().failedToStart("no ports"));
    lab.until(() -> lab.text("#captionText").contains("no ports") && !lab.isShown("#detail"));
    lab.untilWords(LAB.text("invite"));

    lab.click("#dismiss");
    lab.until(() -> lab.isShown("#detail"));
  }

  @Test
  void whyCoversNoNodeAndLeavesTheBarInPlace() {
    var bar = lab.onFx(() -> lab.node("#pill").localToScene(0, 0));

    lab.click("#why");
    lab.until(() -> lab.isShown("#whyPanel"));

    lab.until(() ->
        LabOnScreen.NODES.stream().allMatch(node -> lab.areApart("#whyPanel", "#node-" + node)));
    assertThat(lab.onFx(() -> lab.node("#pill").localToScene(0, 0))).isEqualTo(bar);
  }

  private double graphHeight() {
    lab.stage().getScene().getRoot().applyCss();
    lab.stage().getScene().getRoot().layout();
    return lab.node("#stage").getLayoutBounds().getHeight();
  }

  @Test
  void whyOffersTheLinksToHeal() {
    lab.click("#partition");
    lab.click("#halves");
    lab.click("#plus-n1");
    lab.untilSnapshot(now -> Verdict.of(now) instanceof Verdict.Partitioned);

    lab.click("#why");
    lab.until(() -> lab.isShown("#heal"));
    lab.click("#heal");

    lab.until(() -> lab.values().equals(all(1)));
  }

  @Test
  void partZeroLosesOneOfTwoConcurrentIncrementsAndTheVerdictNamesIt() {
    lab.increment();
    lab.run(() -> {
      var choice = lab.viewModel().choice();
      Prompts.ask(lab.viewModel(), () -> choice.askFor(Rule.VERSIONED));
    });
    lab.until(() -> lab.node("#keep").isFocused());
    // From the last answer Tab leads to the first.
    lab.robot().type(KeyCode.TAB).type(KeyCode.SPACE);
    lab.untilSnapshot(now -> now.rule() == Rule.VERSIONED && now.nodes().size() == 5);

    arm("n2", 1);
    arm("n4", 1);
    lab.click("#fire");

    lab.untilSnapshot(now -> Verdict.of(now) instanceof Verdict.AgreeButWrong);
    lab.until(() -> lab.text("#words").equals(VERDICT.text("wrong", 2, 3)));
    var status = lab.viewModel().verdict().verdictProperty();
    lab.until(() -> !status.get().detail().matches(LAB.pattern("merge.overwrite", ANY, ANY, ANY)));
    assertThat(lab.onFx(() -> status.get().detail()))
        .matches(LAB.pattern("merge.tied", "n2 and n4", 2));
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(DetailLevel.EXPLORE));
    lab.run(() -> lab.stage().setWidth(LabSettings.MIN_WIDTH));
    lab.until(() -> lab.isInside("#pill") && lab.areApart("#pill", "#rightPane"));
  }

  @Test
  void whatCtrlAndDigitsArmEnterFiresAndTheButtonHasThePlaceForItselfUntilThen() {
    lab.run(() -> lab.viewModel().captions().showText("Aim"));
    lab.until(() -> lab.isShown("#captionText"));
    lab.robot().press(KeyCode.CONTROL).type(KeyCode.DIGIT1, KeyCode.DIGIT3);
    lab.robot().release(KeyCode.CONTROL);
    lab.until(() -> lab.isShown("#fire") && !lab.isShown("#captionText"));

    lab.robot().type(KeyCode.ENTER);

    lab.until(() -> lab.values().equals(all(2)));
    lab.until(() -> !lab.isShown("#fire"));
  }

  @Test
  void digitsCountAndWithShiftSubtract() {
    lab.robot().type(KeyCode.DIGIT2, KeyCode.DIGIT2);
    lab.robot().press(KeyCode.SHIFT).type(KeyCode.DIGIT5).release(KeyCode.SHIFT);

    lab.until(() -> lab.values().equals(all(1)));
    lab.untilSnapshot(now -> now.operations().decrements().intValue() == 1);
  }

  @Test
  void aDigitHeldDownCountsOnce() {
    // The robot gives no repeats, as a keyboard does whose key stays down.
    fire(KeyEvent.KEY_PRESSED, KeyCode.DIGIT1);
    fire(KeyEvent.KEY_PRESSED, KeyCode.DIGIT1);
    fire(KeyEvent.KEY_RELEASED, KeyCode.DIGIT1);
    lab.robot().type(KeyCode.DIGIT2);

    lab.until(() -> lab.values().equals(all(2)));
  }

  @Test
  void spacePausesWhateverHasTheFocus() {
    lab.click("#plus-n1");
    lab.untilSnapshot(now -> now.operations().increments().intValue() == 1);
    lab.run(() -> {
      lab.stage().getScene().lookup("#plus-n1").requestFocus();
    });

    lab.robot().type(KeyCode.SPACE);

    lab.untilSnapshot(ClusterSnapshot::isPaused);
    lab.until(() -> lab.text("#pause").equals(SHELL.text("play")));
    assertThat(lab.viewModel().snapshotProperty().get().operations().increments()).isEqualTo(1);
    lab.robot().type(KeyCode.SPACE);
    lab.untilSnapshot(now -> !now.isPaused());
  }

  @Test
  void backTakesACutBack() {
    lab.click("#partition");
    lab.click("#isolate-n3");
    lab.untilSnapshot(now -> now.groups().size() == 2);
    lab.click("#stepBack");

    lab.untilSnapshot(now -> now.groups().size() == 1);
  }

  @Test
  void letterKeysChangeLevelAndProjectorAndQuestionMarkShowsTheSheet() {
    lab.robot().type(KeyCode.E);
    lab.until(() -> lab.viewModel().appearance().levelProperty().get() == DetailLevel.EXPLORE);
    lab.robot().type(KeyCode.P);
    lab.until(() -> lab.viewModel().appearance().projectorProperty().get());
    lab.robot().type(KeyCode.P, KeyCode.L);
    lab.until(() -> !lab.viewModel().appearance().projectorProperty().get());
    lab.robot().type(KeyCode.F1);
    lab.until(() -> lab.isShown("#keys"));
    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown("#keys"));
  }

  @Test
  void aNarrowWindowKeepsWhatATeacherNeedsMost() {
    for (var level : DetailLevel.values()) {
      for (var isProjector : List.of(false, true)) {
        lab.run(() -> {
          lab.viewModel().appearance().levelProperty().set(level);
          lab.viewModel().appearance().projectorProperty().set(isProjector);
          lab.stage().setWidth(800);
          lab.stage().setHeight(600);
        });
        lab.showControls();
        WaitForAsyncUtils.waitForFxEvents();

        for (var id : List.of("#pause", "#partition", "#healAll", "#stageDiagram", "#pill")) {
          lab.until(() -> lab.isInside(id));
        }
      }
    }
  }

  private void fire(EventType<KeyEvent> type, KeyCode key) {
    lab.run(() ->
        Event.fireEvent(
            lab.stage().getScene(),
            new KeyEvent(type, "", key.getName(), key, false, false, false, false)));
  }

  private void arm(String node, int amount) {
    lab.run(() -> lab.viewModel().operations().arm(node, amount));
  }

  private static List<Long> all(long value) {
    return Collections.nCopies(5, value);
  }
}
