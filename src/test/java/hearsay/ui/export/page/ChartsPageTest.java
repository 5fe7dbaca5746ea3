package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The space–time diagram and the chart of gossip on a phone with its browser bars.
@Tag("long")
class ChartsPageTest {
  private static final String BUFFERING =
      """
      rule operations causal; names Paris Rome Oslo
      show diagram
      Paris+10>m1; m1>Rome
      Rome-10>m2
      m2>Oslo
      m1>Oslo
      """;

  private static Browser browser;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    browser = new Browser(directory);
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void holdThePhoneUpright() throws Exception {
    browser.resize(390, 664);
  }

  @Test
  void aDiagramShowsEveryVectorAndMessageBesideABoard() throws Exception {
    openAtEnd(
        """
        names Ana Ben Cem
        show diagram vector
        Ana=a; Ana>m1=b; Ben=c; m1>Ben=d; Ben>m2=e; Ana=f; m2>Cem=g; Cem=h; Cem=i
        board: x happens before y if no entry of x is greater.
        say: Compare b with i.
        """);

    assertReadable("#diagram");
    assertThat(browser.texts("#diagram text")).contains("a", "i", "m1", "m2", "(1,0,0)", "(2,3,3)");
  }

  @Test
  void onlyANarrowDiagramLeavesItToTheLegendToExplainABuffer() throws Exception {
    openAtEnd(BUFFERING);

    assertReadable("#diagram");
    assertThat(browser.texts("#diagram text")).contains("m2").doesNotContain("m2 buffered");
    assertThat(browser.text("#legend")).contains("buffered");

    browser.resize(1366, 768);
    browser.value("show()");
    assertThat(browser.texts("#diagram text")).contains("m2 buffered");
  }

  @Test
  void labelsKeepTheirRoomInAStoryThatEndsWithAutomaticDelivery() throws Exception {
    browser.open(browser.export(BUFFERING + "keep m2 to Paris; manual off"), "#step=4");

    assertReadable("#diagram");
  }

  @Test
  void theUpdatesOfAnAutomaticRunAreReadable() throws Exception {
    openAtEnd("nodes 5; manual off\nshow diagram\nn1+1");

    assertReadable("#diagram");
    assertThat(browser.texts("#diagram text")).contains("+1");
  }

  @Test
  void aDiagramFitsBelowTheGraphWhicheverWayThePhoneIsHeld() throws Exception {
    openAtEnd(BUFFERING.replace("show diagram", "show both"));
    assertReadable("#diagram");

    browser.resize(844, 390);
    browser.value("show()");
    assertReadable("#diagram");
  }

  @Test
  void aDiagramThatCannotFitScrollsToItsLatestEventInsteadOfShrinking() throws Exception {
    openAtEnd("names P Q\nshow diagram vector\n" + "P+1\n".repeat(14));

    assertThat(browser.textsSmallerThan(11, "#diagram")).isEmpty();
    assertThat(Double.parseDouble(browser.value("diagram.scrollLeft"))).isPositive();
  }

  @Test
  void theChartAndTheFiguresOfAllItsCurvesFitBelowTheGraphAndAboveAnExplanation() throws Exception {
    openAtEnd(
        gossip("Tell a random peer", "push")
            + gossip("Ask a random peer", "pull")
            + gossip("Tell and ask", "push-pull")
                .replace(
                    "n1+1",
                    """
                    ask: Where will push–pull finish?
                    wrong: Behind both | Telling and asking share the same call.
                    right: Ahead of both | It has the start of push and the end of pull.
                    n1+1
                    say: It starts as surely as push, and ends as fast as pull, so it is ahead of both.\
                    """));

    assertReadable("#curves");
    assertThat(browser.value("curves.innerText"))
        .contains("Tell a random peer")
        .containsPattern("(?s)(\\d+.messages.*){3}");
    assertThat(Double.parseDouble(browser.value("graph.clientHeight"))).isGreaterThan(170);
  }

  @Test
  void aKeyThatIsTooLongKeepsOnlyTheTitlesThatTellItsCurvesApart() throws Exception {
    browser.resize(390, 610);
    var padding = " in a scene whose title is so long that it goes on for several lines";
    openAtEnd(
        gossip("Small", "push").replace("nodes 25", "nodes 16")
            + gossip("Asking" + padding, "pull")
            + gossip("Both ways" + padding, "push-pull")
            + gossip("Large", "push"));

    assertReadable("#curves");
    assertThat(browser.texts("#curves p b"))
        .containsExactly("Small · push", "pull", "push–pull", "Large · push");
  }

  private static String gossip(String title, String style) {
    return "scene: %s\nrule pn; nodes 25; seed 1; gossip %s; manual off\nn1+1\n"
        .formatted(title, style);
  }

  private static void openAtEnd(String story) throws Exception {
    browser.open(browser.export(story), "#step=999");
  }

  private static void assertReadable(String pane) throws InterruptedException {
    assertThat(browser.textsSmallerThan(11, pane)).isEmpty();
    assertThat(scrolling("html, #main, " + pane)).isEmpty();
  }

  private static List<String> scrolling(String selector) throws InterruptedException {
    return browser.list(
        """
        [...document.querySelectorAll('%s')]
          .filter(it => it.scrollWidth > it.clientWidth + 1 || it.scrollHeight > it.clientHeight + 1)
          .map(it => it.id || it.tagName)
        """
            .formatted(selector));
  }
}
