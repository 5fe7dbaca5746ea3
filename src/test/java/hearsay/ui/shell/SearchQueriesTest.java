package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.action.ActionSearch.Result;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What Enter runs after a query, among the commands, scenes and lessons.
@Tag("long")
class SearchQueriesTest {
  /// A language, a query, and the ID or the end of the title of what Enter runs, or "nothing".
  private static final String QUERIES =
      """
      en | layout | view.arrange
      en | rearrange nodes | view.arrange
      en | 8 nodes | Number of nodes › 8
      en | 7 nodes | nothing
      en | 50 nodes | nothing
      en | export picture | export.picture
      en | export pictures | export.picture
      en | save picture | export.picture
      en | export | export.html
      en | slides | export.html
      en | handout | export.html
      de | Handout | export.html
      tr | ders notu | export.html
      en | add nodes | nodes.more
      en | kill n3 | Crash node › n3
      en | cut n1 n2 | Cut link › n1–n2
      en | merge | name.healAll
      en | partition | partition.choose
      en | halves (left and right) | Halves (left and right)
      en | ring | Topology › Ring
      en | reset | name.startOver
      en | dark mode | view.dark
      en | bigger text | text.larger
      en | queue -1 | Queue −1 on every node
      en | lesson three values | Three values
      en | full screen | name.projector
      en | help | help.title
      en | cluster | nothing
      en | ash | nothing
      en | architecture | stage.inside
      en | discovery | stage.inside
      en | heartbeat | stage.inside
      en | register | stage.inside
      en | peers | stage.inside
      en | bytes | stage.inside
      en | 13 bytes | lectures.inside
      en | PUSH message | lectures.inside
      en | PULL message | lectures.inside
      en | blog post | lectures.inside
      en | Part 0 | lectures.inside
      en | sync interval | network.gossip
      en | TCP | sockets
      en | write-ahead log | log.with
      en | WAL | log.with
      en | replay | log.with
      en | event loop | glossary.event_loop
      en | channel | glossary.mailbox
      en | transport | glossary.transport
      en | contract | glossary.contract
      en | assertion | glossary.contract
      en | CAP | Quorums and the CAP theorem
      en | the CAP theorem | The CAP theorem
      en | causal delivery | Causal delivery
      en | PUSH | network.gossip
      en | PULL | network.gossip
      de | Architektur | stage.inside
      de | Blogbeitrag | lectures.inside
      de | Event Loop | glossary.event_loop
      de | Layout | view.arrange
      de | 8 Knoten | Anzahl der Knoten › 8
      de | Bild exportieren | export.picture
      de | Bilder exportieren | export.picture
      de | n2 abstürzen | abstürzen lassen › n2
      de | verbinden | name.healAll
      de | speichern | file.save_story
      de | Schrift größer | text.larger
      de | dunkel | view.dark
      de | Lektion CAP | Das CAP-Theorem
      tr | keşif sunucusu | stage.inside
      tr | 13 bayt | lectures.inside
      tr | kanal | glossary.mailbox
      tr | yerleşim | view.arrange
      tr | 8 düğüm | Düğüm sayısı › 8
      tr | resim dışa aktar | export.picture
      tr | resmi dışa aktar | export.picture
      tr | dugum ekle | nodes.more
      tr | n2 çökert | çökert › n2
      tr | onar | name.healAll
      tr | halka | Topoloji › Halka
      tr | tam ekran | name.projector
      """;

  /// The ID of each button, and the ID of its command or else the key of its submenu.
  private static final String COMMANDS =
      """
      lessons command.lessons | commands palette | projector name.projector
      firstScreen name.resetAll | stepBack command.back | pause command.pause
      stepNext command.forward | manual delivery.manual | partition partition.choose
      pick partition.choose | healAll name.healAll | addNode nodes.more | rule rule.pn
      consistency name.consistency | stageGraph stage.graph
      stageInside stage.inside
      stageDiagram stage.diagram | startOver name.startOver
      restart-n2 node.restart | arrange view.arrange | race name.newRace
      tab-inspector command.inspector | tab-faults network.faults | tab-values tab.values
      tab-traffic tab.traffic | tab-events tab.events | tab-gossip network.gossip
      livePill command.live | leavePast command.live | gossip-tree network.gossip
      gossip-push network.gossip | gossip-pull network.gossip | gossip-push-pull network.gossip
      """;

  /// The IDs of the buttons that no command stands for, such as the gossip panel's numbers.
  private static final Pattern WITHOUT_COMMAND =
      Pattern.compile("menu-.*|why|(gossip|tree|sync)[A-Z].*");

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @ParameterizedTest
  @ValueSource(strings = {"en", "de", "tr"})
  void enterRunsWhatALecturerMeans(String language) {
    lab.run(() -> lab.viewModel().appearance().setLanguage(language));
    openSearch();

    var softly = new SoftAssertions();
    for (var row : QUERIES.lines().map(it -> it.split(" \\| ")).toList()) {
      if (row[0].equals(language)) {
        var found = preselected(row[1]).map(it -> it.action().id() + " " + it.title());
        softly
            .assertThat(found.orElse("nothing"))
            .as(row[1])
            .matches(it -> it.startsWith(row[2] + " ") || it.endsWith(row[2]), row[2]);
      }
    }
    softly.assertAll();
  }

  @Test
  void partThatOnlyTheCodeHasOpensItsGlossaryEntry() {
    openSearch();
    preselected("channel");

    lab.robot().type(KeyCode.ENTER);

    lab.until(() -> lab.robot().lookup(".definition").tryQuery().isPresent());
    assertThat(lab.onFx(() -> lab.robot().lookup(".definition").queryLabeled().getText()))
        .contains("channel");
  }

  @Test
  void weakMatchRunsOnlyOnceItIsChosen() {
    openSearch();
    assertThat(preselected("ark theme")).isEmpty();
    boolean wasDark = lab.onFx(() -> lab.viewModel().appearance().darkProperty().get());

    lab.robot().type(KeyCode.ENTER);
    assertThat(lab.isShown("#commandQuery")).isTrue();

    lab.robot().type(KeyCode.DOWN, KeyCode.ENTER);
    lab.until(() -> lab.viewModel().appearance().darkProperty().get() != wasDark);
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "de", "tr"})
  void labelOfAButtonFindsItsCommand(String language) {
    var model = lab.viewModel();
    var labels = new LinkedHashMap<String, String>();
    lab.run(() -> model.appearance().setLanguage(language));
    lab.run(() -> model.appearance().levelProperty().set(DetailLevel.EXPLORE));
    lab.increment();
    lab.run(() -> model.nodes().crash("n2"));
    lab.until(() -> lab.isShown("#restart-n2"));
    openSearch(); // keeps the commands of this moment
    lab.run(() -> model.panes().bottomProperty().set(true));
    lab.until(() -> lab.isShown("#tab-values"));
    lab.run(() -> collect(labels));
    runAndCollect("network.gossip", () -> lab.isShown("#gossip-push"), labels);
    var pause = lab.onFx(() -> ((ButtonBase) lab.node("#pause")).getText());
    runAndCollect(
        "command.pause", () -> !((ButtonBase) lab.node("#pause")).getText().equals(pause), labels);
    runAndCollect("command.start", () -> lab.isShown("#leavePast"), labels);
    labels.put(new Caption("", new Caption.Arrange()).actionText(), "arrange");
    labels.put(new Caption("", new Caption.Restart("n2")).actionText(), "restart-n2");
    labels.put(SHELL.text("name.newRace"), "race");
    labels.put(SHELL.text("partition.pick"), "pick");

    var commands = new HashMap<String, String>();
    for (var pair : COMMANDS.split(" \\| |\n")) {
      commands.put(pair.split(" ")[0], pair.split(" ")[1]);
    }
    var softly = new SoftAssertions();
    labels.forEach((label, button) ->
        softly
            .assertThat(preselected(label).filter(it -> isCommand(it, commands.get(button))))
            .as("%s (#%s) finds %s", label, button, preselected(label).map(Result::title))
            .isPresent());
    softly.assertAll();
  }

  private static boolean isCommand(Result result, String key) {
    var id = result.action().id();
    return key != null
        && (id.isEmpty() ? result.title().startsWith(SHELL.text(key)) : id.equals(key));
  }

  private void runAndCollect(String command, Callable<Boolean> shows, Map<String, String> labels) {
    lab.run(() -> lab.window().actions().get(command).run());
    lab.until(shows);
    lab.run(() -> collect(labels));
  }

  /// Notes the label and ID of each visible button that has words, without its shortcut.
  private void collect(Map<String, String> labels) {
    for (var node : lab.stage().getScene().getRoot().lookupAll("*")) {
      var id = String.valueOf(node.getId());
      if (node instanceof ButtonBase button
          && Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible)
          && Objects.toString(button.getText(), "").matches(".*\\p{L}{3}.*")
          && !WITHOUT_COMMAND.matcher(id).matches()) {
        labels.put(button.getText().replaceAll(" \\(.*", ""), id);
      }
    }
  }

  /// Opens the search, and waits until it has read the scenes and the lessons.
  private void openSearch() {
    lab.run(() -> lab.window().actions().get("palette").run());
    var lesson = LessonLibrary.open().find("three-truths", 1).orElseThrow().lesson().orElseThrow();
    lab.until(() ->
        isListed(lesson.title().in(Lessons.language())) && isListed("(The ocean cable fails)"));
  }

  private boolean isListed(String text) {
    return results().getItems().stream().anyMatch(it -> ((Result) it).title().contains(text));
  }

  private Optional<Result> preselected(String query) {
    return lab.onFx(() -> {
      ((TextField) lab.node("#commandQuery")).setText(query);
      return Optional.ofNullable((Result) results().getSelectionModel().getSelectedItem());
    });
  }

  private ListView<?> results() {
    return (ListView<?>) lab.node("#commandResults");
  }
}
