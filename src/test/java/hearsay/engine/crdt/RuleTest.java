package hearsay.engine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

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
      keyword            | notation           | stored name        | recorded name      | version | wire code
      pn                 | pn                 | pn                 | PN                 | 6       | -1
      versioned          | versioned          | part0              | PART0              | 6       | -1
      lww                | lww                | lww                | LWW                | 7       | 0
      siblings           | siblings           | siblings           | SIBLINGS           | 7       | 1
      or-set             | or-set             | or-set             | OR_SET             | 7       | 2
      custom-counter     | custom-counter     | custom-counter     | CUSTOM_COUNTER     | 8       | -1
      custom-cart        | custom-cart        | custom-cart        | CUSTOM_CART        | 8       | 3
      operations-arrival | operations arrival | operations-arrival | OPERATIONS_ARRIVAL | 10      | -1
      operations-fifo    | operations fifo    | operations-fifo    | OPERATIONS_FIFO    | 10      | -1
      operations         | operations causal  | operations         | OPERATIONS_CAUSAL  | 10      | -1
      """;

  @Test
  void namesCodesAndVersionsAreTheReleasedOnes() {
    var released = RELEASED.lines().skip(1).map(row -> List.of(row.split(" *\\| "))).toList();

    assertThat(Rule.values())
        .extracting(RuleTest::row)
        .containsExactlyInAnyOrderElementsOf(released);
  }

  private static List<String> row(Rule rule) {
    return List.of(
        rule.keyword(),
        rule.notation(),
        rule.storedName(),
        rule.recordedName(),
        Integer.toString(rule.recordingVersion()),
        Integer.toString(rule.wireCode()));
  }

  @Test
  void noTwoRulesShareANameOrAWireCode() {
    assertThat(Rule.values()).extracting(Rule::recordedName).doesNotHaveDuplicates();
    assertThat(Stream.of(Rule.values()).map(Rule::wireCode).filter(code -> code >= 0))
        .doesNotHaveDuplicates();
    for (var rule : Rule.BUILT_IN) {
      assertThat(List.of(rule.keyword(), rule.storedName(), rule.recordedName(), rule.name()))
          .allSatisfy(name -> assertThat(Rule.parse(name)).contains(rule));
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
