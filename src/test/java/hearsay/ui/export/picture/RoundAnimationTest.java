package hearsay.ui.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.run.PlayedStory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class RoundAnimationTest {
  @ParameterizedTest
  @CsvSource({"0, 500, 500", "3, 500, 6000", "3, 9000, 9000", "11, 500, 20000"})
  void quickRoundsAreSlowedDown(int rounds, long millis, long played) throws Exception {
    var journal = PlayedStory.of("nodes 2; gossip push; n1+1" + "; round".repeat(rounds));

    assertThat(AnimationExport.playedMillis(journal, 0, journal.end(), millis)).isEqualTo(played);
  }
}
