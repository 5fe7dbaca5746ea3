package hearsay.verify.rule.program.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ClassChoiceTest {
  private static final String TYPE = "static final String TYPE = \"counter\";";
  private static final String FUNCTIONS =
      """
      record Op(int amount) {}
      static int empty() { return 0; }
      static int apply(int state, Op op) { return state; }
      static int merge(int a, int b) { return a; }
      static int value(int state) { return state; }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x.java                      | class A { RULE } public class B { RULE }                   | B
          x.java                      | public class B { RULE } class A { RULE }                   | B
          a_101_9001_B-1.java         | class A { RULE } class B { RULE } class C { RULE }         | B
          pn_counter (1).java         | class Counter { RULE } class PnCounter { RULE }            | PnCounter
          B.java                      | public class A { RULE } public class B { RULE }            | B
          B.java                      | class A { RULE int a = B.empty(); } class B { RULE }       | B
          B.java                      | class B { RULE public static class A { RULE } }            | B
          x.java                      | class B { RULE static class A { RULE } }                   | B
          x.java                      | class G { RULE } class Pn { RULE int a = G.merge(1, 2); }  | Pn
          x.java                      | class Tag { TYPE } class B { RULE }                        | B
          Tag.java                    | public class Tag { TYPE } class B { RULE Tag tag; }        | B
          B.java                      | class A { RULE } public class B extends A {}               | B
          Main.java                   | class B { RULE } public class Main { void main() {} }      | B
          Main.java                   | public class Main { static class B { RULE } }              | B
          State.java                  | public class State { void merge() {} } class B { RULE State s; } | B
          x.java                      | RULE void main() {}                                        | $Rule
          B.java                      | class A { RULE } public class B { TYPE }                   | B
          x.java                      | class B { RULE } class A { RULE }                          | java.classes [A, B]
          B.java                      | public class A { RULE } class B { RULE }                   | java.classes [A, B]
          x.java                      | class A { RULE } class B { FUNCTIONS }                     | java.classes [A, B]
          x.java                      | class A { RULE A.Op op; } class B { RULE A.Op op; }        | java.classes [A, B]
          x.java                      | class A { RULE void main() { B.merge(1, 2); } } class B { RULE } | java.classes [A, B]
          x.java                      | class A { RULE int a = B.value(1); } class B { RULE }      | java.classes [A, B]
          M.java                      | public class M { static class A { RULE } static class B { RULE } } | java.classes [A, B]
          B.java                      | class A { RULE } public class B { FUNCTIONS void main() {} } | java.unfinished [B]
          B.java                      | class A { RULE } public class B {}                         | java.unfinished [B]
          B.java                      | public class B { FUNCTIONS }                               | java.type []
          """)
  void choosesTheClassThatIsMeantOrNamesTheCandidates(String file, String code, String expected)
      throws IOException {
    var source =
        code.replace("RULE", "TYPE FUNCTIONS")
            .replace("TYPE", TYPE)
            .replace("FUNCTIONS", FUNCTIONS);
    var loader = new RuleLoader(Compilation.compile(Map.of("name", file, "source", source)));

    String outcome;
    try {
      outcome = new ClassChoice(loader).choose().getSimpleName();
    } catch (Mistake mistake) {
      outcome = mistake.reply().get("error") + " " + mistake.reply().get("arguments");
    }

    assertThat(outcome).isEqualTo(expected);
  }
}
