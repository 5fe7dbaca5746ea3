package hearsay.engine.node.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsistencyLevelTest {
  @ParameterizedTest
  @CsvSource({"2, 5, 2", "' Majority ', 4, 3", "majority, 5, 3", "ALL, 5, 5", "linearizable, 2, 2"})
  void parsedLevelGivesTheQuorumSize(String text, int replicas, int required) {
    var level = ConsistencyLevel.parse(text).orElseThrow();
    assertEquals(required, level.required(replicas));
    assertEquals(Optional.of(level), ConsistencyLevel.parse(level.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "1.5", "most", "9999999999"})
  void otherTextIsRejected(String text) {
    assertEquals(Optional.empty(), ConsistencyLevel.parse(text));
  }
}
