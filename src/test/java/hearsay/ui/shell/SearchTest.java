package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.shell.action.ActionSearch;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class SearchTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @ParameterizedTest
  @ValueSource(strings = {"en", "de", "tr"})
  void titleOpensItsLesson(String language) {
    var title =
        LessonLibrary.open()
            .find("cant-have-it-all", 1)
            .orElseThrow()
            .lesson()
            .orElseThrow()
            .title()
            .in(language);
    lab.run(() -> lab.viewModel().appearance().setLanguage(language));
    selectFirstResult(title);

    lab.robot().type(KeyCode.ENTER);

    lab.until(() ->
        lab.viewModel().lessons().viewProperty().get() instanceof Lessons.View.Playing playing
            && playing.lesson().id().equals("cant-have-it-all"));
  }

  @Test
  void titleOpensItsTopicRatherThanALessonOrProblemsOfThatName() {
    selectFirstResult(Course.withId("vector").orElseThrow().title());

    lab.robot().type(KeyCode.ENTER);

    var scenes = lab.viewModel().study().scenes();
    lab.until(() -> scenes.now().filter(it -> it.topic().id().equals("vector")).isPresent());
  }

  /// Searches for a title, and waits until the lessons have been read and it is the best match.
  private void selectFirstResult(String title) {
    lab.run(() -> lab.window().actions().get("palette").run());
    ListView<?> results = lab.onFx(() -> (ListView<?>) lab.node("#commandResults"));
    var summary = Course.summary("corner");
    lab.until(() ->
        results.getItems().stream()
            .anyMatch(it -> ((ActionSearch.Result) it).summary().equals(summary)));
    lab.run(() -> ((TextField) lab.node("#commandQuery")).setText(title));
    assertThat(lab.onFx(() -> ((ActionSearch.Result) results.getItems().getFirst()).title()))
        .isEqualTo(title);
    lab.run(() -> results.getSelectionModel().selectFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "en, slow, break, go back",
    "de, langsam, kaputt, zurückgehen",
    "tr, yavaş, boz, geri git"
  })
  void everydayWordsFindCommands(String language, String slow, String damage, String back) {
    var expected = Map.of(slow, "network.faults", damage, "node.crash", back, "command.back");
    lab.run(() -> {
      lab.viewModel().appearance().setLanguage(language);
      var search = search();
      expected.forEach((word, key) ->
          assertThat(search.find(word))
              .as(word)
              .anyMatch(result -> result.title().contains(SHELL.text(key))));
    });
  }

  @Test
  void lecturesAreFoundByKindOrderAndTitle() {
    var search = lab.onFx(this::search);

    for (var query : List.of("first lecture", "CAP", "replicas, crdts")) {
      assertThat(lab.onFx(() -> search.find(query).getFirst().action().id()))
          .as(query)
          .isEqualTo("lectures.replicas");
    }
    assertThat(lab.onFx(() -> search.find("lecture")))
        .map(it -> it.action().id())
        .contains("lectures.replicas", "lectures.gossip", "lectures.time");
  }

  @Test
  void allKeywordsBelongToACommand() {
    var keywords = ResourceBundle.getBundle("hearsay.ui.shell.action.keywords");
    lab.run(() -> lab.viewModel().nodes().crash("n1")); // fills the Restart submenu
    lab.untilSnapshot(now -> !now.node("n1").orElseThrow().isRunning());

    var all = lab.onFx(() -> search().find(""));

    assertThat(keywords.keySet())
        .allSatisfy(id ->
            assertThat(all)
                .as(id)
                .anyMatch(result -> result.keywords().contains(keywords.getString(id))));
  }

  @Test
  void sceneIsFoundByConceptOrTitle() {
    Map.of("clock skew", "A cart with timestamps", "ocean", "The ocean cable fails")
        .forEach((query, title) -> {
          runBestMatch(query, title);
          lab.until(() -> lab.viewModel().timeline().run().scene().title().equals(title));
        });
  }

  @Test
  void tcpShowsTheSockets() {
    lab.untilSnapshot(now -> now.links().values().stream().allMatch(it -> it.openSockets() > 0));
    assertThat(lab.onFx(() -> search().find("socket").getFirst().action().id()))
        .isEqualTo("sockets");
    var link = lab.now().link(new Link("n1", "n2")).orElseThrow();
    var port = ":" + link.sockets().values().iterator().next().port();

    runBestMatch("tcp", "TCP");

    lab.until(() ->
        lab.isShown(".right-pane")
            && lab.node(".right-pane").lookupAll("*").stream()
                .anyMatch(it -> it instanceof Text text && text.getText().contains(port)));
  }

  @Test
  void consistencyLevelComesBeforeItsQuorumsAndComparisons() {
    var consistency = lab.viewModel().choice().consistency();
    runBestMatch("majority", "");
    lab.until(() -> consistency.current().equals(Consistency.MAJORITY));
    runBestMatch("eventual", "");
    lab.until(() -> consistency.current().isEventual());
  }

  /// Types a query, and runs the first result once its title contains `expected`.
  private void runBestMatch(String query, String expected) {
    lab.run(() -> {
      lab.window().actions().get("palette").run();
      ((TextField) lab.node("#commandQuery")).setText(query);
    });
    ListView<?> results = lab.onFx(() -> (ListView<?>) lab.node("#commandResults"));
    lab.until(() ->
        results.getSelectionModel().getSelectedItem() instanceof ActionSearch.Result best
            && best.title().contains(expected));
    lab.robot().type(KeyCode.ENTER);
  }

  private ActionSearch search() {
    return new ActionSearch(lab.window().actions());
  }
}
