package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.file.Recording;
import hearsay.teach.vote.Phone;
import hearsay.ui.model.format.PointInTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class PageEntriesTest {
  private static final String TEXTS =
      "[...%s.querySelectorAll('%s text')].map(it => it.textContent).join(' ')";
  private static final String RECEIVER = "nodes.find(it => it.name === 'n2').card";

  @Test
  void thePageOpensAtTheRequestedEventAndDrawsTheMerge(@TempDir Path directory) throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "Chromium is not installed");
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n2", 2).click("n1", 3).click("n1", -1);
    var message = story.send("n1", "n2");
    var sent = new PointInTime(PointInTime.Unit.EVENTS, story.entries().size());
    var session = new Recording(story.deliver(message).spread(1_000), List.of(), Map.of(), 0);
    var file = directory.resolve("page.html");
    PageExport.write(
        session,
        "merge",
        new PageExport.Range(0, Long.MAX_VALUE, sent),
        PageOptions.DEFAULT,
        file,
        _ -> {});

    try (var page = new Phone(browser.get(), file.toUri())) {
      page.awaitsLoaded("merge");
      assertThat(page.says(TEXTS.formatted(RECEIVER, ".entry"))).isEqualTo("n1 0 n2 2 n3 0");
      assertThat(page.says(TEXTS.formatted(RECEIVER, ".unused"))).isEqualTo("n3 0");
      assertThat(page.says(TEXTS.formatted("landing", ".token"))).isEqualTo("n1 3 n1 − 1");

      page.says("jump(scene.end)");
      assertThat(page.says("byId('caption').textContent")).contains("max(0, 3) = 3");
      assertThat(page.says(TEXTS.formatted(RECEIVER, ".entry"))).isEqualTo("n1 3−1 n2 2 n3 0");
      assertThat(page.says(TEXTS.formatted(RECEIVER, ".changed"))).isEqualTo("n1 3−1");
    }
  }
}
