package hearsay.journal.text;

import static hearsay.base.text.Wording.EVENT_TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.fault.LinkFaults;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultWordsTest {
  @Test
  void namesEachFaultAndTimesAsTheyAreSeen() {
    var all = new LinkFaults(true, 100_000_000, 5_000_000, 0.2, 0.05, 0.125);

    assertThat(FaultText.of(all, 0.5))
        .isEqualTo(
            String.join(
                ", ",
                EVENT_TEXT.text("faults.cut"),
                EVENT_TEXT.text("faults.late", EVENT_TEXT.text("millis", 200)),
                EVENT_TEXT.text("faults.jitter", EVENT_TEXT.text("millis", 10)),
                EVENT_TEXT.text("faults.loses", EVENT_TEXT.text("percent", 20)),
                EVENT_TEXT.text("faults.doubles", EVENT_TEXT.text("percent", 5)),
                EVENT_TEXT.text("faults.reorders", EVENT_TEXT.text("percent", 12.5))));
    assertThat(FaultText.of(LinkFaults.NONE, 1)).isEqualTo(EVENT_TEXT.text("faults.none"));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0.1234, 0.123", "33.333, 33.3", "12345.6, 12346", "100, 100", "200.0, 200"})
  void numbersHaveThreeDigitsAndAllBeforeThePoint(double value, String text) {
    assertThat(FaultText.number(value)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "1, share.all, 0, 0",
    "0.2, share.few, 5, 0",
    "0.3, share.most, 3, 10",
    "0.4, share.most, 4, 10",
    "0.5, share.few, 2, 0",
    "0.95, share.most, 19, 20",
    "0.75, share.most, 3, 4"
  })
  void chancesAreToldAsShares(double probability, String key, int first, int second) {
    assertThat(FaultText.share(probability)).isEqualTo(EVENT_TEXT.text(key, first, second));
  }

  @ParameterizedTest
  @CsvSource({"1, 200", "0.0333, 1200", "0.5, 0.5"})
  void realAndClusterTimeLeadBackToEachOther(double rate, double millis) {
    var cluster = FaultText.clusterNanos(millis, rate);

    assertThat(FaultText.number(FaultText.realMillis(cluster, rate)))
        .isEqualTo(FaultText.number(millis));
  }
}
