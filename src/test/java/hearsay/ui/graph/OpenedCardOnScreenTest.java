package hearsay.ui.graph;

import static hearsay.base.text.Wording.CARD_STATE;
import static hearsay.base.text.Wording.OPENED_CARD;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.LabOnScreen;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class OpenedCardOnScreenTest {
  @RegisterExtension final LabOnScreen lab = new LabOnScreen();

  @BeforeEach
  void showInside() {
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.INSIDE));
  }

  private void untilDiskSays(String text) {
    lab.until(() ->
        lab.isShown("#inside-n1") && lab.node("#inside-n1").getAccessibleText().contains(text));
  }

  @Test
  void theButtonsOfOneCardLeadFromNoLogToAReplay() {
    lab.click("#add-logs-n1");
    untilDiskSays(OPENED_CARD.text("log.size", 1));
    assertThat(lab.isShown("#add-logs-n1")).isFalse();
    lab.click("#plus-n1");
    untilDiskSays(OPENED_CARD.text("log.size", 2));

    lab.click("#crash-n1");
    lab.until(() -> lab.text("#emptied-n1").equals(CARD_STATE.text("emptied")));
    assertThat(lab.isShown("#value-n1")).isFalse();

    lab.click("#restart-n1");
    untilDiskSays(OPENED_CARD.text("log.replayed", 2));
    assertThat(lab.text("#value-n1")).isEqualTo("1");
  }

  @Test
  void onlyACrashedNodeWithALogOffersToEraseIt() {
    lab.click("#add-logs-n1");
    untilDiskSays(OPENED_CARD.text("log.size", 1));
    assertThat(lab.isShown("#erase-n1")).isFalse();
    lab.click("#crash-n1");

    lab.click("#erase-n1");

    untilDiskSays(OPENED_CARD.text("log.erased"));
    assertThat(lab.isShown("#erase-n1")).isFalse();
    assertThat(lab.onFx(() -> lab.viewModel().nodes().canErase("n1"))).isFalse();

    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.GRAPH));
    lab.until(() -> lab.isShown("#disk-n1"));
    assertThat(lab.text("#disk-n1")).isEqualTo(Texts.of(GraphView.class).get("disk.erased"));
    assertThat(lab.isShown("#value-n1")).isFalse();
  }

  @Test
  void aVersionedCounterShowsItsVersionBesideItsValue() {
    lab.run(() -> lab.viewModel().choice().askFor(Rule.VERSIONED));
    lab.until(() -> lab.isShown("#version-n1"));

    lab.click("#plus-n1");
    lab.click("#plus-n1");
    lab.click("#minus-n1");

    lab.until(() -> lab.text("#version-n1").equals("3"));
    assertThat(lab.text("#value-n1")).isEqualTo("1");
  }

  @Test
  void aClickOnTheDiskSelectsItsNode() {
    lab.until(() -> lab.isShown("#add-logs-n2"));
    var _ = lab.center("n2");
    var offer = lab.node("#add-logs-n2");

    lab.click(lab.onFx(() -> offer.localToScreen(0, 2 * offer.getLayoutBounds().getHeight())));

    lab.until(() -> lab.viewModel().selection().selectedNodeProperty().get().equals("n2"));
    assertThat(lab.now().environment().isLogged()).isFalse();
  }

  @Test
  void aCartIsOfferedNoLog() {
    lab.until(() -> lab.isShown("#add-logs-n1"));

    lab.run(() -> lab.viewModel().choice().askFor(Rule.CARTS.getFirst()));

    lab.until(() -> lab.isShown(".cart-face") && lab.isShown("#crash-n1"));
    assertThat(lab.isShown("#add-logs-n1")).isFalse();
  }
}
