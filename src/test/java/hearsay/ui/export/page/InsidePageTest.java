package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.file.Recording;
import hearsay.story.Cue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class InsidePageTest {
  private static final String SETUP = "rule versioned; nodes 3; log on\nshow inside\n";

  /// The hexadecimal digits in the band, apart from the sender's address.
  private static final String BYTES =
      "[...band.querySelectorAll('text')].map(it => it.textContent)"
          + ".filter(it => /^[0-9a-f]{2}$/i.test(it)).join(' ')";

  /// The parts of the slide that scroll, and the panels and cards that leave the stage.
  private static final String OVERFLOWING =
      """
      [...[document.documentElement, byId('main'), message]
          .filter(it => it.scrollHeight > it.clientHeight + 1),
        ...[band, ...graph.querySelectorAll('.card, .part')].filter(it => {
          const inner = it.getBoundingClientRect(), outer = byId('main').getBoundingClientRect();
          return inner.width && (inner.top < outer.top || inner.bottom > outer.bottom
            || inner.left < outer.left || inner.right > outer.right);
        })].map(it => it.id || it.textContent)
      """;

  @TempDir private Path directory;
  private Browser browser;

  @BeforeEach
  void openBrowser() throws Exception {
    browser = new Browser(directory);
  }

  @AfterEach
  void closeBrowser() {
    browser.close();
  }

  /// Returns the versions of the records on a node's disk.
  private List<String> records(int node) throws InterruptedException {
    return browser.texts(".node:nth-child(%d) .part text".formatted(node)).stream()
        .filter(it -> it.matches("v\\d+"))
        .toList();
  }

  /// Returns the values that an expression takes in turn while the current press plays.
  private List<String> played(String expression) throws InterruptedException {
    return browser.list(
        """
        stepsTo(press.quiet - press.from, 200).map(it => it + press.from)
          .map(it => (jump(it), %s)).filter((it, at, all) => it !== all[at - 1])
        """
            .formatted(expression));
  }

  @Test
  void eachPressShowsTheBytesAndRecordsSoFarAlsoInTheHandout() throws Exception {
    var page = browser.export(SETUP + "n1+1>m1; keep m1\nn1-1>m2; keep m2\nn1+1>m3; keep m3");
    browser.open(page, "");
    assertThat(browser.value(BYTES)).isEmpty();
    assertThat(records(1)).isEmpty();

    browser.value("goTo(2)");
    assertThat(browser.value(BYTES)).isEqualTo("02 00 00 00 02 00 00 00 00 00 00 00 00");
    assertThat(records(1)).containsExactly("v1", "v2");
    assertThat(records(2)).isEmpty();
    assertThat(browser.text(".waiting text")).contains("PUSH");
    assertThat(browser.value("graph.ariaLabel")).contains("13 bytes", "version 2", "v2 0");

    browser.disableScripts();
    browser.open(page, "");
    var lastFigure = "[...document.querySelectorAll('figure')].at(-1)";
    assertThat(browser.value(BYTES.replace("band", lastFigure)))
        .isEqualTo("02 00 00 00 03 00 00 00 00 00 00 00 01");
    assertThat(
            browser.list("[...document.querySelectorAll('figure text')].map(it => it.textContent)"))
        .containsSubsequence("v1", "v2", "v3");
  }

  @Test
  void aCrashEmptiesTheMemoryAndARestartReplaysTheLogRecordByRecord() throws Exception {
    browser.open(browser.export(SETUP + "n1+1\nn1+1\nn1+1\ncrash n1\nrestart n1"), "#step=4");
    assertThat(browser.texts(".down .value")).isEmpty();
    assertThat(records(1)).containsExactly("v1", "v2", "v3");

    browser.press("PageDown");

    assertThat(played("nodes[0].card.querySelector('.value')?.textContent ?? ''"))
        .filteredOn(it -> !it.isEmpty())
        .containsExactly("0", "1", "2", "3");
  }

  @Test
  void aQuestionHidesWhatACrashWouldCost() throws Exception {
    var story = "rule versioned; nodes 3\nshow inside\nn1+2>m1\n%s\ncrash n1";
    browser.open(browser.export(story.formatted("say: Look.")), "#step=2");
    assertThat(browser.text("#graph")).contains("can lose 2");

    browser.open(browser.export(story.formatted("ask: What is lost?")), "#step=2");

    assertThat(browser.text("#graph") + browser.value("graph.ariaLabel"))
        .doesNotContain("can lose");
  }

  @Test
  void aNewcomerGetsItsCardWhenItJoinsAndACrashedNodesEntryExpires() throws Exception {
    var story = "rule versioned; nodes 3; manual off\nshow inside\njoin\ncrash n2\nsay: Later.";
    browser.open(browser.export(story), "");
    assertThat(browser.texts(".part")).hasSize(3);
    assertThat(browser.value("scene.panelTexts.join()")).doesNotContain("PULL");

    browser.press("PageDown");
    assertThat(browser.texts(".part")).hasSize(4);
    assertThat(String.join(" ", played("band.textContent"))).contains("POST /register");

    browser.value("goTo(2)");
    assertThat(browser.value("band.textContent")).contains("n2").doesNotContain("expired");
    browser.press("PageDown");
    assertThat(browser.value("band.textContent")).containsOnlyOnce("expired");
  }

  @Test
  void aSceneSwitchesBetweenStages() throws Exception {
    browser.open(
        browser.export("nodes 3\nn1+1\nshow inside\nn2+1\nshow both\nn3+1\nshow inside\ncrash n1"),
        "");

    assertThat(
            browser.list(
                "presses.map(it => (goTo(it.index), [cards.querySelectorAll('.part').length,"
                    + " band.childElementCount > 0, !diagram.hidden].join()))"))
        .containsSubsequence("0,false,false", "3,true,false", "0,false,true", "3,true,false");
  }

  @Test
  void aLargerClusterHasTheBandAndClosedCards() throws Exception {
    browser.open(browser.export("nodes 5\nn1+1>m1; keep m1\njoin", "--view=inside"), "#step=1");
    assertThat(browser.texts(".part")).hasSize(5);
    assertThat(browser.value("scene.insides[1].plans[0].boxes.every(it => !it || it.y > 0)"))
        .as("the cards stay below a phone's band")
        .isEqualTo("true");

    browser.press("PageDown");

    assertThat(browser.texts(".part")).isEmpty();
    assertThat(browser.texts(".node .value")).hasSize(6);
    assertThat(browser.value(BYTES)).isNotEmpty();
  }

  @Test
  void aRecordingShowsInsideIfItIsAskedTo() throws Exception {
    var page = directory.resolve("run.html");
    try (var cluster = Cluster.start(ClusterSettings.of(3).withManual(true))) {
      cluster.operate("n1", 1).join();
      var session = new Recording(cluster.journal(), List.of(), Map.of(), 0);
      var options = new PageOptions(Cue.Stage.INSIDE, null, false);
      PageExport.write(session, "run", PageExport.Range.ALL, options, page, _ -> {});
    }
    browser.open(page, "");

    browser.value("jump(scene.end)");

    assertThat(browser.texts(".part")).hasSize(3);
    assertThat(browser.value(BYTES)).isNotEmpty();
    browser.resize(390, 664);
    browser.value("jump(scene.end)");
    assertThat(browser.textsSmallerThan(11, "#graph")).isEmpty();
  }

  /// Visits every press on a phone, with a wrong answer to each question, and also halfway through.
  private void assertThatEveryPressFitsAndIsLegible() throws InterruptedException {
    browser.resize(390, 664);
    for (var index :
        browser.list("presses.filter(it => !it.scene.isBoardOnly).map(it => it.index)")) {
      browser.value("goTo(%s)".formatted(index));
      browser.value(
          "press.kind === 'ask' && pick(questionOf(press).choices.findIndex(it => !it.isRight))");
      assertThat(browser.textsSmallerThan(11, "#slide")).as("press " + index).isEmpty();
      assertThat(browser.list(OVERFLOWING)).as("press " + index).isEmpty();
      browser.value("jump((press.from + press.time) / 2)");
      assertThat(browser.textsSmallerThan(11, "#graph")).as("during press " + index).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule versioned; nodes 1; log on\nshow inside\nn1+9999\ncrash n1\nrestart n1",
        "rule versioned; nodes 2\nshow inside\nn1+2>m1; keep m1\ncrash n1",
        "rule versioned; nodes 5; log on\nshow inside\nn1+1>m1; keep m1\nm1>n2",
        "rule versioned; nodes 4; manual off\nshow inside\nn1+1\njoin\ncrash n2\njoin",
        "nodes 3; log on\nshow inside\nn1+1>m1; n2+3>m2; m2>n1; n1>m3; keep m1 m3\ncut n1-n3",
        "rule or-set; nodes 3\nshow inside\nn1+milk>m1; keep m1",
        "rule operations causal; nodes 3\nshow inside\nn1+1>m1; keep m1"
      })
  void anyClusterFitsAPhoneWithNoTextBelowElevenPixels(String story) throws Exception {
    browser.open(browser.export(story), "");

    assertThatEveryPressFitsAndIsLegible();
  }

  @Test
  void aPhoneShowsTheBytesPeersTimerAndLogBesideALongAnswer() throws Exception {
    var why = " | " + "This explanation takes a few lines. ".repeat(3) + "\n";
    var question = "ask: What is sent?\nwrong: Nothing" + why + "right: The state" + why;
    var words = "say: " + "These words take a few lines. ".repeat(3);
    browser.open(browser.export(SETUP + "n1+1\n" + question + "n1+1>m1; keep m1\n" + words), "");

    assertThatEveryPressFitsAndIsLegible();

    browser.resize(390, 585);
    browser.value("goTo(presses.length - 1)");
    assertThat(browser.value("layout.area === scene.insides[2]")).isEqualTo("true");
    assertThat(browser.value(BYTES)).isEqualTo("02 00 00 00 02 00 00 00 00 00 00 00 02");
    assertThat(browser.value("band.textContent")).contains("version 2", "counter 2", "sender");
    assertThat(browser.texts(".node:nth-child(1) .part text"))
        .contains("peers", "n2", "n3", "timer held", "snapshot", "v1", "v2");
  }

  @Test
  void aNarrowCardNamesAllPeersAndLeavesOutANoteThatDoesNotFit() throws Exception {
    browser.open(browser.export("rule versioned; nodes 5\nshow inside\nn1+1>m1"), "");

    browser.resize(390, 664);

    assertThat(browser.texts(".node:nth-child(1) .part text"))
        .contains("n2", "n3", "n4", "n5", "no log")
        .noneMatch(it -> it.contains("crash"));
  }

  @Test
  void theLectureFitsAPhoneAndItsHandoutShowsTheLoneNewcomer() throws Exception {
    browser.open(browser.export(Path.of("assets/lectures/inside.story")), "");

    assertThatEveryPressFitsAndIsLegible();
    assertThat(browser.value("byId('handout').textContent")).contains("no peers yet");
  }
}
