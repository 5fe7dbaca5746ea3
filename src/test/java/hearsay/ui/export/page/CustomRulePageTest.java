package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.Rule;
import hearsay.journal.CustomJournal;
import hearsay.journal.file.Recording;
import hearsay.teach.vote.Phone;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.setup.ClusterChoice;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CustomRulePageTest {
  @ParameterizedTest
  @EnumSource(names = {"CUSTOM_COUNTER", "CUSTOM_CART"})
  @Tag("long")
  void browserShowsTheRulesNameStateAndFaultAsText(Rule rule, @TempDir Path directory)
      throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium here");
    var journal = CustomJournal.sample(rule).journal();
    var page = directory.resolve("rule.html");
    PageExport.write(
        new Recording(journal, List.of(), Map.of(), 0),
        "run",
        PageExport.Range.ALL,
        PageOptions.DEFAULT,
        page,
        _ -> {});

    try (var reader = new Phone(browser.get(), page.toUri())) {
      reader.awaits("byId('title').textContent", "run · " + ClusterChoice.name(journal.latest()));
      reader.says("jump(scene.end)");

      assertThat(reader.says("nodes[0].card.querySelector('.content').textContent"))
          .contains("state");
      assertThat(
              reader.says(
                  "nodes.map(node => node.card.querySelector('.letter').textContent).join('')"))
          .isEqualTo("αβ");
      assertThat(reader.says("nodes[0].card.querySelector('title').textContent"))
          .contains("</script>");
      assertThat(
              reader.says(
                  "nodes[0].card.querySelector('.content').getBBox().width <= nodes[0].box.width"))
          .isEqualTo("true");
      assertThat(reader.says("nodes[0].card.querySelector('.value')?.textContent ?? ''"))
          .isEqualTo(rule.type().isCounter() ? "11" : "");
      assertThat(reader.says("byId('verdict').firstElementChild.textContent"))
          .isEqualTo(StatusFollower.at(journal, journal.end(), Optional.empty()).headline().text());
      assertThat(reader.says("document.querySelector('main').textContent"))
          .contains("KeyError")
          .doesNotContain("undefined", "NaN");

      assertThat(reader.says("document.querySelectorAll('#hostile').length")).isEqualTo("0");
    }
  }
}
