package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.applied;
import static hearsay.verify.rule.program.Programs.faultOf;
import static hearsay.verify.rule.program.Programs.problem;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.rule.RuleFault.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The runners load the helper files that the search has found.
class HelperLoadingTest {
  private static final String JAVA =
      """
      static final String TYPE = "counter";
      record Op(int amount) {}
      static int empty() { return 0; }
      static int apply(int state, Op op) { return %s; }
      static int merge(int a, int b) { return a; }
      static int value(int state) { return state; }
      """;
  private static final String PYTHON =
      """
      TYPE = "counter"
      def empty(): return 0
      def apply(state, op): return %s
      def merge(a, b): return a
      def value(state): return state
      """;

  @TempDir private Path folder;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private static String value(Path rule) {
    try (var program = Programs.start(rule)) {
      return applied(program, 1).value().text();
    }
  }

  @Test
  @Tag("long")
  void javaProjectSpansPackages() throws IOException {
    write("src/module-info.java", "module shop { requires absent; }");
    write("src/shop/package-info.java", "@Absent package shop;");
    write("src/shop/Main.java", "package shop; does not compile");
    write("src/shop/unused/Draft.java", "package shop.unused; class Draft { does not compile");
    write("src/util/Sums.java", "package util; public class Sums { public static int one = 1; }");
    write(
        "src/shop/Parts.java",
        "package shop; class Ten { static int n = 10; } class Hundred { static int n = 100; }");
    write(
        "src/shop/Base.java",
        "package shop; import static util.Sums.*; class Base {%s}"
            .formatted(JAVA.formatted("Hundred.n + Ten.n + one")));
    var rule =
        write(
            "src/shop/Counter.java",
            """
            package shop;
            import shop.unused.*;
            public class Counter extends Base { static int value(int state) { return -state; } }
            """);

    assertThat(value(rule)).isEqualTo("-111");
  }

  @Test
  @Tag("long")
  void javaErrorInARenamedHelperStaysWithItsStudent() throws IOException {
    var source = "public class Counter {" + JAVA.formatted("Tally.n") + "}";
    write("ann_101_9002_Tally.java", "public class Tally { static int n = 7; }");
    write("ben_102_9004_Tally (1).java", "public class Tally {\nstatic int n = ; }");
    write("cem_103_9006_Tally (1).java", "public class Tally { static int n = 1 / 0; }");

    assertThat(value(write("ann_101_9001_Counter.java", source))).isEqualTo("7");
    assertThat(faultOf(() -> value(write("ben_102_9003_Counter.java", source))).getMessage())
        .containsSubsequence("ben_102_9003_Counter.java", "ben_102_9004_Tally (1).java", "2");
    assertThat(faultOf(() -> value(write("cem_103_9005_Counter.java", source))).getMessage())
        .containsSubsequence("cem_103_9006_Tally (1).java", "ArithmeticException");
  }

  @Test
  void pythonImportsRenamedModulesButStandardOnesFirst() throws IOException {
    write("tally.py", "N = 0");
    write("ann_101_9002_tally-1.py", "from util.dots import M\nN = M + 1");
    write("ann_101_9003_dots.py", "M = 20");
    write("ann_101_9004_statistics.py", "raise ValueError");
    var code = "import statistics, tally\n" + PYTHON.formatted("statistics.mode([tally.N])");

    assertThat(value(write("ann_101_9001_rule.py", code))).isEqualTo("21");
  }

  @Test
  void pythonPackagesLoadAsUsual() throws IOException {
    write("parts/__init__.py", "from .inner.dots import M");
    write("parts/inner/dots.py", "from .. import more\nM = more.N");
    write("parts/more.py", "N = 5");

    assertThat(value(write("rule.py", "import parts\n" + PYTHON.formatted("parts.M"))))
        .isEqualTo("5");
  }

  @Test
  void pythonRuleInAPackageImportsItsSiblings() throws IOException {
    write("crdt/__init__.py", "");
    write("crdt/tally.py", "from .parts.dots import M\nN = M + 1");
    write("crdt/parts/dots.py", "M = 20");
    write("crdt/types.py", "K = 100");
    var code = "from .tally import N\nfrom . import types\n" + PYTHON.formatted("N + types.K");

    assertThat(value(write("crdt/rule.py", code))).isEqualTo("121");
  }

  @Test
  void twoVersionsOfAHelperAreRefusedByName() throws IOException {
    write("ann_101_9002_tally.py", "N = 1");
    write("ann_101_9003_tally-1.py", "N = 2");
    var rule = write("ann_101_9001_rule.py", "import tally\n" + PYTHON.formatted("tally.N"));

    var fault = faultOf(() -> value(rule));

    assertThat(fault.kind()).isEqualTo(Kind.MISSING);
    assertThat(problem(fault).hasKey("rule.helper.ambiguous")).isTrue();
    assertThat(fault.getMessage()).contains("ann_101_9002_tally.py", "ann_101_9003_tally-1.py");
  }
}
