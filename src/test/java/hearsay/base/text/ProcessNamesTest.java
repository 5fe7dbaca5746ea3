package hearsay.base.text;

import static hearsay.base.text.ProcessNames.verbatim;
import static org.assertj.core.api.Assertions.assertThat;

import java.text.Bidi;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessNamesTest {
  private static final ProcessNames NAMES = new ProcessNames(List.of("P", "Q"));

  @ParameterizedTest
  @CsvSource({
    "n1 told n2., P told Q.",
    "n1→n2 n1’s n2′ n1·2, P→Q P’s Q′ P·2",
    "n3 n12 Köln1 n1.wal, n3 n12 Köln1 n1.wal",
    "n1=n2, P=n2"
  })
  void onlyWholeIdsBecomeNames(String text, String expected) {
    assertThat(NAMES.in(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"New_York, New York", "A_B_2, A B 2", "Last_, Last_", "Old_n2, Old_n2"})
  void peopleReadASpaceWhereNotationHasAnUnderscore(String word, String shown) {
    var names = new ProcessNames(List.of(word, "Q"));

    assertThat(names.in(names.in("n1+1"))).isEqualTo(shown + "+1");
    assertThat(names.inNotation("n1+1")).isEqualTo(word + "+1");
    assertThat(names.joined(shown + "+1")).isEqualTo(word + "+1");
    assertThat(names.node(shown)).contains("n1");
  }

  @Test
  void offsetOfAClockIsNotJoinedToItsNode() {
    assertThat(new ProcessNames(List.of("P", "P_1")).joined("clock P 1 s fast"))
        .isEqualTo("clock P 1 s fast");
  }

  @Test
  void theUsersOwnWordsStayHoweverOftenATextIsRenamed() {
    assertThat(NAMES.in(() -> "n2, " + NAMES.in(() -> "n1: " + verbatim("{n1: 2}"))))
        .isEqualTo("Q, P: {n1: 2}");
    assertThat(ProcessNames.NONE.in(() -> verbatim("n1"))).isEqualTo("n1");
  }

  @Test
  void anArrowBetweenHebrewNamesKeepsItsDirection() {
    var text = new ProcessNames(List.of("אבי", "דנה")).in("n1→n2");

    assertThat(new Bidi(text, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT).getLevelAt(text.indexOf('→')))
        .isZero();
  }

  @Test
  void aWordThatFitsTwoNamesFindsNeither() {
    assertThat(new ProcessNames(List.of("νόμος", "νομός")).node("ΝΟΜΟΣ")).isEmpty();
  }
}
