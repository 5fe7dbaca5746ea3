package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedAnswerTest {
  private static final List<LocalizedText> OPTIONS =
      List.of(
          new LocalizedText(Map.of("en", "No", "de", "Nein", "tr", "Hayır")),
          new LocalizedText(Map.of("en", "Yes")),
          new LocalizedText(Map.of("en", "A few more")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          NUMBER @ 1200 @ 1,200|1.200|1\u202f200|1’200|+1200|1200.|„1200“|1.200,00|１２００|١٢٠٠
          NUMBER @ 4 @ 4.0|four|DÖRT|4 clicks|4   both count|4 (both)|4, because 2+2|Antwort: 4
          NUMBER @ -3 @ −3|–3|- 3
          NUMBER @ ? @ 4.5|1,20|1,200.300|2³|4 or 5|4  5|4 (or 5)|4 - 1|4?|not 4|4  (no, 5)|4  sorry, 5
          CHOICE @ 1 @ A|a)|(A)|1.|nein|HAYIR|A) No|Option A|A   nothing is lost
          CHOICE @ 3 @ A few more|C - a few more
          CHOICE @ ? @ D|0|A) Yes|A (Yes)|A B|A  B|A guess|A  no wait, C|A (hmm, I mean B)
          NODE @ n3 @ N3|3|“n3”|Knoten 3|node n3|n3  n3 is alone
          NODE @ ? @ n1 n2|n1  n2|1-2|the last
          LINK @ n1–n3 @ n3-n1|n1 – n3|1 3|n1<->n3|n1 und n3|n1-n3   it is cut
          SIDE @ n1, n2 @ n2 n1|{n1, n2}|1 ve 2|n1  n2   both
          SIDE @ ? @ n1-n3|12|n1  n2 or n3
          ORDER @ 2, 1, 3 @ B A C|bac|2,1,3|B < A < C|Yes, No, A few more
          ORDER @ ? @ B A|B B C
          """)
  void readsEverySpellingAndGuessesNothing(Form form, String expected, String spellings) {
    for (var typed : spellings.split("\\|", -1)) {
      var read =
          new TypedAnswer(form, OPTIONS, 0)
              .parse(typed)
              .map(value -> value instanceof Value.Count(var n) ? n.toString() : value.text());
      assertThat(read.orElse("?")).as(typed).isEqualTo(expected);
    }
  }

  @Test
  void numberThatIsAlsoTheTextOfAnotherOptionIsAmbiguous() {
    var parser =
        new TypedAnswer(
            Form.CHOICE,
            List.of(new LocalizedText(Map.of("en", "2")), new LocalizedText(Map.of("en", "1"))),
            0);

    assertThat(parser.parse("2")).isEmpty();
    assertThat(parser.parse("B")).contains(new Value.Count(BigInteger.TWO));
  }
}
