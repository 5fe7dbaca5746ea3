package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageTextTest {
  /// A tilde stands for a space at which no line may break.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "It carries V~=~(2,~0,~0), and n3 has D~=~(10,~0,~0).",
        "pro Knoten: (n1,~n2,~n3)",
        "(1,~1,~0)’dır",
        "max(2,~0) + 1 = 3",
        "a pair (timestamp, replica ID) for $1"
      })
  void onlyVectorsAreKeptOnOneLine(String text) {
    assertThat(PageParts.unbroken(text.replace('~', ' '))).isEqualTo(text.replace('~', '\u00a0'));
  }

  @ParameterizedTest
  @CsvSource({
    "5, 4, turn.done",
    "4, 4, turn.par",
    "3, 4, turn.under_par",
    "0, 4, turn.done",
    "1, 1, turn.done"
  })
  void matchingTheModelSolutionIsPraised(int moves, int par, String key) {
    assertThat(PageView.praiseKey(moves, par)).isEqualTo(key);
  }
}
