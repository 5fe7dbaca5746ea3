package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.applied;
import static hearsay.verify.rule.program.Programs.faultOf;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.rule.RuleFault.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How a rule in plain Java loads and ends. Each case starts a JVM.
class JavaFileTest {
  private static final String RULE =
      """
      static final String TYPE = "counter";
      record Op(int amount) {}
      static int empty() { return 0; }
      static int apply(int state, Op op) { return state + op.amount(); }
      static int merge(int a, int b) { return a; }
      static int value(int state) { return state; }
      """;

  @TempDir Path folder;

  private Path write(String text, String replacement) throws IOException {
    var source = "class Sum { " + RULE.replace(text, replacement) + "}";
    return Files.writeString(folder.resolve("Rule.java"), source);
  }

  @Test
  void compilerErrorNamesItsLineAndSymbol() throws IOException {
    var file = write("return a;", "return maximum(a, b);");

    var fault = faultOf(() -> Programs.start(file));

    assertThat(fault.kind()).isEqualTo(Kind.SYNTAX);
    assertThat(fault.line()).hasValue(5);
    assertThat(fault.getMessage()).startsWith("Rule.java").contains("maximum(int,int)");
  }

  @Test
  @Tag("long")
  void compactSourceFileNeedsNoClass() throws IOException {
    var file = Files.writeString(folder.resolve("1.java"), "\uFEFF" + RULE + "void main() {}");

    try (var program = Programs.start(file)) {
      assertThat(applied(program, 7).value().text()).isEqualTo("7");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TYPE             | KIND                | MISSING   | String TYPE
          static int merge | int merge           | MISSING   | static int merge(int a, int b)
          (int amount)     | (int amount, int n) | MISSING   | int n
          "counter"        | "".substring(1)     | EXCEPTION | StringIndexOutOfBounds
          """)
  @Tag("long")
  void loadFailureNamesItsCause(String text, String replacement, Kind kind, String cause)
      throws IOException {
    var file = write(text, replacement);

    var fault = faultOf(() -> Programs.start(file));

    assertThat(fault.kind()).isEqualTo(kind);
    assertThat(fault.getMessage()).contains(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          while (true) {}                     | TIMEOUT
          return new long[1 << 28].length;    | TOO_LARGE
          System.exit(3); return 0;           | EXIT
          """)
  @Tag("long")
  void limitEndsTheProgramAndNamesTheLine(String body, Kind kind) throws IOException {
    try (var program = RuleProgram.start(RuleSource.ofFile(write("return 0;", body), null))) {
      var fault = faultOf(program::empty);

      assertThat(fault.kind()).isEqualTo(kind);
      assertThat(fault.line()).hasValue(3);
      assertThat(program.isAlive()).isFalse();
    }
  }
}
