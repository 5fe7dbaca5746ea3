package hearsay.verify.rule.program;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.verify.rule.Call;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.RuleCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A hand-written equality counts even if it overlooks nothing in the first thousands of states.
@Tag("long")
class OwnEqualityTest {
  private static final String PYTHON =
      """
      TYPE = "counter"
      class Capped:
          def __init__(self, n): self.n = n
          def __eq__(self, other):
              assert other.n != 7000
              return min(self.n, 5000) == min(other.n, 5000)
      def empty(): return Capped(0)
      def apply(s, op): return Capped(op.amount)
      def merge(a, b): return a
      def value(s): return s.n if s.n < 3000 else 0
      """;

  private static final String JAVA =
      """
      class Rule {
        static final String TYPE = "counter";
        record Op(int amount) {}
        record Capped(int n) {
          public boolean equals(Object other) {
            if (((Capped) other).n == 7000) throw new IllegalStateException();
            return Math.min(n, 5000) == Math.min(((Capped) other).n, 5000);
          }
        }
        static Capped empty() { return new Capped(0); }
        static Capped apply(Capped s, Op op) { return new Capped(op.amount()); }
        static Capped merge(Capped a, Capped b) { return a; }
        static int value(Capped s) { return s.n < 3000 ? s.n : 0; }
      }
      """;

  /// A correct counter whose list is sorted until six replicas have written.
  private static final String SORTED_WHILE_SMALL =
      """
      TYPE = "counter"
      class State:
          def __init__(self, totals):
              self.totals = list(totals.items())
              if len({node for node, _ in totals}) < 6: self.totals.sort()
          def __eq__(self, other): return dict(self.totals) == dict(other.totals)
      def empty(): return State({})
      def apply(s, op):
          totals, key = dict(s.totals), (op.node, op.kind)
          return State({**totals, key: totals.get(key, 0) + op.amount})
      def merge(a, b):
          totals = dict(a.totals)
          for key, n in b.totals: totals[key] = max(n, totals.get(key, 0))
          return State(totals)
      def value(s): return sum(n if kind == "increment" else -n for (_, kind), n in s.totals)
      """;

  @TempDir private Path folder;

  private RuleSource file(String name, String source) throws IOException {
    return RuleSource.ofFile(Files.writeString(folder.resolve(name), source), null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rule.py", "Rule.java"})
  void lateStatesAreComparedByTheirOwnEquality(String name) throws IOException {
    try (var program =
        RuleProgram.startForSearch(file(name, name.endsWith(".py") ? PYTHON : JAVA))) {
      var empty = program.empty();
      program.prefetch(
          IntStream.range(1, 2_100)
              .mapToObj(n -> new Call.Apply<>(empty, Programs.increment(n)))
              .toList());
      var capped = Programs.applied(program, 5_000);

      assertThat(program.areEqual(capped, Programs.applied(program, 4_000))).isFalse();
      assertThat(program.areEqual(capped, Programs.applied(program, 7_000))).isFalse();
      assertThat(program.areEqual(capped, Programs.applied(program, 6_000))).isTrue();
    }
  }

  @Test
  void ruleThatNeedsItsEqualityOnlyInLongStoriesPasses() throws Exception {
    var check = new RuleCheck(Property.ALL, Duration.ofMinutes(10));

    assertThat(check.check(file("rule.py", SORTED_WHILE_SMALL), _ -> {}))
        .isInstanceOf(CheckOutcome.Passed.class);
  }
}
