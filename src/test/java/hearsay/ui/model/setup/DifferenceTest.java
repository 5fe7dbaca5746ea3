package hearsay.ui.model.setup;

import static hearsay.base.text.Wording.BUGS;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.InjectedBug;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DifferenceTest {
  @ParameterizedTest
  @CsvSource({"EARLY_ACK, early-ack.name", "AMNESIA, amnesia.name", "ADDITION,"})
  void aMistakeThatGoesWithTheLogIsNamedInItsPlace(InjectedBug mistake, String name) {
    assertThat(ComparisonVariant.Aspect.LOG.text(ClusterSettings.of(2).withBug(mistake)))
        .isEqualTo(
            name == null
                ? LAB.text("difference.no_log")
                : LAB.text("difference.wrong", BUGS.text(name)));
  }
}
