package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.steps.PickCase;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A lecture with a title, boards, captions and choices, as a reader without a lecturer meets it.
@Tag("long")
class QuizPageTest {
  /// Presses 2 and 5 ask, and presses 4 and 7 reveal.
  private static final String LECTURE =
      """
      title: Counting <b>likes</b> {{data}}
      scene: Plan
      board: 1.   Lose a <i>like</i>
      scene: Two likes
      rule versioned; nodes 2; manual off
      ask: What will they show?
      wrong: Two | Because both count.
      right: <u>One</u> | Because the states look the same.
      wrong: None | Because they cancel.
      note: Confidential vote
      caption: Both click at once.
      together n1 +1, n2 +1
      say: They agree on 1.
      board: on a message: keep the higher version
      ask: And after another like?
      right: Two | Since the version is new.
      wrong: Three | Since the lost like returns, although no server has a record of it, which it cannot.
      n1+1
      say: It is 2.
      """;

  @TempDir private Path directory;
  @AutoClose private Browser browser;
  private Path page;

  @BeforeEach
  void export() throws Exception {
    browser = new Browser(directory);
    page = browser.export(LECTURE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachPickIsExplainedAfterItsExperimentAndCounted(boolean isByTouch) throws Exception {
    browser.resize(390, 844);
    browser.open(page, "#step=2");

    pick(2, isByTouch);
    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("B <u>One</u>");
    for (int press = 2; press < 4; press++) {
      assertThat(browser.shownText()).doesNotContain("Because", "✓", "✗");
      next(isByTouch);
    }
    assertThat(browser.texts("#choices > *"))
        .singleElement()
        .asString()
        .contains("✓", "look the same");
    assertThat(browser.value("byId('spoken').textContent")).contains("look the same");

    next(isByTouch);
    pick(2, isByTouch);
    for (int press = 5; press < 7; press++) {
      assertThat(browser.shownText()).doesNotContain("Since", "✓", "✗");
      next(isByTouch);
    }
    assertThat(browser.text("#choices .wrong")).contains("Three", "lost like returns");
    assertThat(browser.text("#choices .right")).contains("Two", "version is new");

    next(isByTouch);
    assertThat(browser.text("#score h2")).containsSubsequence("1", "2");
    assertThat(browser.texts("#score a")).containsExactly("And after another like?");
    if (isByTouch) {
      browser.tap("#score a");
    } else {
      browser.value("document.querySelector('#score a').focus()");
      browser.enter();
    }
    browser.await("location.hash", "#step=5");
    assertThat(browser.texts("#score")).isEmpty();
    assertThat(page).content(StandardCharsets.UTF_8).doesNotContain("Confidential");
  }

  private void pick(int number, boolean isByTouch) throws InterruptedException {
    if (isByTouch) {
      browser.tap("#choices button:nth-child(%d)".formatted(number));
    } else {
      browser.press(String.valueOf(number));
    }
  }

  private void next(boolean isByTouch) throws InterruptedException {
    if (isByTouch) {
      browser.tap("#next");
    } else {
      browser.press("ArrowRight");
    }
  }

  @Test
  void aPickCanBeChangedOnlyUntilTheExperimentEvenIfThatIsReloaded() throws Exception {
    browser.open(page, "#step=2");
    browser.press("3");
    browser.value("document.querySelector('#choices button').focus()");
    browser.enter();
    browser.press("PageDown");
    browser.reload();
    browser.press("PageUp");

    browser.press("2");

    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("A Two");
  }

  @Test
  void aPickIsFixedOnceTheScoreHasJudgedIt() throws Exception {
    var earlier = browser.export(LECTURE + "scene: End\nsay: Bye.");
    browser.open(earlier, "#step=2");
    browser.press("1");
    browser.press("End");
    browser.press("PageDown");
    browser.value("goTo(2)");

    browser.press("2");

    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("A Two");
  }

  @Test
  void nextWithoutAPickShowsTheRightAnswerAndScoresNothing() throws Exception {
    browser.open(page, "#step=3");
    browser.press("PageDown");
    browser.press("2");
    assertThat(browser.texts("#choices > *")).singleElement().asString().contains("look the same");

    browser.press("End");
    browser.press("PageDown");
    assertThat(browser.texts("#score a")).hasSize(2);

    browser.press("PageUp");
    assertThat(browser.value("location.hash")).isEqualTo("#step=7");
  }

  @Test
  void aStrayNextLeavesTheQuestionOpenButAPickIsThenNoPrediction() throws Exception {
    browser.open(page, "#step=2");

    press("PageDown PageUp b PageDown End PageDown");

    assertThat(score()).containsExactly("1 2");
  }

  @Test
  void aSecondTryLeadsThroughOnlyTheMissedQuestions() throws Exception {
    browser.open(
        browser.export(LECTURE + "ask: Last?\nright: Yes\nwrong: No\nn1+1\nsay: So.\nsay: Bye."),
        "#step=2");
    press("a PageDown PageDown PageDown a End PageDown");
    assertThat(score()).containsExactly("1 3", "1 2");
    assertThat(browser.shownText()).doesNotContain("<u>One</u>", "Yes");

    browser.tap("#retry");
    assertThat(browser.texts("[aria-pressed=true]")).isEmpty();
    assertThat(press("b PageDown PageDown PageDown PageUp PageDown b PageDown PageDown PageDown"))
        .isEqualTo("2 3 4 8 4 8 8 9 10 #score");
    assertThat(score()).containsExactly("2 3", "1 2");

    browser.tap("#score a");
    assertThat(press("a PageDown PageDown PageDown")).isEqualTo("8 9 10 #score");
    assertThat(score()).containsExactly("3 3", "1 2");
    assertThat(browser.texts("#retry")).isEmpty();
  }

  @Test
  void aReloadKeepsAnOpenPickAnEarnedPointAndTheSecondTry() throws Exception {
    browser.open(page, "#step=5");
    press("a");
    browser.reload();
    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("A Two");

    press("PageDown PageUp");
    browser.reload();
    press("b End PageDown");
    assertThat(score()).containsExactly("1 2", "1 1");

    browser.tap("#retry");
    browser.reload();
    assertThat(press("b PageDown PageDown PageDown")).isEqualTo("2 3 4 #score");
    assertThat(score()).containsExactly("2 2", "1 1");
  }

  @Test
  void leavingASecondTryReturnsToTheWholeLecture() throws Exception {
    browser.open(page, "#score");
    browser.tap("#retry");

    assertThat(press("Home PageDown")).isEqualTo("0 1");
  }

  @Test
  void theScoreOutlastsAVisitUntilItIsCleared() throws Exception {
    browser.open(page, "#step=2");
    press("a PageDown");

    browser.open(page, "");
    press("PageDown PageDown");
    assertThat(browser.texts("[aria-pressed=true]")).isEmpty();
    press("b PageDown");
    browser.open(page, "#score");
    assertThat(score()).containsExactly("1 2", "0 1");

    browser.tap("#clear");
    browser.value("byId('clear-yes').click()");
    browser.open(page, "#score");
    assertThat(score()).containsExactly("0 2");
  }

  @Test
  void anotherLectureOrAChangedQuestionHasItsOwnScore() throws Exception {
    browser.open(page, "#step=2");
    press("b PageDown");

    for (var changed : List.of("Counting", "What will", "None")) {
      Files.copy(
          browser.export(LECTURE.replace(changed, "Other")),
          page,
          StandardCopyOption.REPLACE_EXISTING);
      browser.open(page, "#score");
      assertThat(score()).as(changed).containsExactly("0 2");
    }
  }

  @Test
  void aPickCountsAsInTheWindow() throws Exception {
    var story = browser.export(PickCase.STORY);
    for (var expected : PickCase.all()) {
      browser.open(story, "#step=1");

      for (var move : expected.eachMove()) {
        switch (move) {
          case ">" -> browser.press("PageDown");
          case "<" -> browser.press("PageUp");
          case "1", "2" ->
              browser.value(
                  "(byId('scenes').selectedIndex = %s - 1, byId('scenes').dispatchEvent(new Event('change')))"
                      .formatted(move));
          default -> browser.press(move);
        }
      }

      var letter = browser.text("[aria-pressed=true] b");
      boolean isFixed = !browser.texts("#choices [aria-disabled=true]").isEmpty();
      assertThat(new PickCase(expected.moves(), letter, isFixed)).isEqualTo(expected);
      browser.value("localStorage.clear()");
    }
  }

  @Test
  void aDoubleClickStopsAtAQuestionButALaterClickPassesIt() throws Exception {
    browser.open(page, "#step=0");
    browser.click("#next", 0, 150, 300, 450);
    assertThat(browser.value("location.hash")).isEqualTo("#step=2");
    press("b PageDown End PageDown");
    assertThat(score()).containsExactly("1 2", "1 1");

    browser.open(page, "#step=4");
    browser.click("#next", 0, 700);
    assertThat(browser.value("location.hash")).isEqualTo("#step=6");
  }

  @Test
  void aSecondTryRepeatsWhatLeadsToItsQuestion() throws Exception {
    var ask = "ask: Well?\nright: Yes\nwrong: No\nn1+1\nsay: So.\n";
    browser.open(
        browser.export("say: Rule.\n" + ask + "caption: Setup.\nn2+1\n" + ask + "say: Bye."),
        "#score");

    browser.tap("#retry");
    assertThat(browser.text("#words")).isEqualTo("Rule.");
    press("PageDown a PageDown PageDown Home End PageDown");

    browser.tap("#retry");
    assertThat(browser.text("#words")).isEqualTo("Setup.");
    assertThat(press("PageDown a PageDown PageDown PageDown")).isEqualTo("6 6 7 8 #score");
  }

  @Test
  void printingLeavesAPickOpen() throws Exception {
    browser.open(page, "#step=2");
    press("a");
    browser.value("(window.print = () => {}, byId('print-handout').click())");
    browser.print();

    press("b");

    assertThat(browser.texts("[aria-pressed=true] b")).containsExactly("B");
  }

  @Test
  void keysScrollALongScoreBeforeTheyLeaveIt() throws Exception {
    browser.resize(390, 400);
    browser.open(page, "#score");

    for (var keys : List.of("ArrowDown ArrowUp", "PageDown PageUp", "End Home")) {
      press(keys.split(" ")[0]);
      assertThat(browser.value("score.scrollTop")).as(keys).isNotEqualTo("0");
      assertThat(press(keys.split(" ")[1])).isEqualTo("#score");
      assertThat(browser.value("score.scrollTop")).as(keys).isEqualTo("0");
    }
    assertThat(press("PageUp")).isEqualTo("7");
  }

  @Test
  void aDigitNeverPicksAChoiceWithAnotherNumber() throws Exception {
    var choices = "right: 3\nwrong: 0 likes\nwrong: -1\nwrong: 2 and 4\nwrong: None\n";
    browser.open(browser.export("ask: Well?\n" + choices + "n1+1"), "#step=1");

    press("1 2 4 5");
    assertThat(browser.texts("[aria-pressed=true]")).isEmpty();
    press("3");
    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("A 3");
    press("0");
    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("B 0 likes");
  }

  @Test
  void lettersBelongToAQuestionUntilItsAnswerIsShown() throws Exception {
    var looks = "[document.body.matches('.blank'), document.documentElement.matches('.dark')]";
    browser.open(page, "#step=2");
    assertThat(browser.text("#keys")).contains("A–C");

    press("C b d");
    assertThat(browser.texts("[aria-pressed=true]")).containsExactly("B <u>One</u>");
    assertThat(browser.value(looks)).isEqualTo("false,false");
    press(".");
    assertThat(browser.value(looks)).isEqualTo("true,false");

    press(". PageDown d b");
    assertThat(browser.value(looks)).isEqualTo("false,false");
    press("PageDown d b");
    assertThat(browser.value(looks)).isEqualTo("true,true");
    assertThat(browser.text("#keys")).doesNotContain("A–C");
  }

  @Test
  void spaceGoesOnFromAChoiceThatIsPicked() throws Exception {
    browser.open(page, "#step=2");
    browser.value("byId('choices').firstChild.focus()");
    browser.enter();

    browser.press(" ");
    browser.press(" ");

    assertThat(browser.value("press.index")).isEqualTo("4");
  }

  @ParameterizedTest
  @CsvSource({"390, 664, 2", "844, 390, 2", "320, 568, 0", "667, 375, 0"})
  void aPhoneOffersTheHandoutBeforeTheEnd(int width, int height, int step) throws Exception {
    browser.resize(width, height);
    browser.open(page, "#step=" + step);
    browser.value("window.print = () => (window.printed = document.documentElement.className)");

    assertThat(browser.value("byId('print-handout').checkVisibility()")).isEqualTo("true");
    browser.tap("#print-handout");

    assertThat(browser.value("printed")).contains("prints-handout");
    assertThat(browser.value("slide.scrollWidth <= innerWidth")).isEqualTo("true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void theScoreAndASecondTryAreAccessibleOnAPhone(String colours) throws Exception {
    browser.resize(390, 664);
    browser.prefer("reduce", colours);
    browser.open(page, "#step=2");

    press("a End PageDown");
    assertThat(browser.accessibilityViolations()).isEmpty();
    browser.value("window.print = () => (window.printed = document.documentElement.className)");
    browser.tap("#print-handout");
    assertThat(browser.value("printed")).contains("prints-handout");

    browser.tap("#retry");
    assertThat(browser.accessibilityViolations()).isEmpty();
  }

  /// Presses keys, and returns the step or the address that each leads to.
  private String press(String keys) throws InterruptedException {
    var places = new StringJoiner(" ");
    for (var key : keys.split(" ")) {
      browser.press(key);
      places.add(browser.value("location.hash").replace("#step=", ""));
    }
    return places.toString();
  }

  /// Returns the numbers of the right answers and, if there were any, of the predictions.
  private List<String> score() throws InterruptedException {
    return browser.texts("#score h2, #predicted").stream()
        .map(it -> it.replaceAll("\\D+", " ").strip())
        .toList();
  }

  @Test
  void titleBoardAndCaptionAreShownAsWritten() throws Exception {
    browser.open(page, "");
    assertThat(browser.value("document.title")).isEqualTo("Counting <b>likes</b> {{data}}");
    assertThat(browser.shownText())
        .contains("Counting <b>likes</b>", "1.   Lose a <i>like</i>")
        .doesNotContain("n1");
    assertThat(browser.texts("#rule, #verdict, #view")).containsExactly("");

    browser.open(page, "#step=3");
    assertThat(browser.texts("#step, #words")).containsExactly("", "Both click at once.");
    assertThat(browser.text("#rule")).isEmpty();

    browser.open(browser.export("n1+1"), "");
    assertThat(browser.text("#rule")).isNotEmpty();

    browser.open(browser.export("show diagram\nn1+1"), "");
    assertThat(browser.value("document.title")).isEqualTo("typed");
    assertThat(browser.text("#rule")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "right: 1\nwrong: 2\n"})
  void aQuestionStaysUntilItIsAnsweredAndTheEndFollowsTheLastWords(String choices)
      throws Exception {
    browser.open(browser.export("ask: Well?\n" + choices + "n1+1\nsay: So\nsay: Bye"), "");

    for (var asked : List.of("", "Well?", "Well?", "")) {
      browser.press("PageDown");
      assertThat(browser.text("#asked")).isEqualTo(asked);
      assertThat(browser.texts("#end")).isEmpty();
    }

    browser.press("PageDown");
    browser.reload();
    assertThat(browser.texts("#end")).singleElement().asString().isNotEmpty();
    assertThat(browser.texts("#score h2")).hasSize(choices.isEmpty() ? 0 : 1);
    browser.press("PageUp");
    assertThat(browser.texts("#words, #end")).containsExactly("Bye");
  }

  @Test
  void longNamesStayWholeOnTheirCards() throws Exception {
    var names = List.of("Amsterdam", "Frankfurt", "Los Angeles", "Johannesburg", "Singapore");
    var story =
        "names "
            + String.join(" ", names).replace("Los ", "Los_")
            + "\nsplit n1 n2 | n3 n4 n5\nboard: A wide board beside it";
    browser.resize(1366, 768);
    browser.open(browser.export(story), "#step=2");

    assertThat(browser.texts(".name.chip")).containsExactlyInAnyOrderElementsOf(names);
  }

  @Test
  void theStepsOfACaptionArePlayed() throws Exception {
    browser.prefer("no-preference", "light");
    browser.open(page, "#step=2");

    assertThat(browser.value("(next(), motion !== null)")).isEqualTo("true");
  }

  @Test
  void theStageStaysStillWhileAScenesPressesShareABoard() throws Exception {
    browser.resize(1366, 768);
    browser.open(page, "#step=5");

    var places = new HashSet<String>();
    for (int press = 5; press <= 7; press++) {
      browser.press("2");
      places.add(browser.value("JSON.stringify(graph.getBoundingClientRect())"));
      browser.press("PageDown");
    }

    assertThat(places).hasSize(1);
  }
}
