package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ResourceHandler;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A reader's place and answers, over visits, tabs and the teacher's edits.
@Tag("long")
class KeptWorkPageTest {
  private static final String TITLE = "title: Likes\n";
  private static final String ASK = "ask: What now?\nright: Yes\nwrong: No\n";

  /// Presses 1 and 5 ask the same question, and presses 3 and 7 reveal it.
  private static final String FIRST = "scene: First\n" + ASK + "n1+1\nsay: So.\n";

  private static final String SECOND = FIRST.replace("First", "Second");
  private static final String LECTURE = TITLE + FIRST + SECOND;

  @TempDir private Path directory;
  @AutoClose private Browser browser;
  private Path page;

  @BeforeEach
  void start() throws Exception {
    browser = new Browser(directory);
    page = directory.resolve("likes.html");
    publish(LECTURE);
  }

  private void publish(String lecture) throws Exception {
    Files.writeString(page, Files.readString(browser.export(lecture)));
  }

  private void press(String keys) throws InterruptedException {
    for (var key : keys.split(" ")) {
      browser.press(key.equals(">") ? "PageDown" : key);
    }
  }

  /// Returns the latest answer to each question, or a dash, as a new visit finds them.
  private String answers() throws InterruptedException {
    browser.open(page, "#score");
    return browser.value("questions.map(it => lastChoice(it)?.text ?? '-').join(' ')");
  }

  private List<String> score() throws InterruptedException {
    return browser.texts("#score h2, #predicted").stream()
        .map(it -> it.replaceAll("\\D+", " ").strip())
        .toList();
  }

  private void clear() throws InterruptedException {
    browser.value("(byId('clear').click(), byId('clear-yes').click())");
  }

  @Test
  void theNextVisitOffersThePlaceWithItsPicks() throws Exception {
    browser.resize(390, 664);
    browser.open(page, "");
    assertThat(browser.texts("#resume")).isEmpty();
    press("> b > >");

    browser.open(page, "#step=6");
    browser.open(page, "");
    browser.reload();
    assertThat(browser.accessibilityViolations()).isEmpty();
    browser.tap("#resume");

    assertThat(browser.value("location.hash")).isEqualTo("#step=3");
    assertThat(browser.text("#choices .wrong")).contains("No");
    assertThat(browser.texts("#resume")).isEmpty();
  }

  @Test
  void anOpenPickASecondTryAndTheScoreCanBeContinued() throws Exception {
    browser.open(page, "#step=1");
    press("a > End >");
    browser.tap("#retry");
    press("b");

    browser.open(page, "");
    browser.tap("#resume");
    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("B No");
    assertThat(browser.text("#hint")).containsSubsequence("1", "1");
    press("a > > >");

    browser.open(page, "");
    browser.tap("#resume");
    assertThat(score()).containsExactly("2 2", "1 1");
  }

  @Test
  void thePlaceFollowsItsPressOrElseTheOneBeforeIt() throws Exception {
    browser.open(page, "#step=7");

    publish(TITLE + "scene: New\nsay: Hello.\n" + SECOND + FIRST);
    browser.reload();
    assertThat(browser.texts("#title, #words")).containsExactly("Second", "So.");

    publish(TITLE + FIRST + "say: More.\n" + SECOND.replace("So.", "Thus."));
    browser.open(page, "");
    browser.tap("#resume");
    assertThat(browser.texts("#title, #words")).containsExactly("Second", "Thus.");

    publish(TITLE + FIRST + SECOND.replace("say: So.\n", "") + "scene: Third\nsay: End.");
    browser.reload();
    press("PageUp"); // from the press that now marks the answer
    assertThat(browser.texts("#title, #step")).containsExactly("Second", "n1+1");
  }

  @Test
  void aCorrectedSentenceKeepsItsReaderAndTheAnswer() throws Exception {
    browser.open(page, "");
    press("> b > >");

    publish(TITLE + FIRST.replace("So.", "Thus.") + SECOND.replace("Second", "Last"));
    browser.open(page, "");
    browser.tap("#resume");

    assertThat(browser.text("#words")).isEqualTo("Thus.");
    assertThat(browser.text("#choices .wrong")).contains("No");
  }

  @ParameterizedTest
  @CsvSource({
    ">, 7",
    "> > >, 7",
    "> PageUp > PageUp > PageUp >, 7",
    "> a, 1",
    "> > > > > >, 6",
  })
  void thePlaceOutlastsSlipsButNotANewReading(String keys, int step) throws Exception {
    browser.open(page, "#step=7");
    browser.open(page, "");
    press(keys);
    assertThat(browser.texts("#resume")).hasSize(step == 7 ? 1 : 0);

    browser.open(page, "");
    browser.tap("#resume");
    assertThat(browser.value("press.index")).isEqualTo(String.valueOf(step));
  }

  @Test
  void answersStayWithTheirQuestionsThroughEdits() throws Exception {
    browser.open(page, "#step=1");
    press("a > > > > b >");

    publish(TITLE + "scene: New\nsay: Hello.\n" + FIRST + "say: More.\n" + SECOND);
    assertThat(answers()).as("added").isEqualTo("Yes No");
    publish(TITLE + SECOND + FIRST);
    assertThat(answers()).as("reordered").isEqualTo("No Yes");
    publish(TITLE + SECOND + FIRST.replace("First", "Renamed"));
    assertThat(answers()).as("renamed").isEqualTo("No Yes");
    publish(TITLE + FIRST.replace("First", "Third") + SECOND + FIRST.replace("First", "Renamed"));
    assertThat(answers()).as("asked once more").isEqualTo("- No Yes");
    publish(TITLE + FIRST.replace("First", "Third"));
    assertThat(answers()).as("removed").isEqualTo("-");
    publish(TITLE + SECOND);
    assertThat(answers()).as("restored").isEqualTo("No");
    assertThat(score()).containsExactly("0 1", "0 1");
  }

  @Test
  void theSameQuestionTwiceInOneSceneHasTwoAnswers() throws Exception {
    var one = ASK + "n1+1\nsay: One.\n";
    var other = ASK + "n2+1\nsay: Other.\n";
    publish(TITLE + one + other);
    browser.open(page, "#step=1");
    press("a > > > b >");

    publish(TITLE + "say: Hello.\n" + other + one);
    assertThat(answers()).isEqualTo("No Yes");
    publish(TITLE + one);
    assertThat(answers()).isEqualTo("Yes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Object.defineProperty(window, 'localStorage', { get() { throw new Error(); } })",
        "Storage.prototype.setItem = () => { throw new Error(); }"
      })
  void withoutStorageTheReaderIsToldAndAReloadLosesNothing(String refusal) throws Exception {
    Files.writeString(
        page, Files.readString(page).replace("<body>", "<body><script>" + refusal + "</script>"));
    browser.open(page, "#step=1");
    press("d a");
    assertThat(browser.text("#hint")).isEqualTo(browser.value("say.unsaved"));
    press("> > > > b");
    browser.reload();
    press("> End >");
    browser.reload();
    assertThat(score()).containsExactly("1 2", "1 2");

    browser.tap("#retry");
    browser.reload();
    press("a > > >");
    assertThat(score()).containsExactly("2 2", "1 2");

    clear();
    browser.reload();
    assertThat(browser.texts("#resume")).isEmpty();
    press("End >");
    assertThat(score()).containsExactly("0 2");
  }

  @Test
  void whatEarlierReleasesStoredIsKeptAndADamagedEntryCostsOnlyItself() throws Exception {
    browser.open(page, "");
    browser.value(
        """
        Object.assign(localStorage, {
          'hearsay ["Likes","Second",5,"What now?",[["Yes",true],["No",false]]]': '{"first":1,"last":0}',
          'hearsay ["Likes","First",1,"What now?",[["Yes",true],["No",false]]]': '{"fir',
          'hearsay ["Likes","First",2,"Gone?",[["Yes",true],["No",false]]]': '{"last":0}',
          'hearsay ["Likes",[': '7',
          'hearsay ["Likes","place"]': '{"trail":[3],"retried":1}',
        })
        """);

    assertThat(answers()).isEqualTo("- Yes");
    assertThat(score()).containsExactly("1 2", "0 1");
    clear();
    assertThat(browser.list("Object.keys(localStorage)")).isEmpty();
  }

  @Test
  void clearingAsksFirstAndSparesOnlyOtherLectures() throws Exception {
    var namesake = browser.export(TITLE + FIRST.replace("What now?", "And here?"));
    browser.open(namesake, "#step=1");
    press("a >");
    browser.open(page, "#step=1");
    press("a > > > > a >");
    publish(TITLE + FIRST);
    browser.open(page, "#score");

    browser.tap("#clear");
    assertThat(browser.accessibilityViolations()).isEmpty();
    browser.enter();
    assertThat(answers()).isEqualTo("Yes");

    clear();
    assertThat(browser.list("Object.keys(localStorage)"))
        .singleElement()
        .asString()
        .contains("And here?");
  }

  @Test
  void twoTabsShowAndKeepEachOthersAnswers() throws Exception {
    // Tabs with files cannot reach each other, so the test could not operate the second.
    var server = new Server(new InetSocketAddress("127.0.0.1", 0));
    var files = new ResourceHandler();
    files.setBaseResourceAsString(directory.toRealPath().toString());
    server.setHandler(files);
    Files.createFile(directory.resolve("favicon.ico"));
    server.start();
    try {
      browser.open(server.getURI() + "likes.html#step=1");
      browser.tap("#choices button:last-child"); // which also allows the page to open a tab
      browser.value("(window.other = open(location.href), 0)");
      browser.await("other.document.readyState + other.document.title", "completeLikes");
    } finally {
      server.stop();
    }
    browser.await("other.document.querySelector('[aria-pressed=true]')?.textContent", "B No");

    browser.value("(other.pick(0), other.next(), other.goTo(5), other.pick(1), other.next())");
    browser.await("answerTo(questions[0]).isFixed", "true");
    press("> End >");
    browser.await("byId('predicted').textContent.match(/\\d/g)", "1,2");

    browser.value("(other.goToEnd(), other.document.getElementById('retry').click())");
    browser.value("(other.pick(0), other.next())");
    browser.await("byId('retry')", "null");
    assertThat(score()).containsExactly("2 2", "1 2");

    browser.value("other.startOver()");
    browser.await("byId('predicted')", "null");
    browser.await("localStorage.length", "0");
  }

  @Test
  void theColoursAreRememberedUntilTheSystemsAreChosenAgain() throws Exception {
    var isDark = "document.documentElement.matches('.dark')";
    browser.open(page, "");
    browser.tap("#theme");
    browser.open(page, "");
    assertThat(browser.value(isDark)).isEqualTo("true");

    browser.tap("#theme");
    browser.prefer("reduce", "dark");
    browser.open(page, "");
    assertThat(browser.value(isDark)).isEqualTo("true");
  }
}
