package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.ui.draw.SvgSurface;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The links that lead out of a page: its author's, and those that a site adds.
@Tag("long")
class LinksPageTest {
  private static final String LECTURE =
      """
      scene: https://example.org/scene
      nodes 2
      board: https://example.org/board
      ask: Is https://example.org/ask right?
      right: https://example.org/choice | See https://example.org/why.
      wrong: No | <a href="javascript:alert(1)">Look</a>
      n1+1
      say: Read https://example.org/say.
      """;

  private static final String ONWARD =
      "<a href=\"next.html\">Next lecture</a><a rel=\"home\" href=\"index.html\">Front page</a>"
          + "<a href=\"app.html\">App</a>";

  @TempDir private Path directory;
  @AutoClose private Browser browser;

  @BeforeEach
  void startBrowser() throws Exception {
    browser = new Browser(directory);
  }

  @Test
  void thePlayerAndTheHandoutLinkTheSameAddressesAndNothingElse() throws Exception {
    var marked =
        "[...document.querySelector('%s').childNodes].map(it => !it.tagName ? it.data :"
            + " `⟦${it.getAttribute('href')}⟧`).join('')";
    var page =
        browser.export(
            LinkedTextTest.EXAMPLES.stream()
                .map(it -> "say: " + LinkedTextTest.unmarked(it))
                .collect(Collectors.joining("\n", "nodes 2\n", "\nn1+1")));
    browser.open(page, "");

    for (var example : LinkedTextTest.EXAMPLES) {
      browser.press("PageDown");
      assertThat(browser.value(marked.formatted("#words"))).isEqualTo(example);
    }

    var links = "[...document.querySelectorAll('#handout a')].map(it => it.outerHTML)";
    var played =
        browser.list(
            "presses.flatMap(it => linked(it.words)).filter(it => it.href).map(it =>"
                + " it.outerHTML)");
    browser.disableScripts();
    browser.open(page, "");
    assertThat(browser.list(links)).isNotEmpty().isEqualTo(played);
  }

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void linksAreLegibleOnEveryBarAndAbsentFromButtons(String colours) throws Exception {
    browser.prefer("reduce", colours);
    browser.open(browser.export(LECTURE), "");

    for (var names : List.of("board scene", "board ask", "board", "board say choice why")) {
      assertThat(browser.text("a").replace("https://example.org/", "")).isEqualTo(names);
      assertThat(browser.accessibilityViolations()).isEmpty();
      browser.press("2");
      browser.press("PageDown");
    }
  }

  @ParameterizedTest
  @CsvSource({"1280, 720", "390, 664"})
  void aLongAddressWrapsOnItsBoard(int width, int height) throws Exception {
    var address = "https://example.org/" + "papers/".repeat(30);
    browser.resize(width, height);
    browser.open(browser.export("scene: Reading\nboard: Read\nboard:   " + address), "");

    assertThat(browser.value("board.querySelector('a').href")).isEqualTo(address);
    assertThat(browser.value("board.scrollWidth > board.clientWidth")).isEqualTo("false");
    assertThat(browser.value("board.scrollHeight > board.clientHeight")).isEqualTo("false");
    assertThat(Double.parseDouble(browser.value("parseFloat(board.style.fontSize)")))
        .isGreaterThan(width / 50.0);
  }

  @Test
  void enterFollowsALinkInANewTab() throws Exception {
    browser.open(browser.export(LECTURE), "#step=3");
    browser.value(
        "addEventListener('click', it => (window.opened = [it.defaultPrevented, it.target.href,"
            + " it.target.target], it.preventDefault()))");

    browser.value("document.querySelector('#words a').focus()");
    browser.enter();

    browser.await("window.opened", "false,https://example.org/say,_blank");
  }

  @ParameterizedTest
  @CsvSource({"true, light", "true, dark", "false, light", "false, dark"})
  @Sweep.Sample(every = 3)
  void aSitesLinksLeadOnFromTheEndAndHomeFromEveryPress(boolean hasScore, String colours)
      throws Exception {
    var page = browser.export(hasScore ? LECTURE : "n1+1");
    browser.resize(390, 664);
    browser.prefer("reduce", colours);
    browser.open(page, "#end");
    assertThat(browser.texts("header a, #ways a")).isEmpty();

    browser.open(onSite(page), "#step=1");
    assertThat(browser.shownText()).contains("Hearsay").doesNotContain("Front page");
    assertThat(browser.value("byId('home').getAttribute('href')")).isEqualTo("index.html");
    browser.press("End");
    browser.press("PageDown");
    assertThat(browser.texts("#ways a")).containsExactly("Next lecture", "Front page", "App");
    assertThat(browser.accessibilityViolations()).isEmpty();

    Files.writeString(
        directory.resolve("next.html"), "<title>Next</title><script>isTapped = true</script>");
    browser.tap("#ways a");
    browser.await("document.title", "Next");
  }

  @Test
  void withoutScriptsASitesLinksFollowTheHandout() throws Exception {
    browser.disableScripts();
    browser.open(onSite(browser.export(LECTURE)), "");

    assertThat(browser.shownText())
        .containsSubsequence("Read", "Next lecture", "Front page", "App");
  }

  @Test
  void inAFrameASitesLinksOpenANewTab() throws Exception {
    var page = SvgSurface.escaped(Files.readString(onSite(browser.export(LECTURE))));
    browser.open(
        Files.writeString(
            directory.resolve("course.html"),
            "<meta charset=utf-8><iframe width=800 height=450 srcdoc=\"" + page + "\"></iframe>"),
        "");

    assertThat(browser.value("frames[0].document.getElementById('home').target"))
        .isEqualTo("_blank");
  }

  private static Path onSite(Path page) throws IOException {
    var footer = "<footer id=\"onward\">%s</footer>";
    return Files.writeString(
        page, Files.readString(page).replace(footer.formatted(""), footer.formatted(ONWARD)));
  }
}
