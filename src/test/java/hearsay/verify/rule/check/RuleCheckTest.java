package hearsay.verify.rule.check;

import static hearsay.verify.rule.check.PythonRules.OR_SET;
import static hearsay.verify.rule.check.PythonRules.PN_COUNTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.Violation.Row;
import hearsay.verify.rule.check.CheckOutcome.Broken;
import hearsay.verify.rule.check.CheckOutcome.Faulted;
import hearsay.verify.rule.check.CheckOutcome.Passed;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RuleCheckTest {
  private static final Duration GENEROUS = Duration.ofMinutes(10);
  private static final RuleCheck CHECK = new RuleCheck(Property.ALL, GENEROUS);

  private static final String MAX = "def merge(a, b): return max(a, b)\n";
  private static final String UNION = "def merge(a, b): return a | b\n";

  private static final String TWO_NUMBERS =
      """
      def empty(): return 0, 0
      def apply(s, op):
          return (s[0] + op.amount, s[1]) if op.kind == "increment" else (s[0], s[1] + op.amount)
      def merge(a, b): return max(a[0], b[0]), max(a[1], b[1])
      def value(s): return s[0] - s[1]
      """;

  private static final String NET_COUNTS =
      """
      TYPE = "counter"
      def empty(): return {}
      def apply(s, op):
          s[op.node] = s.get(op.node, 0) + (op.amount if op.kind == "increment" else -op.amount)
          return s
      def merge(a, b): return {n: max(s[n] for s in (a, b) if n in s) for n in {*a, *b}}
      def value(s): return sum(s.values())
      """;

  private static final String LISTS =
      """
      TYPE = "cart"
      def empty(): return []
      def apply(s, op): return s + [op.item]
      def merge(a, b): return a + b
      def value(s): return s
      """;

  /// A cart with tombstones, given what identifies an add.
  private static final String TAGS =
      """
      def empty(): return set(), set()
      def apply(s, op):
          if op.kind == "add": s[0].add((op.item, %s))
          else: s[1].update(tag for tag in s[0] if tag[0] == op.item)
          return s
      def merge(a, b): return a[0] | b[0], a[1] | b[1]
      def value(s): return {item for item, _ in s[0] - s[1]}
      """;

  @TempDir private static Path directory;

  private static RuleProgram start(String source) throws IOException {
    var file = PythonRules.write(Files.createTempFile(directory, "rule", ".py"), source);
    return RuleProgram.start(RuleSource.ofFile(file, null), GENEROUS);
  }

  private static CheckOutcome check(String source) throws Exception {
    return CHECK.check(start(source), _ -> {});
  }

  private static String template(RuleTemplate template) throws IOException {
    var file = Files.createTempDirectory(directory, "new").resolve("rule.py");
    template.write(file);
    return Files.readString(file);
  }

  /// The steps from each template towards a correct rule, then other common mistakes.
  static Stream<Arguments> wrongRules() throws IOException {
    var counter = template(RuleTemplate.COUNTER);
    var cart = template(RuleTemplate.CART);
    return Stream.of(
        arguments("n1+1", Property.IDEMPOTENT, counter),
        arguments("n1-1", Property.GROWS, counter + MAX),
        arguments("n1+1 n2+1 n1>n2", Property.MEANING, counter + TWO_NUMBERS),
        arguments("n1+milk", Property.COMMUTATIVE, cart),
        arguments("n1+milk n1-milk", Property.GROWS, cart + UNION),
        arguments("n1+milk n1-milk n1+milk", Property.MEANING, cart + TAGS.formatted("0")),
        arguments(
            "n1+milk n1-milk n2+milk n1>n2", Property.MEANING, cart + TAGS.formatted("op.number")),
        arguments("n1+milk", Property.IDEMPOTENT, LISTS),
        arguments("n1+1 n1-1", Property.GROWS, NET_COUNTS),
        arguments(
            "n1+milk n1+milk",
            Property.GROWS,
            OR_SET + "def holds(s, dot): return any(d[0] == dot[0] for d in s[0])\n"),
        arguments(
            "n1+milk n1>n2 n2+milk",
            Property.GROWS,
            OR_SET + "def seen(s, dot): return dot[2] < s[1].get(dot[1], 0)\n"));
  }

  @ParameterizedTest(name = "{index}: {0} breaks {1}")
  @MethodSource("wrongRules")
  @Tag("long")
  void commonMistakeGetsAShortestStory(String story, Property property, String source)
      throws Exception {
    var broken = (Broken) check(source);

    assertThat(broken.counterexample().story()).hasToString(story);
    assertThat(broken.property()).isEqualTo(property);
    assertThat(broken.details()).endsWith(broken.hint());
  }

  /// Its `apply` and `merge` order the version vector differently, which Python finds equal.
  @Test
  @Tag("long")
  void correctCartPassesWithRisingProgress() throws Exception {
    var progress = new ArrayList<Double>();

    var outcome = CHECK.check(start(OR_SET), progress::add);

    assertThat(((Passed) outcome).usesTime()).isFalse();
    assertThat(progress).isSorted().endsWith(1.0);
  }

  @Test
  @Tag("long")
  void cartThatKnowsOnlyTheUsualNodesOrItemsFails() throws Exception {
    var cart = template(RuleTemplate.CART) + TAGS.formatted("(op.node, op.number)");
    var shown = "def value(s): return {item for item, (node, _) in s[0] - s[1] if %s}\n";

    assertThat(check(cart + shown.formatted("node < 'n4'")).story())
        .hasValueSatisfying(story -> assertThat(story).hasToString("n4+milk"));
    assertThat(check(cart + shown.formatted("item != 'bread'")).story())
        .hasValueSatisfying(story -> assertThat(story).hasToString("n2+bread"));
  }

  @Test
  @Tag("long")
  void passThatMayDependOnPerfectClocksSaysSo() throws Exception {
    var passed = (Passed) check(template(RuleTemplate.CART) + TAGS.formatted("op.time"));

    assertThat(passed.usesTime()).isTrue();
    assertThat(passed.summary("rule.py")).contains("op.time");
  }

  @Test
  void exceptionNamesItsStoryLineAndCall() throws Exception {
    var faulted = (Faulted) check(PN_COUNTER + "def merge(a, b): return a | b if a else b['x'].y");

    assertThat(faulted.fault().kind()).isEqualTo(Kind.EXCEPTION);
    assertThat(faulted.fault().line()).hasValue(8);
    assertThat(faulted.call().story()).hasToString("n1>n2");
    assertThat(faulted.call().isForLaw()).isFalse();
  }

  @Test
  void stateThatIsEqualButBehavesDifferentlyIsTriedToo() throws Exception {
    var functions =
        """
        def apply(s, op):
            s[op.node, op.kind] += op.amount
            return s
        def merge(a, b): return dict(Counter(a) | Counter(b))
        """;

    assertThat(((Faulted) check(PN_COUNTER + functions)).call().story()).hasToString("n1>n2 n2+1");
  }

  /// No story of two steps merges two nodes' updates, so only the commutative law does.
  @Test
  void exitDuringALawIsTracedToTheStoryThatNeededTheMerge() throws Exception {
    var merge =
        """
        import os
        def merge(a, b):
            if a == {("n3", "decrement"): 10} and b == {("n2", "increment"): 1}: os._exit(3)
            return a | b
        """;

    var faulted = (Faulted) check(PN_COUNTER + merge);

    assertThat(faulted.fault().kind()).isEqualTo(Kind.EXIT);
    assertThat(faulted.call().story()).hasToString("n2+1 n3-10");
    assertThat(faulted.call().isForLaw()).isTrue();
    assertThat(faulted.call().arguments())
        .containsExactly(
            new Row("a", "Counter({('n3', 'decrement'): 10})"),
            new Row("b", "Counter({('n2', 'increment'): 1})"));
  }

  @Test
  void failureAtStepTwoMakesNoCallForStepThree() throws Exception {
    var apply =
        """
        import os
        def apply(s, op):
            if op.time > 2: os._exit(3)
            return s + Counter({(op.node, op.kind): op.amount * op.number})
        """;

    assertThat(((Broken) check(PN_COUNTER + apply)).counterexample().story())
        .hasToString("n1+1 n1+1");
  }

  @Test
  void slowRuleIsStoppedAtTheOverallLimit() throws Exception {
    var program = start(PN_COUNTER + "import time\ndef merge(a, b): time.sleep(600)");

    var outcome = new RuleCheck(Property.ALL, Duration.ofMillis(100)).check(program, _ -> {});

    assertThat(outcome).isInstanceOf(CheckOutcome.TooSlow.class);
  }

  @Test
  void interruptCancelsTheCheck() throws Exception {
    var program = start(PN_COUNTER);
    var caller = Thread.currentThread();
    var once = new AtomicBoolean();

    assertThatThrownBy(
            () ->
                CHECK.check(
                    program,
                    _ -> {
                      if (!once.getAndSet(true)) {
                        caller.interrupt();
                      }
                    }))
        .isInstanceOf(InterruptedException.class);
  }
}
