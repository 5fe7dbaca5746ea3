package hearsay.ui.graph.inside;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.presentation.InsideSubject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(ints = {1024, 1366})
  void theSubjectGivesWayToAQuestionSoThatTheCardsStayStill(int width) {
    var belowChoices = new Box(0, 100, width, 540);

    assertThat(band(belowChoices, InsideSubject.BYTES).rest())
        .isEqualTo(band(new Box(0, 0, width, 640), InsideSubject.BYTES).rest());
  }
}
