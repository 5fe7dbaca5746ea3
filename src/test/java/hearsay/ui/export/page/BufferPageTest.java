package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.teach.vote.Phone;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferPageTest {
  private static final String N3 = "nodes.find(it => it.name === 'n3')";

  @ParameterizedTest
  @CsvSource({"m1>n3, true", "n3:restart, false"})
  @Tag("long")
  void operationWaitsOnItsCardUntilItIsDeliveredOrTheNodeRestarts(
      String end, String isDelivered, @TempDir Path directory) throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "Chromium is not installed");
    var session = Stories.record(Rule.OPERATIONS_CAUSAL, "n1+10>m1 m1>n2 n2-1>m2 m2>n3 " + end);
    var file = directory.resolve("page.html");
    PageExport.write(session, "buffer", 0, Long.MAX_VALUE, file, _ -> {});

    try (var page = new Phone(browser.get(), directory, file.toUri())) {
      page.awaits(N3 + ".buffered.map(it => it.label).join()", "m2 −1");
      assertThat(page.says(N3 + ".buffered[0].isDelivered")).isEqualTo(isDelivered);
      page.says("jump(" + N3 + ".buffered[0].since)");
      assertThat(page.says(N3 + ".entries.textContent")).contains("(0, 0, 0)", "m2 −1 V=(1, 1, 0)");
      page.says("jump(data.end)");
      assertThat(page.says(N3 + ".entries.textContent")).doesNotContain("m2");
    }
  }

  @Test
  void messageShowsItsAmountAndItsVector() throws Exception {
    var session = Stories.record(Rule.OPERATIONS_CAUSAL, "n1+10>m1 m1>n2 m1>n3");

    var page = new PageData(session, 0, Long.MAX_VALUE).read(null, _ -> {});

    assertThat(page.get("cells").toString()).contains("[\"V=(1, 0, 0)\",\"+10\"");
  }
}
