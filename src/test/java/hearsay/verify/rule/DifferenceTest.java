package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DifferenceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Tag()                       | Tag()                       | INVISIBLE
          ([('a', 1), ('b', 2)], [])  | ([('b', 2), ('a', 1)], [])  | ORDER
          State[adds=[x, y], gone=[]] | State[adds=[y, x], gone=[]] | ORDER
          [('a', 1)]                  | [('a', 1), ('a', 1)]        | DUPLICATES
          {'n1': 1}                   | {'n1': 1, 'n2': 0}          | EMPTY_ENTRY
          {}                          | {'milk': set()}             | EMPTY_ENTRY
          {'n1': 1, 'n2': 2}          | {'n1': 2, 'n2': 1}          | CONTENT
          {'n1': 1}                   | {'n1': 1, 'n2': 10}         | CONTENT
          a) ((                       | [b,                         | CONTENT
          """)
  void namesTheKindOfDifference(String one, String other, Difference.Kind kind) {
    assertThat(Difference.between(one, other).kind()).isEqualTo(kind);
  }

  @Test
  void narrowsDownToThePartThatDiffers() {
    assertThat(Difference.between("{me: n1, sums: {a: 1, b: 2}}", "{sums: {b: 2, a: 1}, me: n2}"))
        .isEqualTo(new Difference(Difference.Kind.CONTENT, "me: n1", "me: n2"));
  }
}
