package hearsay.engine.rule;

import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

class CartRulesTest {
  private static final ActorId N1 = new ActorId("n1", 0xa4);
  private static final ActorId N2 = new ActorId("n2", 0xb7);
  private static final MergeRule<String, CartView> LWW = CartRules.of(Rule.LWW);

  private static Update add(Item item, ActorId replica, long number, long timeMillis) {
    return new Update(new Operation.Add(item), replica, number, timeMillis);
  }

  private static PnCounter vector(long ofN1, long ofN2) {
    return PnCounter.empty().plus(N1, ofN1, 0).plus(N2, ofN2, 0);
  }

  /// Both nodes have milk. Then n1 removes it while n2 adds eggs.
  private static String conflict(MergeRule<String, CartView> rule) {
    var shared = rule.apply(rule.empty(), add(MILK, N1, 1, 1_000));
    return rule.merge(
        rule.apply(shared, new Update(new Operation.Remove(MILK), N1, 2, 7_000)),
        rule.apply(shared, add(EGGS, N2, 1, 9_000)));
  }

  @ParameterizedTest
  @CsvSource({
    "LWW, 'milk,eggs;9000;n2#b7;1'",
    "SIBLINGS, 'n1#a4,n2#b7;:2,0|milk,eggs:1,1'",
    "OR_SET, 'n1#a4,n2#b7;2,1;eggs:n2#b7:1'"
  })
  void payloadsKeepTheFormThatRecordingsStore(Rule rule, String payload) {
    assertThat(conflict(CartRules.of(rule))).isEqualTo(payload);
  }

  @Test
  void eachRuleShowsWhatItDecidesBy() {
    var bases =
        Rule.CARTS.stream().map(CartRules::of).map(rule -> rule.value(conflict(rule)).basis());

    assertThat(bases)
        .containsExactly(
            new Basis.Timestamp(9_000, N2),
            new Basis.Siblings(
                List.of(
                    new Basis.Sibling(Set.of(), vector(2, 0)),
                    new Basis.Sibling(Set.of(MILK, EGGS), vector(1, 1)))),
            new Basis.Dots(List.of(new Basis.Dot(EGGS, N2, 1)), vector(2, 1)));
  }

  @Test
  void slowClockLosesAWriteThatHasSeenTheWinner() {
    var first = LWW.apply(LWW.empty(), add(MILK, N1, 1, 100));

    assertThat(LWW.apply(first, add(EGGS, N2, 1, 90))).isEqualTo(first);
  }

  @Test
  void equalTimesAreDecidedByWriterThenByNumber() {
    var first = LWW.apply(LWW.empty(), add(MILK, N1, 1, -5));
    var second = LWW.apply(first, add(EGGS, N1, 2, -5));
    var other = LWW.apply(LWW.empty(), add(EGGS, N2, 1, -5));

    assertThat(LWW.value(second).items()).containsExactly(MILK, EGGS);
    assertThat(LWW.merge(second, first)).isEqualTo(second);
    assertThat(List.of(LWW.merge(second, other), LWW.merge(other, second))).containsOnly(other);
  }

  @Test
  void addingAgainReplacesTheDot() {
    var rule = CartRules.of(Rule.OR_SET);
    var once = rule.apply(rule.empty(), add(MILK, N1, 1, 0));

    assertThat(rule.value(rule.apply(once, add(MILK, N2, 1, 0))).basis())
        .isEqualTo(new Basis.Dots(List.of(new Basis.Dot(MILK, N2, 1)), vector(1, 1)));
  }

  @Test
  void anyReplicaNameSurvivesEncoding() {
    var odd = new ActorId("Ünï;,:|#%41 😀", -1);
    var payload = LWW.apply(LWW.empty(), add(MILK, odd, 1, 0));

    assertThat(payload).matches("\\p{Graph}+");
    assertThat(LWW.value(payload).basis()).isEqualTo(new Basis.Timestamp(0, odd));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          LWW ''
          LWW milk;1;n1#a4
          LWW milk;1;n1#a4;0
          LWW milk;01;n1#a4;1
          LWW milk;99999999999999999999;n1#a4;1
          LWW eggs,milk;1;n1#a4;1
          LWW MILK;1;n1#a4;1
          LWW jam;1;n1#a4;1
          LWW milk;1;#a4;1
          LWW milk;1;%ff#a4;1
          LWW milk;1;n%#a4;1
          LWW milk;1;n1#xyz;1
          SIBLINGS ;
          SIBLINGS n1#a4;
          SIBLINGS n1#a4;milk:0
          SIBLINGS n1#a4;milk:-1
          SIBLINGS n1#a4;milk:2|eggs:1
          SIBLINGS n1#a4;milk:1|milk:1
          SIBLINGS n1#a4,n2#b7;milk:1,0
          SIBLINGS n2#b7,n1#a4;milk:1,1
          OR_SET ;;
          OR_SET n1#a4;1;milk:n1#a4:2
          OR_SET n1#a4;1;milk:n2#b7:1
          OR_SET n1#a4,n1#a4;1,1;
          OR_SET n1#a4;4611686018427387905;
          OR_SET milk;1;n1#a4;1
          """)
  void malformedPayloadIsRejected(Rule name, String payload) {
    var rule = CartRules.of(name);

    assertThatIllegalArgumentException().isThrownBy(() -> rule.value(payload));
    assertThatIllegalArgumentException().isThrownBy(() -> rule.merge(rule.empty(), payload));
  }

  @Test
  void stateCannotOutgrowTheLimit() {
    var rule = CartRules.of(Rule.OR_SET);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> {
          var state = rule.empty();
          for (int i = 0; i < 100; i++) {
            state = rule.apply(state, add(MILK, new ActorId("n".repeat(255), i), 1, 0));
            assertThat(state.length()).isLessThanOrEqualTo(CartRules.MAX_PAYLOAD_CHARS);
          }
        })
        .withMessageContaining("longer than");
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void counterOperationIsRejected(Rule name) {
    var rule = CartRules.of(name);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> rule.apply(rule.empty(), new Update(Operation.of(1), N1, 1, 0)));
  }
}
