package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.ClusterSettings;
import hearsay.node.Mistake;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DifferenceTest {
  @ParameterizedTest
  @CsvSource({
    "HASTE, Wrong: Acknowledge before fsync",
    "AMNESIA, Wrong: Amnesia",
    "ADDITION, no log"
  })
  void aMistakeThatGoesWithTheLogIsNamedInItsPlace(Mistake mistake, String name) {
    assertThat(Difference.Aspect.LOG.words(ClusterSettings.of(2).withMistake(mistake)))
        .isEqualTo(name);
  }
}
