package hearsay.journal.event;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class NumberGroupingTest {
  @Test
  void smallNumbersLookAsTheFormatterWouldWriteThem() {
    var before = Language.current();
    try {
      for (var language : Language.ALL) {
        Language.set(language);
        for (int number = -1_100; number <= 1_100; number++) {
          assertThat(NodeNames.number(BigInteger.valueOf(number)))
              .isEqualTo(String.format(language, "%,d", number).replace('-', '−'));
        }
      }
    } finally {
      Language.set(before);
    }
  }
}
