package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.Rule;
import hearsay.story.Cue;
import hearsay.story.Stories;
import hearsay.teach.vote.Phone;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferPageTest {
  private static final String N3 = "nodes.find(it => it.name === 'n3')";

  @ParameterizedTest
  @CsvSource({"m1>n3, '(1, 1, 0)'", "n3:restart, '(0, 0, 0'"})
  @Tag("long")
  void operationWaitsOnItsCardUntilItIsDeliveredOrTheNodeRestarts(
      String end, String vector, @TempDir Path directory) throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "Chromium is not installed");
    var session = Stories.record(Rule.OPERATIONS_CAUSAL, "n1+10>m1 m1>n2 n2-1>m2 m2>n3 " + end);
    var file = directory.resolve("page.html");
    var graph = new PageOptions(Cue.Stage.GRAPH, null, false);
    PageExport.write(session, "buffer", PageExport.Range.ALL, graph, file, _ -> {});

    try (var page = new Phone(browser.get(), file.toUri())) {
      page.awaits("typeof goTo", "function");
      page.says("goTo(4)");
      assertThat(page.says(N3 + ".card.querySelector('.buffer').textContent"))
          .contains("(0, 0, 0)", "m2 −1 V=(1, 1, 0)");
      page.says("jump(scene.end)");
      assertThat(page.says(N3 + ".card.querySelector('.buffer').textContent"))
          .contains(vector)
          .doesNotContain("m2");
    }
  }

  @Test
  void messageShowsItsAmountAndItsVector(@TempDir Path directory) throws Exception {
    var session = Stories.record(Rule.OPERATIONS_CAUSAL, "n1+10>m1 m1>n2 m1>n3");

    var file = directory.resolve("page.html");
    PageExport.write(session, "buffer", PageExport.Range.ALL, PageOptions.DEFAULT, file, _ -> {});

    assertThat(Files.readString(file)).contains("'#FFFFFF'>+10<", "'#FFFFFF'>V=(1, 0, 0)<");
  }
}
