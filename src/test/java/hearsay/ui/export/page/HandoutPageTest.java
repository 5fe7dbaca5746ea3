package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Texts;
import hearsay.journal.merge.MergeTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The handout, as a student meets it on paper or in a viewer that runs no scripts.
@Tag("long")
class HandoutPageTest {
  private static final String LECTURE =
      """
      title: Counting <b>likes</b> {{data}}
      scene: Plan <img src=x>
      board: 1.   Lose a <i>like</i>
      say: See https://example.org/likes, and not javascript:alert(1).
      scene: Two likes
      rule versioned; nodes 2; manual off
      ask: What will they <s>show</s>?
      wrong: Two | Because both <a href="javascript:alert(2)">count</a>.
      right: <u>One</u> | Because the states look the same.
      note: Confidential vote
      caption: Both click at once.
      together n1 +1, n2 +1
      say: They agree on 1.
      board: on a message: keep the higher version
      ask: And after another like?
      right: Two | Since the version is new.
      wrong: Three | Since the lost like returns.
      n1+1
      say: It is 2.
      scene: Entries
      rule pn; nodes 2; manual off
      ask: What does a like change?
      right: An entry | As each node has its own.
      wrong: Nothing | As likes are ignored.
      n1+1
      say: It counts.
      """;

  private static final String PARTITION =
      """
      title: Two data centres
      scene: 43 seconds
      rule versioned; names West1 West2 East1 East2; manual off
      say: East holds the primary database.
      caption: A write at East reaches everyone.
      East1+1
      caption: The link between the coasts fails.
      split West: West1 West2 | East: East1 East2
      caption: East accepts two writes.
      East1+1; East1+1
      caption: West accepts three writes.
      West1+1; West1+1; West1+1
      ask: Six writes were acknowledged. What will the replicas show?
      wrong: 6 | A version says nothing about the other side.
      right: 4 | The higher version replaces the other.
      caption: The link is back.
      heal all
      say: Two writes are gone.
      """;

  /// The width of A4 within the margins, and 7 points, in CSS pixels.
  private static final int PAPER_WIDTH = 695;

  private static final double SEVEN_POINTS = 7 * 96 / 72.0;

  /// Lists the paragraphs onto which a shape of some picture spills.
  private static final String COVERED_WORDS =
      """
      (() => {
        const all = selector => [...document.querySelectorAll('#handout ' + selector)];
        const shapes = all('figure > div > svg rect')
          .filter(it => getComputedStyle(it.ownerSVGElement).overflow === 'visible')
          .map(it => it.getBoundingClientRect());
        const meets = words => shapes.some(it => it.left < words.right - 2 && words.left < it.right - 2
          && it.top < words.bottom - 2 && words.top < it.bottom - 2);
        return all('p').filter(it => meets(it.getBoundingClientRect())).map(it => it.textContent);
      })()
      """;

  /// Lists the texts between the forced page breaks, with those of the pictures.
  private static final String SHEETS =
      "document.querySelector('#handout').innerHTML.split('<hr>').map(it => it.replace(/<[^>]*>/g,"
          + " ' ').replaceAll('&lt;', '<').replaceAll('&gt;', '>'))";

  @TempDir private Path directory;
  @AutoClose private Browser browser;

  @BeforeEach
  void start() throws Exception {
    browser = new Browser(directory);
  }

  @Test
  void withoutScriptsThePageIsTheHandout() throws Exception {
    read(browser.export(LECTURE));

    assertThat(browser.shownText())
        .containsSubsequence(
            "Counting <b>likes</b> {{data}}",
            "1.   Lose a <i>like</i>",
            "Two likes",
            "What will they <s>show</s>?",
            "Both click at once.",
            "They agree on 1.",
            "keep the higher version",
            "It is 2.")
        .doesNotContain("Confidential");
    assertThat(browser.value("document.querySelector('main').offsetHeight")).isEqualTo("0");
  }

  @Test
  void theHandoutIsPrintedOnUprightPaperAndOnlyOnRequest() throws Exception {
    browser.open(browser.export(LECTURE), "");
    browser.value("(window.print = () => {}, byId('print-handout').click())");

    // Chromium on Android ends a first round of printing before the real one.
    browser.value("['beforeprint', 'afterprint'].forEach(it => dispatchEvent(new Event(it)))");

    // Each of the three questions ends a page.
    var sizes = Pattern.compile("/MediaBox \\[([^]]*)]");
    assertThat(sizes.matcher(browser.print()).results().map(it -> it.group(1)))
        .hasSize(4)
        .containsOnly("0 0 612 792");
    browser.press("Control");
    assertThat(sizes.matcher(browser.print()).results().map(it -> it.group(1)))
        .hasSize(Integer.parseInt(browser.value("presses.length")))
        .containsOnly("0 0 960 540");
  }

  @Test
  void eachAnswerBeginsTheSheetAfterItsQuestion() throws Exception {
    read(browser.export(LECTURE));

    assertThat(browser.list(SHEETS))
        .satisfiesExactly(
            it -> assertThat(it).contains("B: <u>One</u>").doesNotContain("Because", "✓", "agree"),
            it ->
                assertThat(it)
                    .containsSubsequence("✗ A", "both", "✓ B", "look the same", "They agree on 1.")
                    .containsSubsequence("keep the higher version", "another like?", "B: Three")
                    .doesNotContain("Since", "It is 2."),
            it -> assertThat(it).contains("It is 2.", "B: Nothing").doesNotContain("As each"),
            it -> assertThat(it).containsSubsequence("✓ A", "As each", "It counts."));
    assertThat(each(".question", "it.querySelector('a').hash"))
        .isEqualTo(each(".answer", "'#' + it.id"));
  }

  /// The answer is 77.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "right: A\nwrong: B\nn2+7",
        "right: A\nwrong: B\nboard: 77\nsay: Look.",
        "right: A\nwrong: B\ncaption: It is 77.\nn2+7",
        "right: A\nwrong: B\nask: Why 77?\nright: A\nwrong: B",
        "right: A | It makes 77.\nwrong: B",
        "say: It is 77.",
        "scene: Why 77\nnodes 2\nn1+1"
      })
  void nothingAfterAQuestionIsOnItsSheet(String rest) throws Exception {
    read(browser.export("scene: One\nnodes 2; manual off\nn1+70\nask: How many?\n" + rest));

    var sheets = browser.list(SHEETS);
    assertThat(sheets.getFirst()).contains("How many?", "70").doesNotContain("77");
    assertThat(sheets.get(1)).contains("77");
  }

  @Test
  void aMergeTableHasItsWholeNames() throws Exception {
    var steps = "A+1; B+1; split Lincolnshire: A B | Down: C D; A+2; C+1; D+1; heal all";
    read(browser.export("names A B C D; manual off\ncaption: Healed.\n" + steps));

    assertThat(pictured("Healed.", "text"))
        .contains("Lincolnshire", Texts.of(MergeTable.class).get("row.maximum"));
  }

  @Test
  void aSceneWithWordsPrintsOnlyThoseAndPicturesEachMomentThatTheySpeakOf() throws Exception {
    read(
        browser.export(
            """
            nodes 3; manual off
            say: Three replicas.
            n1+1
            n3+2
            caption: n3 crashes.
            crash n3
            n2+1
            manual on
            restart n3
            ask: What will it show?
            caption: It is repaired.
            manual off
            """));

    assertThat(texts("section p"))
        .containsExactly("Three replicas.", "n3 crashes.", "What will it show?", "It is repaired.");
    assertThat(each("figure", "[...it.querySelectorAll('.value')].map(v => v.textContent).join()"))
        .containsExactly("3,3", "4,4,0", "4,4,4");
  }

  @Test
  void aSceneWithoutWordsListsItsStepsEvenIfAnotherHasWords() throws Exception {
    read(browser.export("scene: A\nnodes 2\nn1+1\nsay: One.\nscene: B\nnodes 2\nn2+5\nn2+2"));

    assertThat(texts("section p"))
        .satisfiesExactly(
            it -> assertThat(it).isEqualTo("One."),
            it -> assertThat(it).startsWith("n2+5"),
            it -> assertThat(it).startsWith("n2+2"));
  }

  @Test
  void aShortDemoHasOnePageForItsQuestionAndOneForItsAnswer() throws Exception {
    read(browser.export(PARTITION));

    assertThat(texts("figure")).hasSize(5);
    assertThat(browser.list(SHEETS).getFirst())
        .containsSubsequence("will the replicas show?", "A: 6", "B: 4")
        .doesNotContain("The link is back.", "says nothing", "replaces the other.", "✓", "✗");
    assertThat(texts(".right b")).containsExactly("✓ B: 4");
    assertThat(Pattern.compile("/MediaBox").matcher(browser.print()).results()).hasSize(2);
  }

  @Test
  void webAddressesAreLinksAndAllElseStaysText() throws Exception {
    read(browser.export(LECTURE));

    assertThat(each("a:not([href^=\"#\"])", "it.href"))
        .containsExactly("https://example.org/likes");
    assertThat(texts(":is(img, i, u, s, h1 b)")).isEmpty();
    assertThat(browser.shownText()).contains("javascript:alert(1)", "<a href=", "<img src=x>");
  }

  @Test
  void aMessageIsPicturedWhileItWaitsOnALinkOrInABuffer() throws Exception {
    read(
        browser.export(
            """
            rule operations causal; names Paris Rome Oslo
            caption: On a link.
            Paris+10>m1; m1>Rome
            caption: In a buffer.
            Rome-10>m2; m2>Oslo; m2>Paris; drop m1 to Oslo
            caption: Later.
            Paris+1
            """));

    assertThat(pictured("On a link.", "text")).anyMatch(it -> it.contains("m1"));
    assertThat(String.join(" ", pictured("In a buffer.", ".buffer text")))
        .contains("m2", "V=(1, 1, 0)");
  }

  @Test
  void withoutWordsSidesArePicturedBeforeAndAfterTheyMerge() throws Exception {
    read(
        browser.export(
            """
            rule or-set; names Phone Laptop; manual off
            Phone+milk
            split Phone | Laptop; together Phone -milk, Laptop +eggs
            heal everything
            Phone+milk
            """));

    var items = "[...it.querySelectorAll('.item.in .item-name')].map(i => i.textContent).sort()";
    assertThat(each("figure", items + ".join()"))
        .containsExactly("eggs,milk", "eggs,eggs", "eggs,eggs,milk,milk");
  }

  @Test
  void aRoundIsPicturedWithItsArrowsAndTheirKey() throws Exception {
    read(
        browser.export(
            """
            rule pn; nodes 25; seed 1; gossip push
            n1+1
            caption: A bold arrow.
            round
            manual off
            """));

    var bold = "line[stroke=\"#%06X\"]".formatted(PagePictures.PALETTE.spreading() & 0xFFFFFF);
    assertThat(pictured("A bold arrow.", "svg:first-child > .tiny " + bold)).hasSize(1);
    assertThat(pictured("A bold arrow.", "figcaption .useful")).hasSize(1);
  }

  @Test
  void aSceneRepeatsNoPicture() throws Exception {
    read(browser.export("rule pn; nodes 2\nn1+1; n1>n2; n1>n2\nsay: One.\nn1>n2\nsay: Still."));

    assertThat(texts("figure")).hasSize(1);
    assertThat(browser.shownText()).containsSubsequence("One.", "Still.");
  }

  @Test
  void aHugeSceneKeepsItsLastPictureAndSaysThatOthersAreLeftOut() throws Exception {
    read(browser.export("rule pn; nodes 2; manual off\n" + "n1+1\nsay: More.\n".repeat(30)));

    assertThat(texts("figure")).hasSize(HandoutMoments.MAX_PICTURES);
    assertThat(texts("figure .value").getLast()).isEqualTo("30");
    assertThat(texts("section > .status").getLast())
        .endsWith(" " + (30 - HandoutMoments.MAX_PICTURES));
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas", "gossip", "time", "inside"})
  @Sweep.Sample(from = 3, every = 4)
  void aBundledLectureIsLegibleOnPaperAndOnAPhone(String name) throws Exception {
    var page = browser.export(Path.of("assets/lectures", name + ".story"));
    assertThat(Files.size(page)).isLessThan(1_000_000);
    browser.resize(390, 664);
    browser.open(page, "");
    // axe-core needs scripts, so the page only looks as it does without them.
    browser.value("document.documentElement.classList.remove('scripted')");
    assertThat(browser.accessibilityViolations()).isEmpty();

    read(page);
    assertThat(browser.value("document.documentElement.scrollWidth <= innerWidth"))
        .isEqualTo("true");

    browser.resize(PAPER_WIDTH, 1000);
    browser.value(
        """
        (document.documentElement.style.overflow = 'hidden',
        [...document.styleSheets[0].cssRules].filter(it => it.media).forEach(({ media }) =>
          media.mediaText = media.mediaText.replaceAll('screen', 'tv').replaceAll('print', 'all')))
        """);
    assertThat(each(".no-script", "String(it.checkVisibility())")).containsExactly("false");
    assertThat(browser.textsSmallerThan(SEVEN_POINTS, "#handout")).isEmpty();
    assertThat(browser.list(COVERED_WORDS)).isEmpty();
  }

  /// Opens a page without scripts. Shared parts become copies, so that selectors find them.
  private void read(Path page) throws InterruptedException {
    browser.disableScripts();
    browser.open(page, "");
    each("use", "String(it.replaceWith(document.querySelector(it.href.baseVal).cloneNode(true)))");
  }

  private List<String> each(String selector, String expression) throws InterruptedException {
    return browser.list(
        "[...document.querySelectorAll('#handout %s')].map(it => %s)"
            .formatted(selector, expression));
  }

  private List<String> texts(String selector) throws InterruptedException {
    return each(selector, "it.textContent");
  }

  /// Returns the texts of some elements in the picture that has a caption.
  private List<String> pictured(String caption, String selector) throws InterruptedException {
    return browser.list(
        """
        [...document.querySelectorAll('#handout .caption')].filter(it => it.textContent === '%s')
          .flatMap(it => [...it.closest('.passage').querySelectorAll('figure %s')])
          .map(it => it.textContent)
        """
            .formatted(caption, selector));
  }
}
