package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LandingPageTest {
  /// Returns the elements of one kind that overlap one of another, or leave the graph.
  private static final String COVERING =
      """
      [...graph.querySelectorAll('%s')].filter(one => {
        const box = one.getBoundingClientRect(), room = graph.getBoundingClientRect();
        return box.top < room.top || box.bottom > room.bottom || box.left < room.left ||
          box.right > room.right || [...graph.querySelectorAll('%s')]
            .map(it => it.getBoundingClientRect())
            .some(it => it.width && it.left < box.right && box.left < it.right &&
              it.top < box.bottom && box.top < it.bottom);
      }).map(it => it.outerHTML)
      """;

  private static Browser browser;
  private static Path page;

  @BeforeAll
  static void export(@TempDir Path directory) throws Exception {
    browser = new Browser(directory);
    page =
        browser.export(
            """
            nodes 3
            caption: Sent
            n1+2>m1; keep m1
            caption: Taken
            m1>n2
            caption: Bounced
            m1>n2
            caption: Dropped
            cut n1-n3
            caption: Clicked
            n1+1
            """);
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.close();
    }
  }

  private static List<String> textsOf(String layer) throws InterruptedException {
    return browser.list(
        "[...%s.querySelectorAll('text')].map(it => it.textContent)".formatted(layer));
  }

  @Test
  void aDeliveredEntryDocksBelowItsSlotBeforeTheCardChanges() throws Exception {
    browser.open(page, "#step=2");
    browser.value("jump(layout.arrivals.find(it => it.to === 1).since + 600)");

    assertThat(textsOf("landing")).containsExactly("2");
    assertThat(browser.texts(".value")).containsExactly("2", "0", "0");
    var middles =
        browser.list(
            """
            [nodes[1].card.querySelector('.entry rect'), landing.firstChild.lastChild]
              .map(it => it.getBoundingClientRect())
              .flatMap(it => [it.x + it.width / 2, it.y + it.height / 2]).map(String)
            """);
    var at = middles.stream().mapToDouble(Double::parseDouble).toArray();
    assertThat(Math.abs(at[0] - at[2])).isLessThan(3);
    assertThat(at[3]).isGreaterThan(at[1]);
    assertThat(browser.list(COVERING.formatted(".arriving rect", ".entry rect, .below"))).isEmpty();
  }

  @Test
  void aComparisonOrALossStaysUntilTheNextStep() throws Exception {
    browser.open(page, "#step=2");
    assertThat(textsOf("marks")).containsExactly("2 > 0");
    assertThat(textsOf("landing")).isEmpty();
    assertThat(browser.value("graph.ariaLabel")).contains("n1 2 > 0");

    browser.value("next()");
    assertThat(textsOf("marks")).containsExactly("2 = 2");

    browser.value("next()");
    var lost = browser.value("say.lost");
    assertThat(textsOf("marks")).containsExactly("n1 2", lost);
    assertThat(browser.value("graph.ariaLabel")).contains("n3: " + lost);
    assertThat(browser.text("#legend")).contains(lost);

    browser.value("next()");
    assertThat(textsOf("marks")).isEmpty();
  }

  @Test
  void aMessageThatOnePressSendsAndLosesIsSeenToLeave() throws Exception {
    browser.open(browser.export("nodes 2\ncaption: Lost\nn1+1>m1; drop m1 to n2"), "#step=1");

    assertThat(browser.value("layout.waits.some(it => it.until - it.since >= data.travel)"))
        .isEqualTo("true");
  }

  @Test
  void marksAreLegibleAndCoverNothingOfTheLowestCards() throws Exception {
    for (var size : List.of(List.of(390, 664), List.of(1280, 720))) {
      browser.resize(size.getFirst(), size.getLast());
      for (int step = 2; step <= 4; step++) {
        browser.open(page, "#step=" + step);

        assertThat(textsOf("marks")).isNotEmpty();
        assertThat(browser.list(COVERING.formatted(".marks rect", ".entry rect, .below")))
            .isEmpty();
        assertThat(browser.textsSmallerThan(11, ".marks")).isEmpty();
      }
    }
  }

  @Test
  void theHandoutPicturesALoss() throws Exception {
    browser.open(page, "");

    assertThat(
            browser.list(
                "[...document.querySelectorAll('figure [role=img]')].map(it => it.ariaLabel)"))
        .anyMatch(it -> it.contains("2 = 2"))
        .anyMatch(it -> it.contains("n3: lost"));
  }
}
