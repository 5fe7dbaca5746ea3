package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.Journal;
import hearsay.journal.description.CartText;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.vote.Phone;
import hearsay.ui.model.narration.StatusFollower;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CartPageTest {
  private static final long STEP_MILLIS = 200;

  /// Selects the names of the items in n1's cart.
  private static final String ITEMS =
      "[...nodes[0].card.querySelectorAll('.item.in .item-name')].map(it => it.textContent).join(',"
          + " ')";

  @ParameterizedTest
  @CsvSource({"LWW, true, n2", "SIBLINGS, true, n1:2", "OR_SET, false, n2·1"})
  @Tag("long")
  void browserShowsCartsTheirBasisMessagesAndTheStatus(
      Rule rule, boolean doesMilkReturn, String basis, @TempDir Path directory) throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium here");
    var story =
        new CartJournal(rule, "n1", "n2").happens(new JournalEvent.ClockChanged("n2", 10_000));
    var journal = paced(story.play("n1+milk n1>n2 n1-milk n2+eggs n1>n2 n2>n1").entries());
    var page = directory.resolve("cart.html");
    PageExport.write(
        new Recording(journal, List.of(), Map.of(), 0),
        "cart",
        PageExport.Range.ALL,
        PageOptions.DEFAULT,
        page,
        _ -> {});
    var items = doesMilkReturn ? List.of(Item.MILK, Item.EGGS) : List.of(Item.EGGS);

    try (var reader = new Phone(browser.get(), page.toUri())) {
      reader.awaits("getComputedStyle(byId('values')).display", "none");
      reader.says("jump(scene.end)");

      assertThat(reader.says(ITEMS)).isEqualTo(CartNames.items(items));
      assertThat(reader.says("nodes[0].card.querySelector('.content').textContent"))
          .contains(basis);
      assertThat(reader.says("nodes[1].card.querySelector('.content').textContent"))
          .contains(CartText.clockName(10_000));
      assertThat(reader.says("byId('verdict').firstElementChild.textContent"))
          .isEqualTo(StatusFollower.at(journal, journal.end(), Optional.empty()).headline().text());
      assertThat(
              reader.says("document.querySelector('main').innerText + byId('legend').textContent"))
          .doesNotContainPattern("(?i)\\bsum\\b|value|crement|counter|undefined|NaN");

      reader.says("jump(scene.end - %d)".formatted(STEP_MILLIS / 2));

      assertThat(reader.says(ITEMS)).isEmpty();
      assertThat(reader.says("landing.textContent")).contains(CartNames.item(Item.EGGS), basis);
      assertThat(reader.says("diagram.textContent"))
          .contains(CartText.clockName(10_000), "−" + CartNames.item(Item.MILK));
    }
  }

  private static Journal paced(List<JournalEntry> entries) {
    return Journal.recorded(
        ClusterSnapshot.EMPTY,
        entries.stream()
            .map(entry ->
                new JournalEntry(
                    entry.position(),
                    entry.position() * STEP_MILLIS * 1_000_000,
                    1_000 + entry.position() * STEP_MILLIS,
                    entry.event()))
            .toList());
  }
}
