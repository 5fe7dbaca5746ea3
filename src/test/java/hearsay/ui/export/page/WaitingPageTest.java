package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Step;
import hearsay.journal.file.Recording;
import hearsay.teach.vote.Phone;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class WaitingPageTest {
  @Test
  void aMessageStandsOnItsLinkUntilItIsDelivered(@TempDir Path directory) throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium here");
    var page = directory.resolve("manual.html");
    try (var cluster = Cluster.start(ClusterSettings.of(3).withManual(true))) {
      cluster.operate("n1", 1).join();
      cluster.manual().play(new Step.Deliver("m1", "n2"));
      cluster.operate("n2", -1).join();
      var session = new Recording(cluster.journal(), List.of(), Map.of(), 0);
      PageExport.write(session, "run", PageExport.Range.ALL, PageOptions.DEFAULT, page, _ -> {});
    }

    try (var reader = new Phone(browser.get(), page.toUri())) {
      reader.awaits("typeof jump", "function");
      reader.says("jump(scene.end)");

      assertThat(
              reader.says(
                  "[...flying.querySelectorAll('title')].map(it => it.textContent).sort().join()"))
          .matches("[^,]*m1.*n1.*n3.*m2.*n2.*n1.*m2.*n2.*n3.*");
      assertThat(reader.says("flying.childElementCount")).isEqualTo("3");
      assertThat(reader.says("diagram.textContent")).contains("m1", "m2");
    }
  }
}
