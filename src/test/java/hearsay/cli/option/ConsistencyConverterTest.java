package hearsay.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cli.support.CommandTexts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsistencyConverterTest {
  @ParameterizedTest
  @CsvSource({
    "Eventual,1,1",
    "majority,majority,majority",
    "linearizable,majority,linearizable",
    "'2, 1',2,1",
    "'ALL,linearizable',all,linearizable"
  })
  void parsesNamesAndPairs(String text, String write, String read) {
    var consistency = ValueConverters.toConsistency(text);

    assertThat(consistency.write()).hasToString(write);
    assertThat(consistency.read()).hasToString(read);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "2,", "3,2,2", "strong", "linearizable,1"})
  void rejectsAnythingElse(String text) {
    assertThatThrownBy(() -> ValueConverters.toConsistency(text))
        .hasMessage(CommandTexts.get("consistency.invalid", text));
  }
}
