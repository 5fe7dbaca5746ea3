package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParagraphTest {
  /// Every character is one unit wide.
  private static List<Paragraph.Line> lines(String text, double width, int maxLines) {
    return new Paragraph(hebrew(text), String::length).lines(width, maxLines);
  }

  /// Capitals stand for Hebrew letters, so that an editor does not reorder the examples.
  private static String hebrew(String text) {
    return shifted(text, 'A', 'א');
  }

  private static String seen(Paragraph.Line line) {
    return shifted(String.join("", line.pieces()), 'א', 'A');
  }

  private static String shifted(String text, char from, char to) {
    var result = new StringBuilder();
    text.chars()
        .map(it -> it >= from && it < from + 26 ? it - from + to : it)
        .forEach(result::appendCodePoint);
    return result.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "plain (text).|plain (text).",
        "AB n3. CD, EF?|?EF ,CD .n3 AB",
        "AB (CD 12) EF|EF (12 CD) AB",
        "n1, n3 AB CD.|.CD AB n1, n3",
        "n1 = AB|n1 = AB",
        "see AB CD.|see CD AB.",
        "\u200eAB\u200e→\u200eCD\u200e: 3|AB→CD: 3",
        "\u2068AB n3?\u2069 is open.|?n3 AB is open.",
        "\u200fgit AB.|.AB git",
        "\u202eabc\u202c def|abc def",
        "\u2069\u202cAB\u061c \u2067CD.|.CD AB"
      })
  void wordsAndPunctuationAreSeenInTheirOrder(String written, String expected) {
    assertThat(lines(written, 100, 1)).map(ParagraphTest::seen).containsExactly(expected);
  }

  @Test
  void everyLineHasTheDirectionOfItsParagraph() {
    assertThat(lines("ABCD EFG n3. HI?", 8, 9))
        .allMatch(Paragraph.Line::isRightToLeft)
        .map(ParagraphTest::seen)
        .containsExactly("EFG ABCD", "?HI .n3");
  }

  @Test
  void aNonJoinerOnlySeparatesTwoPieces() {
    assertThat(lines("می\u200cرود", 100, 1).getFirst().pieces()).containsExactly("رود", "می");
  }

  @Test
  void theLastLineThatIsAllowedEndsWithAnEllipsis() {
    assertThat(lines("ABC DEF GHI", 5, 2)).map(ParagraphTest::seen).containsExactly("ABC", "…DEF");
  }

  @Test
  void noWidthLosesACharacterOrOverfillsALine() {
    var text = "ABCDEFGH n3. (IJ 12), KLM?";
    for (int width = 0; width < 30; width++) {
      int room = Math.max(1, width);
      var lines = lines(text, width, Integer.MAX_VALUE);

      assertThat(lines).allMatch(line -> line.width() <= room);
      assertThat(String.join("", lines.stream().map(Paragraph.Line::text).toList()))
          .isEqualTo(hebrew(text));
    }
  }
}
