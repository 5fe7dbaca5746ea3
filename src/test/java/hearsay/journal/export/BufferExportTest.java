package hearsay.journal.export;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.story.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The text exports of the operation-based counter.
class BufferExportTest {
  private static Journal record(Rule rule, String story) throws Exception {
    return Stories.record(rule, story).journal();
  }

  private static String text(Journal journal, TextFormat format) throws IOException {
    var out = new StringBuilder();
    format.write(journal, journal.begin(), journal.end(), out, _ -> {});
    return out.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OPERATIONS_ARRIVAL | arrival | -3 | (1, 1, 0) | ''
          OPERATIONS_FIFO    | fifo    | -2 | (0, 1, 0) | m2: -1 (2, 0, 0)
          OPERATIONS_CAUSAL  | causal  | 0  | (0, 0, 0) | m3: -2 (1, 1, 0); m2: -1 (2, 0, 0)
          """)
  void exportsGiveTheValueAndGraphsAlsoTheVectorAndTheBuffer(
      Rule rule, String order, String value, String vector, String buffer) throws Exception {
    var journal = record(rule, "n1+10>m1 m1>n2 n1-1>m2 n2-2>m3 m3>n3 m2>n3");

    assertThat(text(journal, TextFormat.DOT))
        .contains("delivery: " + order, "n3\\n" + value + "\\nD=" + vector)
        .contains("vector=\"%s\", buffer=\"%s\"".formatted(vector, buffer));
    assertThat(text(journal, TextFormat.GRAPHML))
        .contains("<key id=\"vector\"", "<key id=\"buffer\"")
        .contains("\"vector\">%s</data><data key=\"buffer\">%s<".formatted(vector, buffer));
    assertThat(text(journal, TextFormat.CSV).strip()).endsWith(",9,8," + value);
  }

  @Test
  void jsonLinesSayWhenAnOperationEntersAndLeavesTheBuffer() throws Exception {
    var journal = record(Rule.OPERATIONS_FIFO, "n1+1>m1 n1-1>m2 m2>n3 m1>n3");

    assertThat(text(journal, TextFormat.JSONL))
        .containsSubsequence(
            "\"outcome\":\"BUFFERED\"", "\"outcome\":\"DELIVERED\"", "\"outcome\":\"RELEASED\"");
  }

  @Test
  void graphsOfThePnCounterHaveNoBuffers() throws Exception {
    var journal = record(Rule.PN, "n1+1>m1 m1>n2");

    assertThat(text(journal, TextFormat.DOT) + text(journal, TextFormat.GRAPHML))
        .contains("(v1)")
        .doesNotContain("vector", "buffer");
  }
}
