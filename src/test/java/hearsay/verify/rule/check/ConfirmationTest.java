package hearsay.verify.rule.check;

import static hearsay.verify.rule.check.SampleRules.JAVA_CART;
import static hearsay.verify.rule.check.SampleRules.JAVA_COUNTER;
import static hearsay.verify.rule.check.SampleRules.PYTHON_CART;
import static hearsay.verify.rule.check.SampleRules.PYTHON_COUNTER;
import static hearsay.verify.rule.check.SampleRules.check;
import static hearsay.verify.rule.check.SampleRules.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import hearsay.Sweep;
import hearsay.verify.rule.check.CheckOutcome.Broken;
import hearsay.verify.rule.check.CheckOutcome.CheckByHand;
import hearsay.verify.rule.check.CheckOutcome.Doubt;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A verdict rests on the rule's own objects, and never on Hearsay's copies of them.
@Tag("long")
class ConfirmationTest {
  private static final String LENIENT_EQUALITY =
      "def __eq__(self, other): return (self.up, self.down) == (other.up, other.down)";

  private static final String PYTHON_CONSTANT =
      with(
          PYTHON_COUNTER,
          "def empty",
          "class Sign: pass\nPLUS = Sign()\ndef empty",
          "# fields",
          "self.sign = PLUS",
          "return sum(s.up.values())",
          "return (s.sign is PLUS) * sum(s.up.values())");

  private static final String JAVA_VIEW =
      with(
          JAVA_COUNTER,
          "// fields",
          "Collection<Long> ups = up.values();",
          "sum(s.up.values())",
          "sum(s.ups)");

  private static final String PYTHON_PLAIN_TAGS = with(PYTHON_CART, "frozen=True", "eq=False");

  private static final String JAVA_PLAIN_TAGS =
      with(
          JAVA_CART,
          "record Tag(String item, String id) {}",
          "static class Tag { String item, id; Tag(String a, String b) { item = a; id = b; } }");

  @TempDir private Path folder;

  static Stream<Arguments> correctRules() {
    return Stream.of(
        argumentSet("a constant compared by identity", Doubt.COPIES, PYTHON_CONSTANT),
        argumentSet("a view of a map", Doubt.COPIES, JAVA_VIEW),
        argumentSet(
            "a lambda that reads its object",
            Doubt.COPIES,
            with(
                PYTHON_COUNTER,
                "# fields",
                "self.ups = lambda: sum(self.up.values())",
                "return sum(s.up.values())",
                "return s.ups()")),
        argumentSet(
            "a field that copies lack",
            Doubt.COPIES,
            with(PYTHON_COUNTER, "# methods", "def __getstate__(self): return {'up': self.up}")),
        argumentSet(
            "a collection that cannot be copied",
            Doubt.COPIES,
            with(
                JAVA_COUNTER,
                "// fields",
                "java.util.concurrent.ConcurrentHashMap.KeySetView<String, Boolean> peers ="
                    + " java.util.concurrent.ConcurrentHashMap.newKeySet();")),
        argumentSet(
            "an ID that the constructor draws",
            Doubt.EMPTY,
            with(
                PYTHON_COUNTER,
                "# fields",
                "self.id = uuid.uuid4().hex",
                "# methods",
                LENIENT_EQUALITY,
                "op.node",
                "s.id")),
        argumentSet("Python tags without equality", Doubt.EQUALITY, PYTHON_PLAIN_TAGS),
        argumentSet("Java tags without equality", Doubt.EQUALITY, JAVA_PLAIN_TAGS));
  }

  @ParameterizedTest
  @MethodSource("correctRules")
  @Sweep.Sample(every = 7)
  void ruleThatOnlyItsCopiesBreakMustBeCheckedByHand(Doubt doubt, String source) throws Exception {
    var outcome = (CheckByHand) check(folder, source);

    assertThat(outcome.doubt()).isEqualTo(doubt);
    if (doubt == Doubt.EQUALITY) {
      assertThat(outcome.hint().key()).startsWith("hint.equality");
      assertThat(outcome.hint().arguments()).containsExactly("Tag");
    } else {
      assertThat(outcome.evidence()).as("no state of a copy").hasSizeLessThanOrEqualTo(1);
    }
  }

  static Stream<Arguments> wrongRules() {
    return Stream.of(
        argumentSet(
            "a constant, and one entry for all nodes",
            "n1+1 n2+1 n1>n2",
            with(PYTHON_CONSTANT, "op.node", "0")),
        argumentSet(
            "a logger, and a wrong sign",
            "n1-1",
            with(
                PYTHON_COUNTER,
                "import uuid",
                "import logging\nlogging.basicConfig()",
                "# fields",
                "self.log = logging.getLogger('counter')",
                ") - sum",
                ") + sum")),
        argumentSet("a view, and a wrong sign", "n1-1", with(JAVA_VIEW, ") - sum", ") + sum")),
        argumentSet(
            "tags without equality, and tombstones that are not merged",
            "n1+milk n1-milk n1>n2",
            with(PYTHON_PLAIN_TAGS, "a[1] | b[1]", "a[1]")),
        argumentSet(
            "one empty state that apply changes, and one entry for all nodes",
            "n1+1 n2+1 n1>n2",
            with(
                PYTHON_COUNTER,
                "def empty(): return Counter()",
                "EMPTY = Counter()\ndef empty(): return EMPTY",
                "op.node",
                "0")),
        argumentSet(
            "static fields", "n1+1 n2+1", with(JAVA_COUNTER, "Map<String", "static Map<String")));
  }

  @ParameterizedTest
  @MethodSource("wrongRules")
  @Sweep.Sample(every = 3)
  void wrongRuleIsBrokenEvenIfItsCopiesDiffer(String witness, String source) throws Exception {
    assertThat(((Broken) check(folder, source)).witness().story()).hasToString(witness);
  }

  @Test
  void reportPrintsTheNodesOwnStateAndNotAnEqualOne() throws Exception {
    var source =
        with(
            PYTHON_COUNTER,
            "op.node",
            "0",
            "# update",
            "s.me = op.node",
            "# methods",
            LENIENT_EQUALITY);

    var row = ((Broken) check(folder, source)).witness().violation().rows().getFirst();

    assertThat(row.label()).isEqualTo("n2");
    assertThat(row.state()).contains("me='n2'");
  }
}
