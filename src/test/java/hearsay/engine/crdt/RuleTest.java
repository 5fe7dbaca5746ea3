package hearsay.engine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.migration.OldRuleNames;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RuleTest {
  /// Files, messages and lesson hashes depend on these. Add rows, but never change one.
  private static final String RELEASED =
      """
      keyword            | notation           | wire code
      pn                 | pn                 | -1
      versioned          | versioned          | -1
      lww                | lww                | 0
      siblings           | siblings           | 1
      or-set             | or-set             | 2
      custom-counter     | custom-counter     | -1
      custom-cart        | custom-cart        | 3
      operations-arrival | operations arrival | -1
      operations-fifo    | operations fifo    | -1
      operations         | operations causal  | -1
      """;

  @Test
  void namesAndCodesAreTheReleasedOnes() {
    var released = RELEASED.lines().skip(1).map(row -> List.of(row.split(" *\\| "))).toList();

    assertThat(Rule.values())
        .extracting(RuleTest::row)
        .containsExactlyInAnyOrderElementsOf(released);
  }

  private static List<String> row(Rule rule) {
    return List.of(rule.keyword(), rule.notation(), Integer.toString(rule.wireCode()));
  }

  @Test
  void noTwoRulesShareANameOrAWireCode() {
    assertThat(Rule.values()).extracting(Rule::keyword).doesNotHaveDuplicates();
    assertThat(Stream.of(Rule.values()).map(Rule::wireCode).filter(code -> code >= 0))
        .doesNotHaveDuplicates();
    for (var rule : Rule.BUILT_IN) {
      assertThat(Rule.parse(rule.keyword())).contains(rule);
      assertThat(Rule.parse(OldRuleNames.upgrade(rule.name()))).contains(rule);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "OPERATIONS_CAUSAL, FIFO, OPERATIONS_FIFO",
    "OPERATIONS_CAUSAL, CAUSAL, OPERATIONS_CAUSAL",
    "OPERATIONS_ARRIVAL, ARRIVAL, OPERATIONS_ARRIVAL"
  })
  void orderChoosesAmongTheOperationBasedRules(Rule named, DeliveryOrder order, Rule meant) {
    assertThat(named.withOrder(order)).contains(meant);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "OR_SET", "OPERATIONS_FIFO"})
  void orderConflictsWithAnyOtherRuleOrOrder(Rule named) {
    assertThat(named.withOrder(DeliveryOrder.CAUSAL)).isEmpty();
  }
}
