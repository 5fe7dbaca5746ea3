package hearsay.ui.faults;

import static hearsay.base.text.Wording.EVENT_TEXT;
import static hearsay.base.text.Wording.FAULTS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.journal.event.Link;
import hearsay.ui.BlockedHistory;
import hearsay.ui.Untranslated;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.selection.Selection;
import java.io.IOException;
import java.util.Locale;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
@Tag("long")
class FaultsPaneTest {
  private static final Link LINK = new Link("n1", "n2");

  private PulsedLab pulsed;
  private LabViewModel lab;
  private FaultsPane pane;

  @Start
  void start(Stage stage) throws IOException {
    pulsed = new PulsedLab();
    lab = pulsed.model();
    pane =
        new FaultsPane(
            new FaultsViewModel(
                lab.links(),
                lab.partitions(),
                lab.gate(),
                lab.selection(),
                lab.snapshotProperty(),
                lab.pulses()));
    pulsed.pulse();
    stage.setScene(new Scene(pane, 340, 700));
    stage.setX(0);
    stage.setY(0);
    stage.show();
  }

  @AfterEach
  void close(FxRobot robot) {
    robot.interact(() -> CurrentLanguage.set(Locale.ENGLISH));
    lab.close();
  }

  private Button button(String id) {
    return (Button) pane.lookup(id);
  }

  private TextField field(String id) {
    return (TextField) pane.lookup(id);
  }

  @Test
  void whatIsTypedIsPreviewedAndApplied(FxRobot robot) {
    robot.interact(() -> {
      lab.selection().selectionProperty().set(new Selection.Direction(LINK));
      field("#faultLoss").setText("20");
      pulsed.pulse();
    });

    assertThat(((ToggleButton) pane.lookup("#scope-ONE_WAY")).isSelected()).isTrue();
    assertThat(((Label) pane.lookup("#faultsPreview")).getText())
        .contains(EVENT_TEXT.text("share.few", 5));
    robot.interact(() -> {
      button("#faultsApply").fire();
      pulsed.pulse();
    });

    assertThat(lab.cluster().faults(LINK).loss()).isEqualTo(0.2);
    assertThat(((ListView<?>) pane.lookup("#faultyLinks")).getItems()).hasSize(1);
    assertThat(button("#faultsApply").isDisabled()).isTrue();
  }

  @Test
  void aWrongNumberIsSaidBesideItsField(FxRobot robot) {
    robot.interact(() -> {
      field("#faultLatency").setText("soon");
      pulsed.pulse();
    });

    assertThat(pane.lookupAll(".error"))
        .filteredOn(node -> node.isVisible())
        .extracting(node -> ((Label) node).getText())
        .containsExactly(FAULTS.text("wrong.number", "60000"));
    assertThat(button("#faultsApply").isDisabled()).isTrue();
  }

  @Test
  void whereTheRunCannotContinueAllIsDisabledAndItSaysWhy(FxRobot robot) {
    robot.interact(() -> {
      lab.timeline().seek(2);
      lab.gate().follow(new BlockedHistory());
      pulsed.pulse();
    });

    assertThat(field("#faultLoss").isDisabled()).isTrue();
    assertThat(((Label) pane.lookup("#faultsObstacle")).getText()).contains(BlockedHistory.REASON);
  }

  @Test
  void nothingIsSaidOfFramesWhileNoneIsSelected() {
    assertThat(button("#dropFrame").getParent().getParent().isVisible()).isFalse();
  }

  @Test
  void whenTheLanguageChangesAllItsWordsDo(FxRobot robot) {
    robot.interact(() -> {
      lab.selection().selectionProperty().set(new Selection.Direction(LINK));
      field("#faultLoss").setText("-1");
      pulsed.pulse();
      CurrentLanguage.set(Language.PSEUDO);
      pulsed.pulse();
    });

    assertThat(Untranslated.in(pane, "ms")).isEmpty();
  }
}
