package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.docs.Site;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.ui.model.lesson.LectureScene;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ResourceHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The site is served from a subfolder, as GitHub Pages serves a project.
@Tag("long")
class SiteTest {
  private static final String REPOSITORY = "https://example.org/owner/hearsay";
  private static final String FILES = REPOSITORY + "/releases/download/v1.2.3/hearsay-1.2.3-";

  @TempDir private Path root;
  @TempDir private Path profile;

  @Test
  void frontPageLeadsToEachSceneAndDownload() throws Exception {
    Site.build(
        root.resolve("hearsay"),
        List.of(
            REPOSITORY,
            FILES + "osx-aarch_64.cdx.json",
            FILES + "osx-aarch_64.zip",
            FILES + "windows-x86_64.zip"));
    var server = new Server(new InetSocketAddress("127.0.0.1", 0));
    var files = new ResourceHandler();
    files.setBaseResourceAsString(root.toRealPath().toString());
    files.setWelcomeFiles("index.html");
    server.setHandler(files);
    server.start();
    try (var browser = new Browser(profile)) {
      browser.resize(390, 844);
      browser.open(server.getURI() + "hearsay/");

      assertThat(browser.value("document.querySelector('img').naturalWidth")).isNotEqualTo("0");
      assertThat(browser.value("document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo("true");
      assertThat(browser.list("[...document.links].map(it => it.href)"))
          .filteredOn(it -> it.startsWith(FILES))
          .containsExactly(FILES + "windows-x86_64.zip", FILES + "osx-aarch_64.zip");

      assertThat(
              browser.list(
                  "[...document.querySelectorAll('#topics li')].map(it => it.textContent)"))
          .isEqualTo(Course.TOPICS.stream().map(CourseTopic::title).toList());

      var scenes = LectureScene.readAll().stream().filter(LectureScene::hasConcept).toList();
      var links = "[...document.querySelectorAll('#lectures li a')]";
      assertThat(browser.list(links + ".map(it => it.text)"))
          .isEqualTo(scenes.stream().map(LectureScene::concept).toList());
      var addresses = browser.list(links + ".map(it => it.href)");
      for (int index = 0; index < scenes.size(); index++) {
        browser.open(addresses.get(index));
        assertThat(browser.text("#message.scene #words")).isEqualTo(scenes.get(index).title());
      }
    } finally {
      server.stop();
    }
  }
}
