package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.docs.Site;
import hearsay.story.BundledLecture;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ResourceHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The site on a phone. It is served from a subfolder, as GitHub Pages serves a project.
@Tag("long")
class SiteTest {
  private static final String REPOSITORY = "https://example.org/owner/hearsay";
  private static final String FILES = REPOSITORY + "/releases/download/v1.2.3/hearsay-1.2.3-";
  private static final String FRAME = "frames[0].document";

  @TempDir private static Path root;
  private static Server server;
  private static String site;

  private Browser browser;

  @BeforeAll
  static void publish() throws Exception {
    server = new Server(new InetSocketAddress("127.0.0.1", 0));
    var files = new ResourceHandler();
    files.setBaseResourceAsString(root.toRealPath().toString());
    files.setWelcomeFiles("index.html");
    server.setHandler(files);
    server.start();
    site = server.getURI() + "hearsay/";
    Site.build(
        root.resolve("hearsay"),
        List.of(
            REPOSITORY,
            FILES + "osx-aarch_64.cdx.json",
            FILES + "osx-aarch_64.zip",
            FILES + "windows-x86_64.zip",
            "--address=" + server.getURI() + "hearsay"));
  }

  @AfterAll
  static void stopServer() throws Exception {
    server.stop();
  }

  @BeforeEach
  void openBrowser(@TempDir Path profile) throws Exception {
    browser = new Browser(profile);
    browser.resize(390, 664);
  }

  @AfterEach
  void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  @Sweep.WholeOnly
  void strangerAnswersAtOnceCorrectsAMissAndReachesTheNextLecture() throws Exception {
    browser.prefer("no-preference", "light");
    browser.open(site);
    answer(2);
    assertThat(inFrame("#choices .right")).singleElement().asString().contains("3 likes");
    assertThat(inFrame("#choices .wrong")).isEmpty();

    browser.prefer("reduce", "light");
    browser.tapInFrame("#offer a");
    awaitLecture(BundledLecture.REPLICAS);
    int questions = Integer.parseInt(browser.value("questions.length"));
    tapToTheEnd("questionOf(press) !== questions[0]");
    assertThat(browser.text("#score h2")).endsWith((questions - 1) + " of " + questions);

    browser.tap("#retry");
    tapToTheEnd("true");
    assertThat(browser.text("#score h2")).endsWith(questions + " of " + questions);

    browser.tap("#score a[href=\"gossip.html\"]");
    awaitLecture(BundledLecture.GOSSIP);
    assertThat(browser.requests())
        .contains(site + "question.html")
        .allMatch(it -> it.startsWith(site) || it.startsWith("data:"));
  }

  @ParameterizedTest
  @CsvSource({"390, 664, light", "390, 664, dark", "1366, 650, light"})
  void firstScreenHoldsTheQuestionAndItsAnswerAccessibly(int width, int height, String colours)
      throws Exception {
    browser.resize(width, height);
    browser.prefer("reduce", colours);
    browser.open(site);
    assertFirstScreenIsComplete();

    answer(0);
    assertThat(inFrame("#choices > div")).hasSize(2);
    assertFirstScreenIsComplete();
  }

  @Test
  void mergeTableIsLegibleOnAPhoneHeldSideways() throws Exception {
    browser.resize(667, 375);
    browser.prefer("reduce", "light");
    browser.open(site);

    answer(2);

    var heights =
        "[...%s.querySelectorAll('#graph text')].filter(it => it.textContent === 'Europe')"
            + ".map(it => it.getBoundingClientRect().height >= 12).join()";
    assertThat(browser.value(heights.formatted(FRAME))).isEqualTo("true");
  }

  @Test
  void questionLeavesKeysAndHistoryAloneAndIsAskedAgainAfterAReload() throws Exception {
    browser.open(site);
    var entries = browser.value("history.length");
    answer(0);
    browser.press("Home");
    assertThat(inFrame("#choices .wrong")).hasSize(1);
    assertThat(browser.value("history.length")).isEqualTo(entries);

    browser.prefer("no-preference", "light");
    browser.tapInFrame("#offer button");
    browser.await(FRAME + ".querySelector('#offer').hidden", "true");
    browser.await(FRAME + ".querySelector('#offer').hidden", "false");

    // Some browsers reload a frame at its latest address.
    browser.value("(frames[0].isOld = true, frames[0].location.reload())");
    browser.await("frames[0].isOld + " + FRAME + ".readyState", "undefinedcomplete");
    assertThat(inFrame("#choices [aria-pressed=false][aria-disabled=false]")).hasSize(3);
  }

  @Test
  void withoutScriptsTheAnswerWaitsForATap() throws Exception {
    browser.disableScripts();
    browser.open(site);
    assertThat(browser.value("document.querySelector('iframe').checkVisibility()"))
        .isEqualTo("false");
    assertThat(browser.shownText()).contains("3 likes").doesNotContain("Right.", "Wrong.");

    browser.value("document.querySelector('details:last-child summary').click()");
    assertThat(browser.shownText()).contains("Right.");
  }

  @Test
  void frontPageLeadsToEachTopicsScenesAndToTheDownloads() throws Exception {
    browser.open(site);
    assertThat(all("a", "href"))
        .filteredOn(it -> it.startsWith(FILES))
        .containsExactly(FILES + "windows-x86_64.zip", FILES + "osx-aarch_64.zip");
    assertThat(all("#topics h3", "textContent"))
        .isEqualTo(Course.TOPICS.stream().map(CourseTopic::title).toList());

    var titles = all("#topics a", "text");
    var addresses = all("#topics a", "href");
    assertThat(titles)
        .isEqualTo(
            Course.TOPICS.stream()
                .flatMap(it -> it.scenes().stream().map(CourseTopic.Scene::title))
                .filter(it -> !List.of("The problem", "What we build").contains(it))
                .toList());
    for (int index = 0; index < titles.size(); index++) {
      browser.open(addresses.get(index));
      assertThat(browser.text("#message.scene #words")).isEqualTo(titles.get(index));
    }
  }

  @ParameterizedTest
  @CsvSource({"inside, replicas", "replicas, gossip", "gossip, time", "time, inside"})
  void lectureLinksToTheNextOneTheFrontPageAndTheApp(String lecture, String next) throws Exception {
    browser.open(site + lecture + ".html");
    assertThat(all("#onward a", "href"))
        .containsExactly(site + next + ".html", site + "index.html", site + "index.html#app");
    assertThat(all("#onward [rel=home]", "href")).containsExactly(site + "index.html");
  }

  @Test
  void everyPageHasAPreviewAndEveryLinkAndPictureResolves() throws Exception {
    browser.open(site);
    var pages = new ArrayList<>(all("#lectures a", "href"));
    assertThat(pages).hasSameSizeAs(BundledLecture.values());
    pages.add(site);
    var anchors = all("[id]", "id");
    for (var page : pages) {
      browser.open(page);
      assertThat(property("url")).isEqualTo(page);
      assertThat(property("title")).isEqualTo(browser.value("document.title"));
      assertThat(property("description")).endsWith(".");
      assertThat(property("image")).startsWith(site).endsWith(".png");
      assertThat(ImageIO.read(URI.create(property("image")).toURL()).getWidth())
          .hasToString(property("image:width"));

      var addresses =
          browser.list(
              """
              [...document.querySelectorAll('a, img, source')].map(it =>
                new URL(it.href ?? (it.srcset || it.src), location).href)
              """);
      for (var address : addresses.stream().filter(it -> it.startsWith(site)).toList()) {
        var uri = URI.create(address);
        assertThat(root.resolve(uri.getPath().substring(1))).exists();
        if (uri.getFragment() != null && !uri.getFragment().startsWith("step=")) {
          assertThat(uri.getPath().endsWith("/index.html") ? anchors : all("[id]", "id"))
              .contains(uri.getFragment());
        }
      }
    }
  }

  /// Taps a choice of the front page's question, and waits for the rest to play.
  private void answer(int choice) throws InterruptedException {
    browser.tapInFrame("#choices [value=\"" + choice + "\"]");
    browser.await(FRAME + ".querySelector('#offer').hidden", "false");
  }

  /// Taps through a lecture. An expression says whether to answer the current question rightly.
  private void tapToTheEnd(String isRight) throws InterruptedException {
    while (browser.value("isEndShown").equals("false")) {
      if (browser.value("press.kind === 'ask' && canPick()").equals("true")) {
        var choice =
            browser.value(
                "questionOf(press).choices.findIndex(it => !!it.isRight === (%s))"
                    .formatted(isRight));
        browser.tap("#choices [value=\"" + choice + "\"]");
      }
      browser.tap("#next");
    }
  }

  private void awaitLecture(BundledLecture lecture) {
    browser.await("document.readyState + ' ' + document.title", "complete " + lecture.title());
  }

  private void assertFirstScreenIsComplete() throws Exception {
    assertThat(
            browser.list(
                """
                [document.documentElement.scrollWidth - innerWidth,
                  document.querySelector('iframe').getBoundingClientRect().bottom - innerHeight,
                  ...[...frames[0].document.querySelectorAll('html, #message')]
                    .map(it => it.scrollHeight - it.clientHeight)
                ].filter(excess => excess > 0).map(String)
                """))
        .as("pixels that need scrolling")
        .isEmpty();
    assertThat(browser.accessibilityViolations()).isEmpty();
  }

  private List<String> inFrame(String selector) throws InterruptedException {
    return browser.list(
        "[...%s.querySelectorAll('%s')].map(it => it.textContent)".formatted(FRAME, selector));
  }

  private List<String> all(String selector, String property) throws InterruptedException {
    return browser.list(
        "[...document.querySelectorAll('%s')].map(it => it.%s)".formatted(selector, property));
  }

  private String property(String name) throws InterruptedException {
    return browser.value("document.querySelector('[property=\"og:%s\"]').content".formatted(name));
  }
}
