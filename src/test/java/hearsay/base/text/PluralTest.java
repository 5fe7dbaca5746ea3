package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.inspector.InspectorViewModel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluralTest {
  @ParameterizedTest
  @CsvSource({"0, 0 updates", "1, 1 update", "2, 2 updates"})
  void onlyOneTakesTheSingular(int count, String text) {
    assertThat(Texts.of(InspectorViewModel.class, "cart").get("updates", count)).isEqualTo(text);
  }
}
