package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {me: n1, s: {a: 1, b: 2}} | {s: {b: 2, a: 1}, me: n2} | [me]       | n1       | n2
          ({'a': [1, 2]}, 3)        | ({'a': [1, 5]}, 4)        | [0]['a'][1] | 2       | 5
          S[up={a=1}, down={}]      | S[up={a=1}, down={b=0}]   | .down[b]   | ""       | 0
          Counter({('a', 1): 2})    | Counter({('a', 1): 3})    | [('a', 1)] | 2        | 3
          T(s={('a', 1), ('b', 2)}) | T(s={('b', 2)})           | .s         | ('a', 1) | ""
          {Tag(n=1), Tag(n=1)}      | {Tag(n=1)}                | ""         | Tag(n=1) | ""
          {'a:(,': 1}               | {'a:(,': 2}               | ['a:(,']   | 1        | 2
          [a=1, b=1]                | [b=1, a=1]                | [0]        | a=1      | b=1
          [x]                       | [x, x]                    | [1]        | ""       | x
          """)
  void namesThePlaceAndBothValues(String a, String b, String path, String one, String other) {
    assertThat(Difference.between(a, b).mismatch()).contains(new Mismatch(path, one, other));
  }

  @Test
  void longValuesAreShownWhereTheyDiffer() {
    var one = "x".repeat(500) + "A";
    var other = "x".repeat(500) + "B";

    var where = Difference.between(one, other).where(Detail.NONE, one, Detail.NONE, other);

    assertThat(where.orElseThrow().text()).contains("xA", "xB");
  }
}
