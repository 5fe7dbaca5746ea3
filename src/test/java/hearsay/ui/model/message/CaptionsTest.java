package hearsay.ui.model.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CaptionsTest {
  @Test
  void feedbackYieldsToTheNextActionButOtherOffersStay() {
    assertThat(survivesTheNextAction(new Caption.Nothing())).isFalse();
    assertThat(survivesTheNextAction(new Caption.StartDiscovery())).isTrue();
  }

  private static boolean survivesTheNextAction(Caption.Action action) {
    var captions = new Captions();
    captions.offer("Done", action);
    captions.onFrame(0);
    captions.withdrawOutdated();
    return captions.currentProperty().get().isShown();
  }
}
