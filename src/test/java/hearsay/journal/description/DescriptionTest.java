package hearsay.journal.description;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Stories;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DescriptionTest {
  private static final Texts ROWS = Texts.of(Description.class, "rows");
  private static final String CONFLICT = "n1+milk n1>n2 n1-milk n2+eggs n2>n1";
  private static final Replicas NO_REPLICAS = Replicas.of(ClusterSnapshot.EMPTY);

  @Test
  void countersListTheirEntriesOrTheirValueAndVersion() throws Exception {
    assertThat(lines(Rule.PN, "n1+3 n1-1 n2+2 n2>n1")).containsExactly("n1:3−1 n2:2");
    assertThat(lines(Rule.PN, "n2+2")).containsExactly("0");
    assertThat(lines(Rule.VERSIONED, "n2+5 n2-1 n2>n1")).containsExactly("4", "v6");
  }

  @Test
  void cartsNameTheirItemsAndWhatTheRuleDecidesBy() throws Exception {
    assertThat(lines(Rule.LWW, "n2+eggs@7000 n2>n1"))
        .containsExactly("eggs", Texts.of(CartText.class, "cart").get("stamp", "0:07.000", "n2"));
    assertThat(lines(Rule.SIBLINGS, CONFLICT))
        .containsExactlyInAnyOrder("empty (n1:2)", "milk, eggs (n1:1 n2:1)");
    assertThat(lines(Rule.OR_SET, CONFLICT))
        .containsExactly("eggs n2·1", ROWS.get("seen.brief") + " (n1:2 n2:1)");
  }

  @ParameterizedTest
  @EnumSource(names = {"LWW", "SIBLINGS", "OR_SET"})
  void unusedCartIsJustEmpty(Rule rule) throws Exception {
    assertThat(lines(rule, "n2+eggs")).containsExactly("empty");
  }

  @Test
  void bufferFollowsTheVector() throws Exception {
    assertThat(lines(Rule.OPERATIONS_CAUSAL, "n2+1>m1 n2-2>m2 m2>n1"))
        .containsExactly("D=(0, 0)", ROWS.get("buffered", "m2 −2 V=(0, 2)"));
  }

  @Test
  void printedStateKeepsItsLinesAndSpaces() {
    var state = cart(Rule.CUSTOM_CART, new Basis.Printed("a: [1,  2]\n  b: 3"));

    assertThat(Description.of(state, null, NO_REPLICAS).lines())
        .containsExactly("a: [1,  2]", "  b: 3");
  }

  @Test
  void cartWithoutABasisShowsOnlyItsItems() {
    var state = cart(Rule.OR_SET, new Basis.None());

    assertThat(Description.of(state, null, NO_REPLICAS).lines()).containsExactly("milk");
    assertThat(Description.of(new Message.CartPush(state), NO_REPLICAS))
        .isEqualTo(new Description("milk", List.of()));
  }

  private static CartState cart(Rule rule, Basis basis) {
    var history = PnCounter.empty().plus(new ActorId("n1", 1), 1, 0);
    return new CartState(rule, history, "milk", new CartView(Set.of(Item.MILK), basis));
  }

  /// Describes n1 at the end of a story.
  private static List<String> lines(Rule rule, String story) throws Exception {
    var snapshot = Stories.record(rule, story).journal().latest();
    var node = snapshot.node("n1").orElseThrow();
    var buffer = snapshot.broadcasts().map(all -> all.buffer(node)).orElse(null);
    return Description.of(node.state(), buffer, Replicas.of(snapshot)).lines();
  }
}
