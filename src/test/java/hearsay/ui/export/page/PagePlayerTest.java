package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.TypedStory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class PagePlayerTest {
  private static final String LECTURE =
      """
      # Confidential comment
      scene: Likes
      nodes 2
      n1+1>m1
      read at n2
      ask: Is that right?
      note: Confidential answer
      say: No.
      m1>n2
      scene: Gossip
      nodes 3; manual off
      n1+2
      """;

  @TempDir private Path directory;
  @AutoClose private Browser browser;

  @BeforeEach
  void startBrowser() throws Exception {
    browser = new Browser(directory);
  }

  @Test
  void keysButtonsAndTheAddressAgree() throws Exception {
    browser.open(browser.export(LECTURE), "#step=3");
    assertThat(browser.text("#words")).isEqualTo("Is that right?");
    assertThat(browser.value("byId('spoken').textContent")).contains("Is that right?");

    var steps = new ArrayList<String>();
    for (var key :
        List.of(
            "PageDown",
            "ArrowRight",
            " ",
            "PageUp",
            "ArrowLeft",
            "b",
            "PageDown",
            "End",
            "PageDown",
            "Home",
            "PageUp")) {
      browser.press(key);
      steps.add(browser.value("location.hash").replace("#step=", ""));
    }
    assertThat(String.join(" ", steps)).isEqualTo("4 5 6 5 4 4 4 7 #end 0 0");

    browser.value("location.hash = 'step=6'");
    browser.await("byId('title').textContent", "Gossip");
    browser.value("byId('back').click()");
    assertThat(browser.texts(".value")).containsExactly("1", "1");
    browser.value("byId('next').click()");
    assertThat(browser.texts(".value")).containsExactly("0", "0", "0");
  }

  @Test
  void aQuestionIsNotAnsweredUntilTheNextPress() throws Exception {
    var page = browser.export(LECTURE);
    var all = "slide.textContent + graph.ariaLabel + byId('spoken').textContent";

    for (var step : List.of("#step=2", "#step=3")) {
      browser.open(page, step);
      assertThat(browser.value(all))
          .doesNotContainIgnoringCase("stale", "lacks 1")
          .contains("behind");
    }
    browser.press("PageDown");

    assertThat(browser.value(all)).contains("stale", "lacks 1");
    assertThat(page).content(StandardCharsets.UTF_8).doesNotContain("Confidential");
  }

  @ParameterizedTest
  @CsvSource({"5, '1,0', '1,1'", "7, '2,0,0', '2,2,2'"})
  void aMessageMovesBeforeItsReceiverChanges(int step, String during, String after)
      throws Exception {
    var values = "[...graph.querySelectorAll('.value')].map(it => it.textContent)";
    browser.prefer("no-preference", "light");
    browser.open(browser.export(LECTURE), "#step=" + (step - 1));

    assertThat(browser.value("(next(), motion !== null)")).isEqualTo("true");
    browser.await("[motion === null, %s]".formatted(values), "true," + after);

    var places = new HashSet<String>();
    for (int early : List.of(700, 400)) {
      browser.value(
          "jump(Math.min(...nodes.slice(1).map(it => it.states.find((time, at) => at %% 2 === 0 && stateOf(it, time).number > 0))) - %d)"
              .formatted(early));
      assertThat(browser.value(values)).isEqualTo(during);
      places.add(
          browser.value("landing.querySelector('.token').lastChild.getAttribute('transform')"));
    }
    assertThat(places).hasSize(2);
  }

  @Test
  void aRequestWaitsAndThenShowsItsOutcome() throws Exception {
    browser.open(
        browser.export("nodes 3; consistency majority; manual off; isolate n3; n3+1"), "#step=2");
    assertThat(browser.texts(".below")).containsExactly("", "", "outcome unknown");

    browser.value("jump((press.from + press.quiet) / 2)");

    assertThat(browser.texts(".below").getLast()).startsWith("waiting");
  }

  @ParameterizedTest
  @CsvSource({"true, light", "false, dark"})
  @Sweep.Sample(every = 2)
  void aLongExperimentCanBeReplayedAndShowsItsProgressWithoutMovingAnything(
      boolean isByTouch, String colours) throws Exception {
    var places = "JSON.stringify([graph, message].map(it => it.getBoundingClientRect()))";
    browser.resize(isByTouch ? 390 : 1280, 664);
    browser.prefer("reduce", colours);
    browser.open(
        browser.export(
            "nodes 3; consistency majority; manual off; isolate n3\ncaption: Wait.\nn3+1"),
        "");
    assertThat(browser.texts("#replay, #progress")).isEmpty();
    browser.press("End");
    assertThat(browser.texts("#progress")).isEmpty();
    var atRest = browser.value(places);

    browser.value("byId('speed').selectedOptions[0].value = 0"); // holds the clock
    if (isByTouch) {
      browser.tap("#replay");
    } else {
      browser.press("r");
    }
    assertThat(browser.value("byId('progress').value")).isEqualTo("0");
    // One expression, because the next frame skips the time in which nothing happens.
    var halfway = "(jump((press.from + press.quiet) / 2, motion), byId('progress').value)";
    assertThat(browser.value(halfway)).isEqualTo("0.5");
    assertThat(browser.value("byId('progress').checkVisibility()")).isEqualTo("true");
    assertThat(browser.value(places)).isEqualTo(atRest);
    assertThat(browser.accessibilityViolations()).isEmpty();

    browser.value("byId('speed').value = 16");
    browser.await("byId('progress').hidden", "true");
    assertThat(browser.texts(".below")).contains("outcome unknown");
  }

  @Test
  void theDiagramHasItsLabelsAndNothingOfLaterPresses() throws Exception {
    var story = Path.of("assets/exercises/lamport.story");
    browser.open(browser.export(story, "--labels=vector"), "#step=4");
    assertThat(browser.texts("#diagram text")).contains("d", "(1, 3, 0)").doesNotContain("e", "m2");
    assertThat(browser.value("diagram.ariaLabel")).endsWith("d, Q receives m1, (1, 3, 0).");
    assertThat(browser.texts("#graph")).isEmpty();

    browser.open(browser.export(story, "--blank"), "#step=4");
    assertThat(browser.texts("#graph, #view")).isEmpty();
    assertThat(browser.text("#diagram, #message") + browser.value("diagram.ariaLabel"))
        .doesNotContain("(1, 3, 0)");

    browser.open(browser.export(story), "#step=6");
    assertThat(browser.texts("#diagram text")).contains("a", "f");
    assertThat(browser.text("#verdict b")).contains("m2");

    browser.open(browser.export(LECTURE, "--view=both", "--scene=2"), "#step=1");
    assertThat(browser.texts("#diagram text")).contains("+2");
    assertThat(browser.texts(".value")).containsExactly("2", "2", "2");
  }

  @ParameterizedTest
  @CsvSource({"800, 450", "390, 844"})
  void threeCartsKeepTheirDetailsAndThoseOfTheirMessages(int width, int height) throws Exception {
    browser.resize(width, height);
    browser.open(browser.export(Path.of("assets/exercises/siblings.story")), "#step=6");
    assertThat(browser.text(".waiting text, #legend")).contains("m3", "bread");

    browser.press("PageDown");

    assertThat(browser.text(".node:first-child .note")).contains("milk, eggs", "milk, bread");
  }

  @Test
  void twoCartsKeepTheirSiblingsOnAProjector() throws Exception {
    browser.resize(1024, 768);
    browser.open(browser.export("rule siblings; nodes 2; n1+milk>m1 n2+eggs>m2 m2>n1"), "#step=3");

    assertThat(browser.text(".node:first-child .note")).contains("milk", "eggs");
  }

  @Test
  void aScreenReaderHearsOfACrashInALargeCluster() throws Exception {
    browser.open(browser.export("nodes 13; gossip push; crash n2"), "#step=1");

    assertThat(browser.value("graph.ariaLabel")).containsPattern("n2: [^.]*crashed");
  }

  @Test
  void theKeysReturnToThePageOnceASceneIsChosen() throws Exception {
    browser.open(browser.export(LECTURE), "");
    browser.value(
        "(it => (it.focus(), it.selectedIndex = 1, it.dispatchEvent(new Event('change', {bubbles:"
            + " true}))))(byId('scenes'))");

    browser.press("ArrowDown");

    assertThat(browser.value("location.hash")).isEqualTo("#step=7");
  }

  @Test
  void wordsAndNamesStayText() throws Exception {
    var words = "</script><img id=bad> <!-- &amp; {0} $& {{data}} שלום 😀";
    browser.open(
        browser.export("scene: %1$s\nnames Ayşe Köln\nsay: %1$s\nAyşe+1".formatted(words)),
        "#step=1");
    assertThat(browser.texts("#title, #words, .name"))
        .containsExactly(words, "Ayşe", "Köln", words);

    var trace =
        Files.writeString(
            directory.resolve("trace.jsonl"),
            """
            {"time":0,"node":"<a id=bad>","event":"send","to":"</script>"}
            {"time":1,"node":"</script>","event":"receive","from":"<a id=bad>"}
            """);
    browser.open(browser.export(trace), "#step=9");
    assertThat(browser.texts("#diagram text")).contains("<a id=bad>", "</script>");
    assertThat(browser.value("byId('bad')")).isEqualTo("null");
  }

  @Test
  void printingGivesOneLandscapePageForEachPressAndKeepsThePlace() throws Exception {
    browser.resize(390, 844);
    browser.open(browser.export(LECTURE), "#step=3");

    var sizes =
        Pattern.compile("/MediaBox \\[([^]]*)]")
            .matcher(browser.print())
            .results()
            .map(it -> it.group(1));

    assertThat(sizes).hasSize(8).containsOnly("0 0 960 540");
    assertThat(browser.texts("#words")).containsExactly("Is that right?");
  }

  @Test
  void darkModeReplacesEveryColourOfThePictures() throws Exception {
    browser.prefer("reduce", "dark");
    browser.open(
        browser.export(
            "nodes 3; n1+1>m1 m1>n2; isolate n3; crash n2; gossip push; round", "--view=both"),
        "");
    browser.value("lines.innerHTML = data.elements.join('')");

    var unchanged =
        browser.list(
            """
            [...lines.children].flatMap(it => ['fill', 'stroke'].filter(paint => {
              const light = it.getAttribute(paint)?.match(/[0-9A-F]{2}/g)?.map(part => parseInt(part, 16));
              return getComputedStyle(it)[paint] === `rgb(${light?.join(', ')})`;
            }).map(paint => it.getAttribute(paint)))
            """);

    assertThat(browser.texts("#graph line")).isNotEmpty();
    assertThat(unchanged).isEmpty();
  }

  @Test
  void itWorksInAFrameThatIsShownLater() throws Exception {
    var page = SvgSurface.escaped(Files.readString(browser.export(LECTURE, "--view=both")));
    browser.open(
        Files.writeString(
            directory.resolve("course.html"),
            "<meta charset=utf-8><iframe hidden width=800 height=450 srcdoc=\""
                + page
                + "\"></iframe>"),
        "");

    browser.value("document.querySelector('iframe').hidden = false");
    browser.value("frames[0].document.getElementById('next').click()");

    browser.await(
        "[...frames[0].document.querySelectorAll('#graph .value')].map(it =>"
            + " it.getBoundingClientRect().height > 12 && it.textContent)",
        "1,0");
  }

  @Test
  void theWindowExportsItsWholeStoryOrElseItsRun() throws Exception {
    try (var lab = new PulsedLab()) {
      lab.model().operations().operate("n1", 5);
      lab.until(() -> lab.value("n2") == 5 && lab.value("n3") == 5);
      browser.open(exportFrom(lab), "#step=1");
      assertThat(browser.texts(".value")).containsExactly("5", "5", "5");
      assertThat(browser.texts("#play")).hasSize(1);

      assertThat(TypedStory.open(lab.model(), LECTURE)).isEmpty();
      lab.pulse();
      browser.open(exportFrom(lab), "#step=7");
      assertThat(browser.texts("#title, .value")).containsExactly("Gossip", "2", "2", "2");
      assertThat(lab.value("n1")).isZero();
    }
  }

  private Path exportFrom(PulsedLab lab) {
    var page = new WindowPage(lab.model().storyFiles(), lab.model().recordings());
    var file = directory.resolve(page.fileName());
    page.export(lab.model().recordings().current(), PageOptions.DEFAULT, file);
    lab.until(
        () -> Files.exists(file) && lab.model().recordings().progressProperty().get().isEmpty());
    return file;
  }
}
