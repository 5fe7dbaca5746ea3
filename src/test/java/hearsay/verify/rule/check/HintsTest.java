package hearsay.verify.rule.check;

import static hearsay.verify.rule.Property.COMMUTATIVE;
import static hearsay.verify.rule.Property.GROWS;
import static hearsay.verify.rule.Property.MEANING;
import static hearsay.verify.rule.check.SampleRules.JAVA_CART;
import static hearsay.verify.rule.check.SampleRules.PYTHON_CART;
import static hearsay.verify.rule.check.SampleRules.PYTHON_COUNTER;
import static hearsay.verify.rule.check.SampleRules.check;
import static hearsay.verify.rule.check.SampleRules.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.Sweep;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.check.CheckOutcome.Broken;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The property and the hint follow from the witness. An empty key stands for no hint.
@Tag("long")
class HintsTest {
  private static final String OWN_ID = with(PYTHON_COUNTER, "# update", "s.me = op.node");
  private static final String TAG = "(op.node, op.number)";

  @TempDir private Path folder;

  private static String counter(String... replacements) {
    return with(PYTHON_COUNTER, replacements);
  }

  private static String cart(String... replacements) {
    return with(PYTHON_CART, replacements);
  }

  static Stream<Arguments> mistakesInShortStories() {
    return Stream.of(
        arguments("hint.local", MEANING, with(OWN_ID, ") - sum", ") + sum")),
        arguments("", MEANING, with(OWN_ID, "s.down, op.node", "s.down, 0")),
        arguments("hint.nodes", MEANING, counter("op.node", "0")),
        arguments("hint.nodes", MEANING, cart(TAG, "op.number")),
        arguments("hint.add.number", MEANING, cart(TAG, "op.node")),
        arguments("hint.remove.kept", MEANING, cart("op.item])", "op.item][:1])")),
        arguments("hint.remove.other", MEANING, cart(" if tag.item == op.item", "")),
        arguments(
            "hint.add.skipped",
            MEANING,
            cart(
                "    if op.kind",
                "    if op.kind == 'add' and op.item in {t.item for t in s[0]}: return s\n"
                    + "    if op.kind")),
        arguments("hint.commutative", COMMUTATIVE, cart("a[1] | b[1]", "a[1]")),
        arguments(
            "hint.commutative",
            COMMUTATIVE,
            cart("a[1] | b[1]", "a[1]", "frozen=True", "eq=False")),
        arguments("hint.grows.cart", GROWS, cart("s[1].update", "s[0].difference_update")),
        arguments("hint.grows", GROWS, cart("a[1] | b[1]", "a[1] & b[1]")),
        arguments(
            "hint.grows.counter",
            GROWS,
            counter(
                "s.up if op.kind == \"increment\" else s.down",
                "s.up",
                "+ op.amount",
                "+ (op.amount if op.kind == 'increment' else -op.amount)",
                "own.get(key, 0)",
                "own.get(key, other[key])")),
        arguments("hint.strings.python", MEANING, counter("op.kind ==", "op.kind is")),
        arguments(
            "hint.strings.java",
            MEANING,
            with(JAVA_CART, "tag.item.equals(op.item())", "tag.item == op.item()")),
        arguments(
            "hint.equality.python",
            MEANING,
            cart("frozen=True", "eq=False", "[tag for", "[Tag(tag.item, tag.id) for")),
        arguments(
            "cause.once",
            MEANING,
            counter("self.up, self.down = {}, {}", "pass", "# methods", "up, down = {}, {}")));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("mistakesInShortStories")
  @Sweep.Sample(every = 3)
  void hintNamesWhatTheRuleDoesWrong(String key, Property property, String source)
      throws Exception {
    var broken = (Broken) check(folder, source);

    assertThat(broken.hint().map(Hint::key).orElse("")).as("%s", broken.details()).isEqualTo(key);
    assertThat(broken.property()).isEqualTo(property);
  }

  static Stream<Arguments> mistakesInRandomStories() {
    return Stream.of(
        arguments("hint.restart", counter("op.node", "op.node.split('#')[0]")),
        arguments("hint.confused", counter("op.node", "op.node.replace('n4', 'n3')")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mistakesInRandomStories")
  void ruleThatUsesTheNodeIsToldWhichIdsItConfuses(String key, String source) throws Exception {
    hintNamesWhatTheRuleDoesWrong(key, MEANING, source);
  }
}
