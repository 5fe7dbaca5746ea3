package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A page on an upright phone, in what the browser's bars leave of the screen.
@Tag("long")
class PhonePageTest {
  private static final double SMALLEST_TEXT = 11;

  /// Shows a press, after the wrong pick that has the longest explanation.
  private static final String SHOW =
      """
      (it => {
        const question = questionOf(it), length = choice => choice.isRight ? 0 : (choice.text + choice.why).length;
        if (it === question?.ask) {
          goTo(it.index);
          const lengths = question.choices.map(length);
          pick(lengths.indexOf(Math.max(...lengths)));
        }
        goTo(it.index);
      })(presses[%d])
      """;

  /// Lists what has to be scrolled, is outside the screen or its part of it, or is hard to tap.
  private static final String FLAWS =
      """
      (() => {
        const all = selector => [...document.querySelectorAll(selector)].filter(it => it.checkVisibility());
        const leaves = (part, room) => {
          const [box, around] = [part, room].map(it => it.getBoundingClientRect());
          return box.width > 0 && (box.left < around.left - 1 || box.right > around.right + 1
            || box.top < around.top - 2 || box.bottom > around.bottom + 2);
        };
        return [
          ...all('html, #main, #message, #board, #legend, #curves, #diagram, nav')
            .filter(it => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1)
            .map(it => `scrolls: ${it.id || it.tagName}`),
          ...[
            ...all('#stage :is(text, p), #board').filter(it => leaves(it, byId('main'))),
            ...all('#slide :is(button, select)').filter(it => leaves(it, slide)),
          ].map(it => `cut off: ${it.textContent}`),
          ...all('#choices button, nav :is(button, select)')
            .filter(it => Math.min(it.offsetWidth, it.offsetHeight) < 44).map(it => `small: ${it.textContent}`),
        ];
      })()
      """;

  /// What distinguishes presses for a screen reader or in their colours.
  private static final String KIND =
      """
      [press.kind, press.stage, press.isRevealed, Boolean(press.asked), board.hidden, curves.hidden, scene.isBoardOnly]
      """;

  private Browser browser;

  @BeforeEach
  void openBrowser(@TempDir Path directory) throws Exception {
    browser = new Browser(directory);
    browser.resize(390, 664);
  }

  @AfterEach
  void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void listsHaveTextThatIosDoesNotZoomInOn(boolean isUpright) throws Exception {
    browser.resize(isUpright ? 390 : 750, isUpright ? 664 : 340);
    browser.open(browser.export("scene: A\nn1+1\nscene: B\nn2+1"), "");

    assertThat(
            browser.list(
                "[...document.querySelectorAll('select')].map(it =>"
                    + " getComputedStyle(it).fontSize)"))
        .containsOnly("16px");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas", "gossip", "time", "inside"})
  @Sweep.Sample(from = 2, every = 4)
  void everyPressOfALectureIsLegibleAndAccessibleWithoutScrolling(String name) throws Exception {
    browser.open(browser.export(Path.of("assets/lectures", name + ".story")), "");

    var found = new ArrayList<String>();
    var kinds = new HashSet<String>();
    for (int press = 0; press < presses(); press++) {
      var flaws = new ArrayList<>(flaws(press));
      browser.texts("#graph text").stream()
          .filter(it -> it.matches(".*\\p{L}….*"))
          .forEach(it -> flaws.add("shortened: " + it));
      if (kinds.add(browser.value(KIND))) {
        flaws.addAll(browser.accessibilityViolations());
        browser.value("toggleTheme()");
        flaws.addAll(browser.accessibilityViolations());
        browser.value("toggleTheme()");
      }
      for (var flaw : flaws) {
        found.add("press " + press + ", " + flaw);
      }
    }

    assertThat(found).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 6; manual off; split n1 n2 | n3 n4 | n5 n6; n1+1 n2+2 n3+3 n4+4 n5+5 n6-6; heal"
            + " everything",
        "nodes 10; manual off; consistency majority; split n1 n2 n3 | n4 n5 n6 n7 n8 n9 n10; n4+1",
        "rule or-set; nodes 3; manual off; split n1 | n2 n3; n1+milk n2+eggs n3+bread; heal"
            + " everything",
        "nodes 2; n1+1>m1 n1+1>m2 n1+1>m3 n1+1>m4 n1+1>m5 n1+1>m6 n1+1>m7 n1+1>m8 n1+1>m9"
      })
  @Sweep.Sample(every = 2)
  void aCrowdedGraphLeavesOutDetailInsteadOfShrinking(String story) throws Exception {
    browser.open(browser.export(story), "");

    for (int press = 0; press < presses(); press++) {
      assertThat(flaws(press)).as("press %d", press).isEmpty();
    }
  }

  @Test
  void aCrowdKeepsItsPlacesWhileTheWordsGrowAndNamesWhomTheyMention() throws Exception {
    var story =
        """
        nodes 40; gossip push
        caption: n15 hears first.
        n15+1
        ask: n3 is waiting. Some calls will be useless. Will every node hear of the update?
        right: Yes, after some rounds
        wrong: No, some will never hear
        wrong: Only those that are near
        round
        """;
    browser.open(browser.export(story), "");
    var heights = new HashSet<String>();
    var columns = new HashSet<String>();
    var tags = new ArrayList<String>();

    for (int press = 0; press < presses(); press++) {
      assertThat(flaws(press)).as("press %d", press).isEmpty();
      heights.add(browser.value("layout.height"));
      columns.add(browser.value("nodes.map(it => it.box.x).join()"));
      tags.addAll(browser.texts("#graph .tag"));
    }

    assertThat(heights).hasSizeGreaterThan(1);
    assertThat(columns).hasSize(1);
    assertThat(tags).containsOnly("n15", "n3");
  }

  @Test
  void aMergeTableKeepsItsDotsAndWhatEachSideHasSeen() throws Exception {
    var story =
        """
        rule or-set; names Phone Laptop; manual off
        Phone+milk
        split Phone | Laptop; Phone-milk; Laptop+eggs
        heal everything
        """;
    browser.open(browser.export(story), "");

    assertThat(flaws(presses() - 1)).isEmpty();
    assertThat(browser.list("[...lines.querySelectorAll('text')].map(it => it.textContent)"))
        .contains("milk Phone·1", "eggs Laptop·1", "seen (Phone:2 Laptop:1)");
  }

  @Test
  void aBoardTakesRoomOnlyWhileItIsShownAndWrapsItsLongLines() throws Exception {
    var story = "nodes 3\nsay: Before.\nboard: %s\nsay: After.".formatted("a long line ".repeat(5));
    browser.open(browser.export(story), "");

    assertThat(browser.value("byId('stage').offsetHeight"))
        .isEqualTo(browser.value("byId('main').offsetHeight"));
    assertThat(flaws(presses() - 1)).isEmpty();
    assertThat(browser.text("#board")).contains("a long line");
  }

  @Test
  void aBoardStandsWhereThePictureStaysLarger() throws Exception {
    browser.resize(1366, 768);
    var story =
        "scene: Wide\nnodes 2\nboard: %s\nsay: One.\nscene: High\nnodes 2\n%ssay: Two."
            .formatted("wide ".repeat(10), "board: high\n".repeat(8));
    browser.open(browser.export(story), "");
    var isBelow = "board.getBoundingClientRect().top >= graph.getBoundingClientRect().bottom";

    browser.value("goTo(data.scenes[0].presses.at(-1).index)");
    assertThat(browser.value(isBelow)).isEqualTo("true");
    browser.press("End");
    assertThat(browser.value(isBelow)).isEqualTo("false");
  }

  private int presses() throws InterruptedException {
    return Integer.parseInt(browser.value("presses.length"));
  }

  private List<String> flaws(int press) throws InterruptedException {
    browser.value(SHOW.formatted(press));
    var flaws = new ArrayList<>(browser.textsSmallerThan(SMALLEST_TEXT, "#slide"));
    flaws.addAll(browser.list(FLAWS));
    return flaws;
  }
}
