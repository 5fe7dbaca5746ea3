package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class BufferPageTest {
  private static JsonNode page(String story) throws Exception {
    var session = Stories.record(Rule.OPERATIONS_CAUSAL, story);
    return new PageData(session, 0, Long.MAX_VALUE).read(null, _ -> {});
  }

  private static JsonNode n3(JsonNode page) {
    return page.get("nodes")
        .valueStream()
        .filter(it -> it.get("name").asString().equals("n3"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void thePageHasVectorsBuffersAndOperations() throws Exception {
    var page = page("n1+10>m1 m1>n2 n2-1>m2 m2>n3 m1>n3");

    var wait = n3(page).get("buffered").get(0);
    assertThat(wait.get("label").asString()).isEqualTo("m2 −1");
    assertThat(wait.get("vector").asString()).isEqualTo("(1, 1, 0)");
    assertThat(wait.get("isDelivered").asBoolean()).isTrue();
    assertThat(page.get("bufferHeight").asDouble()).isPositive();
    assertThat(n3(page).get("states").toString()).contains("(1, 1, 0)");
    assertThat(page.get("rows").toString()).contains("[\"+10\",\"(1, 0, 0)\"]");
  }

  @Test
  void aRestartEmptiesTheBufferWithoutADelivery() throws Exception {
    var wait = n3(page("n1+1>m1 n1+1>m2 m2>n3 n3:restart")).get("buffered").get(0);

    assertThat(wait.get("isDelivered").asBoolean()).isFalse();
  }
}
