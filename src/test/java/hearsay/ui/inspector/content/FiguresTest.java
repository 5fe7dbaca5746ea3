package hearsay.ui.inspector.content;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.format.TimeFormat;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FiguresTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 µs",
    "85_000, 85 µs",
    "1_200_000, 1.2 ms",
    "40_900_000, 41 ms",
    "1_400_000_000, 1.40 s",
    "125_000_000_000, 2 min 5 s"
  })
  void aSpanIsSaidInTheUnitThatFits(String nanos, String words) {
    assertThat(TimeFormat.span(Long.parseLong(nanos.replace("_", "")))).isEqualTo(words);
  }

  @Test
  void momentsAndAgesAreMinutesAndSeconds() {
    assertThat(TimeFormat.moment(72_150_000_000L)).isEqualTo("1:12.1");
    assertThat(TimeFormat.since(14_900, 1_000)).isEqualTo("0:14");
  }

  @Test
  void numbersHaveARealMinusSign() {
    assertThat(InspectorFormat.number(BigInteger.valueOf(-3))).isEqualTo("−3");
  }

  @Test
  void anIncarnationIsKnownByItsLastDigits() {
    assertThat(
            InspectorFormat.actor(
                new ActorId("n4", 0x1234_5678_9abc_3f2aL), Replicas.of(ClusterSnapshot.EMPTY)))
        .isEqualTo("n4 #3f2a");
  }
}
