package hearsay.verify.rule.check;

import static hearsay.verify.rule.check.PythonRules.OR_SET;
import static hearsay.verify.rule.check.PythonRules.PN_COUNTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.Sweep;
import hearsay.base.text.Texts;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.Violation.Row;
import hearsay.verify.rule.check.CheckOutcome.Broken;
import hearsay.verify.rule.check.CheckOutcome.CheckByHand;
import hearsay.verify.rule.check.CheckOutcome.Faulted;
import hearsay.verify.rule.check.CheckOutcome.Passed;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RuleCheckTest {
  private static final Texts TEXTS = Texts.of(RuleCheck.class);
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

  /// A correct counter, but for the merge, which is given.
  private static final String LIST =
      """
      TYPE = "counter"
      def empty(): return []
      def apply(s, op):
          return s + [(op.node, op.number, op.amount if op.kind == "increment" else -op.amount)]
      def merge(a, b): return %s
      def value(s): return sum(update[2] for update in set(s))
      """;

  private static final String G_COUNTER =
      PN_COUNTER
          + """
          def apply(s, op):
              assert op.kind == "increment"
              return s + Counter({(op.node, op.kind): op.amount})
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

  private static RuleSource file(String source) throws IOException {
    var file = PythonRules.write(Files.createTempFile(directory, "rule", ".py"), source);
    return RuleSource.ofFile(file, null);
  }

  private static CheckOutcome like(String model, String source) throws Exception {
    return new RuleCheck(Property.ALL, GENEROUS, new RuleCheck.Model.Custom(file(model)))
        .check(file(source), _ -> {});
  }

  private static CheckOutcome check(String source) throws Exception {
    return CHECK.check(file(source), _ -> {});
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
        arguments("n1+1 n1-1", Property.GROWS, NET_COUNTS),
        arguments(
            "n1+milk n1>n2 n2-milk",
            Property.GROWS,
            OR_SET + "def seen(s, dot): return dot[2] < s[1].get(dot[1], 0)\n"));
  }

  @ParameterizedTest(name = "{index}: {0} breaks {1}")
  @MethodSource("wrongRules")
  @Tag("long")
  @Sweep.Sample(every = 3)
  void commonMistakeGetsAWitnessAndALaw(String story, Property property, String source)
      throws Exception {
    var broken = (Broken) check(source);

    assertThat(broken.counterexample().story()).hasToString(story);
    assertThat(broken.property()).isEqualTo(property);
    assertThat(broken.witness().story().steps()).hasSizeLessThanOrEqualTo(12);
    assertThat(broken.details()).endsWith(broken.hint().orElseThrow().text());
  }

  /// Its `apply` and `merge` order the version vector differently, which Python finds equal.
  @Test
  @Tag("long")
  void correctCartPassesWithRisingProgress() throws Exception {
    var progress = new ArrayList<Double>();

    var outcome = CHECK.check(file(OR_SET), progress::add);

    assertThat(outcome).isInstanceOf(Passed.class);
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
        .hasValueSatisfying(story -> assertThat(story).hasToString("n1+bread"));
  }

  @Test
  @Tag("long")
  void timeIsNoUniqueTag() throws Exception {
    var broken = (Broken) check(template(RuleTemplate.CART) + TAGS.formatted("op.time"));

    assertThat(broken.witness().story().toString()).contains("@");
    assertThat(broken.hint()).contains(Hint.of("hint.time"));
  }

  /// The states with duplicates outgrow their limit in long stories, which is no fault.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"a + [it for it in b if it not in a] | cause.order", "a + b | cause.duplicates"})
  @Tag("long")
  void brokenLawWithoutHarmMustBeCheckedByHand(String merge, String cause) throws Exception {
    var outcome = (CheckByHand) check(LIST.formatted(merge));

    assertThat(outcome.hint().text()).startsWith(TEXTS.get(cause)).contains("state[");
  }

  @Test
  @Tag("long")
  void harmlessOrderDoesNotExplainAWrongValue() throws Exception {
    var source = LIST.formatted("a + [it for it in b if it not in a]");

    var broken = (Broken) check(source + "def value(s): return sum(it[2] for it in s[:2])");

    assertThat(broken.witness().story()).hasToString("n1+1 n1+1 n1+1");
    assertThat(broken.law()).isEmpty();
  }

  @Test
  @Tag("long")
  void wrongValueThatANewProcessDoesNotShowIsNoWitness() throws Exception {
    var source =
        """
        import os
        is_first = not os.path.exists(__file__ + ".ran")
        open(__file__ + ".ran", "w").close()
        right = value
        def value(s): return 0 if is_first else right(s)
        """;

    assertThat(((CheckByHand) check(PN_COUNTER + source)).hint().text())
        .isEqualTo(TEXTS.get("cause.once"));
  }

  @Test
  @Tag("long")
  void updatesThatTheModelRefusesAreLeftOut() throws Exception {
    assertThat(like(G_COUNTER, G_COUNTER)).isInstanceOf(Passed.class);
  }

  @Test
  @Tag("long")
  void modelGivesTheExpectedValues() throws Exception {
    var doubled = G_COUNTER + "def value(s): return 2 * sum(s.values())";

    assertThat(((Broken) like(doubled, PN_COUNTER)).witness().violation().rows())
        .extracting(Row::state)
        .endsWith("1", "2");
  }

  @Test
  @Tag("long")
  void failingModelBlamesNoRule() {
    assertThatThrownBy(() -> like(PN_COUNTER + "def merge(a, b): return 1 / 0", PN_COUNTER))
        .isInstanceOf(ModelException.class)
        .hasMessageContaining("ZeroDivisionError");
    assertThatThrownBy(() -> like(PN_COUNTER + "def apply(s, op): return 1 / 0", PN_COUNTER))
        .hasMessageContaining(TEXTS.get("model.refuses"));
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
  @Tag("long")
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
  @Tag("long")
  void exitDuringALawIsTracedToTheStoryThatNeededTheMerge() throws Exception {
    var merge =
        """
        import os
        def merge(a, b):
            if a == {("n3", "decrement"): 1} and b == {("n2", "increment"): 1}: os._exit(3)
            return a | b
        """;

    var faulted = (Faulted) check(PN_COUNTER + merge);

    assertThat(faulted.fault().kind()).isEqualTo(Kind.EXIT);
    assertThat(faulted.call().story()).hasToString("n2+1 n3-1");
    assertThat(faulted.call().isForLaw()).isTrue();
    assertThat(faulted.call().arguments())
        .containsExactly(
            new Row("a", "Counter({('n3', 'decrement'): 1})"),
            new Row("b", "Counter({('n2', 'increment'): 1})"));
  }

  @Test
  @Tag("long")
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
  @Tag("long")
  void slowRuleIsStoppedAtTheOverallLimit() throws Exception {
    var rule = file(PN_COUNTER + "import time\ndef merge(a, b): time.sleep(600)");

    var outcome = new RuleCheck(Property.ALL, Duration.ofMillis(100)).check(rule, _ -> {});

    assertThat(outcome).isInstanceOf(CheckOutcome.TooSlow.class);
  }

  /// The check waits for longer than its limit, while the rule computes for much less.
  @Test
  @Tag("long")
  void waitingDoesNotUseUpTheLimit() throws Exception {
    var functions =
        """
        import time
        naps = [3]
        def empty():
            time.sleep(naps.pop() if naps else 0)
            return Counter()
        def value(s): return 0
        """;
    var slow = file(PN_COUNTER + functions);

    var outcome = new RuleCheck(Property.ALL, Duration.ofSeconds(2)).check(slow, _ -> {});

    assertThat(outcome).isInstanceOf(Broken.class);
  }

  @Test
  void interruptCancelsTheCheck() throws Exception {
    var rule = file(PN_COUNTER);
    var caller = Thread.currentThread();
    var once = new AtomicBoolean();

    assertThatThrownBy(() ->
            CHECK.check(
                rule,
                _ -> {
                  if (!once.getAndSet(true)) {
                    caller.interrupt();
                  }
                }))
        .isInstanceOf(InterruptedException.class);
  }
}
