package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DirectionTest {
  private static final String WORD = "שלום";
  private static final Texts TEXTS = Texts.of(Quantities.class);

  @AfterEach
  void reset() {
    Direction.setIsolatesQuotes(false);
  }

  @Test
  void aSentenceIsolatesOnlyRightToLeftArgumentsAndOnlyForAWindow() {
    var inTerminal = TEXTS.get("ambiguous", WORD);
    var latin = TEXTS.get("ambiguous", "hello");
    Direction.setIsolatesQuotes(true);

    var inWindow = TEXTS.get("ambiguous", WORD);

    assertThat(inTerminal).contains(WORD).doesNotContain("\u2068");
    assertThat(inWindow).contains("\u2068" + WORD + "\u2069");
    assertThat(Printable.line(inWindow)).isEqualTo(inWindow);
    assertThat(Language.inEnglish(() -> TEXTS.get("ambiguous", WORD))).doesNotContain("\u2068");
    assertThat(TEXTS.get("ambiguous", "hello")).isEqualTo(latin);
    Direction.setIsolatesQuotes(false);
    assertThat(Printable.line(inWindow)).isEqualTo(inTerminal);
  }

  @Test
  void aBrowserGetsAMarkOnlyWhereIdsBeginARightToLeftLine() {
    assertThat(Direction.marked("n1 = " + WORD + "\nn1 " + WORD))
        .isEqualTo("n1 = " + WORD + "\n\u200fn1 " + WORD);
  }

  @Test
  void aLabelTakesTheDirectionOfItsText() {
    assertThat(Direction.isRightToLeft(Direction.labelled("A: ", WORD))).isTrue();
    assertThat(Direction.labelled("A: ", "yes")).isEqualTo("A: yes");
  }
}
