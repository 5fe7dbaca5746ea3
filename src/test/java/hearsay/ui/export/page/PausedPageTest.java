package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The messages that `pause` holds, on a page and in its handout.
@Tag("long")
class PausedPageTest {
  /// Lists the numbers on held messages that stand on a card.
  private static final String ON_CARDS =
      """
      [...marks.querySelectorAll('text')].filter(text => {
        const { x, y, width, height } = text.getBoundingClientRect();
        return [...cards.querySelectorAll('.card')].map(it => it.getBoundingClientRect()).some(it =>
          it.left < x + width / 2 && x + width / 2 < it.right && it.top < y + height / 2 && y + height / 2 < it.bottom);
      }).map(it => it.textContent)
      """;

  @AutoClose private Browser browser;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    browser = new Browser(directory);
  }

  private List<String> textsAfter(String move, String layer) throws InterruptedException {
    browser.value(move);
    return browser.texts(layer + " text");
  }

  @ParameterizedTest
  @CsvSource({
    "pause; n1+37, 37",
    "n1+37; meanwhile pause, 37",
    "show inside; pause; n1+37, DELTA",
    "consistency majority; pause; n1+37, write",
    "consistency majority; pause; read at n1, read"
  })
  void aHeldMessageStandsOnItsLinkAndTravelsAfterPlay(String steps, String text) throws Exception {
    var story = "nodes 2; manual off\n%s\nsay: Held.\nplay\nsay: Over.".formatted(steps);
    browser.open(browser.export(story), "");
    var held = "presses.find(it => it.words === 'Held.')";

    assertThat(textsAfter("goTo(%s.index)".formatted(held), ".marks")).contains(text);
    assertThat(browser.list(ON_CARDS)).isEmpty();
    assertThat(browser.text("#legend")).contains(browser.value("say.paused"));

    assertThat(textsAfter("jump(presses.at(-1).from + 100)", ".moving")).contains(text);
    var place =
        "[...graph.querySelectorAll('.moving > g')].map(it => it.getAttribute('transform'))";
    var before = browser.list(place);
    assertThat(textsAfter("jump(presses.at(-1).from + 300)", ".moving")).contains(text);
    assertThat(browser.list(place)).isNotEqualTo(before);

    assertThat(textsAfter("goTo(Infinity)", ":is(.marks, .moving)")).doesNotContain(text);
    assertThat(browser.text("#legend")).doesNotContain(browser.value("say.paused"));
    assertThat(textsAfter("back()", ".marks")).contains(text);

    assertThat(browser.list("[...handout.querySelectorAll('figure')].map(it => it.innerHTML)"))
        .satisfiesExactly(
            it ->
                assertThat(it)
                    .contains(">" + text + "<", "class=\"pause\"", browser.value("say.waiting")),
            it -> assertThat(it).doesNotContain("class=\"pause\""));
  }

  @Test
  void eachStepOfAPauseAddsOrLosesItsMessages() throws Exception {
    browser.open(browser.export("nodes 3; manual off; pause; n1+37; n2+58; cut n1-n2; play"), "");

    assertThat(textsAfter("goTo(1)", ".marks")).containsExactly("n1", "37", "n1", "37");
    assertThat(textsAfter("goTo(2)", ".marks")).filteredOn("n2"::equals).hasSize(2);
    assertThat(textsAfter("goTo(3)", ".marks")).contains(browser.value("say.lost"));
    assertThat(textsAfter("jump(presses[4].from + 100)", ".moving"))
        .containsExactlyInAnyOrder("n1", "37", "n2", "58");
  }
}
