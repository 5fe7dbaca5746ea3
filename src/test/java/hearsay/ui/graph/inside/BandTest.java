package hearsay.ui.graph.inside;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.presentation.InsideSubject;
import org.junit.jupiter.api.Test;

class BandTest {
  private static final Box STAGE = new Box(0, 0, 1366, 640);

  private static Band band(Box stage, InsideSubject subject) {
    return Band.of(stage, subject, /* clusterHasServer= */ true, 20);
  }

  @Test
  void theSubjectOfASceneStandsAloneAndIsLarger() {
    var all = band(STAGE, InsideSubject.ALL);
    var bytes = band(STAGE, InsideSubject.BYTES);
    var server = band(STAGE, InsideSubject.SERVER);

    assertThat(bytes.server().width()).isZero();
    assertThat(server.bytes().width()).isZero();
    assertThat(server.server()).isEqualTo(bytes.bytes());
    assertThat(server.server().width()).isEqualTo(all.server().right() - all.bytes().x());
    assertThat(server.server().height()).isGreaterThan(1.5 * all.server().height());
  }

  @Test
  void withoutAPanelTheCardsGetTheWholeStage() {
    assertThat(band(STAGE, InsideSubject.NODES).rest()).isEqualTo(STAGE);
    assertThat(Band.of(STAGE, InsideSubject.SERVER, /* clusterHasServer= */ false, 20).rest())
        .isEqualTo(STAGE);
  }

  @Test
  void theSubjectGivesWayToAQuestionSoThatTheCardsStayStill() {
    var belowChoices = new Box(0, 110, 1366, 530);

    assertThat(band(belowChoices, InsideSubject.BYTES).rest())
        .isEqualTo(band(STAGE, InsideSubject.BYTES).rest());
  }
}
