package hearsay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.LabOnScreen;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.text.Text;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Plays stories with names, and searches all that people see or hear for n1, n2 and n3.
@Tag("long")
class NamesEverywhereTest {
  private static final String NAMES = "names Köln Ayşe Zed; ";
  private static final List<String> STORIES =
      List.of(
          "rule pn; Köln+1>m1 m1>Ayşe Zed=a; keep m1; isolate Zed; Ayşe+2; crash Ayşe; restart"
              + " Ayşe",
          "rule pn; consistency majority; Köln+1 m1>Ayşe; read at Zed",
          "rule versioned; manual off; cut Köln-Zed, Ayşe-Zed; Köln+1 Zed+2; heal everything",
          "rule or-set; Köln+milk Köln>Ayşe Ayşe-milk Zed+milk Zed>Ayşe",
          "rule siblings; Köln+milk Ayşe+eggs Köln>Ayşe",
          "rule lww; Köln+milk Ayşe+eggs Köln<->Ayşe",
          "rule operations; Köln+1>m1 m1>Ayşe Ayşe+1>m2 m2>Zed");

  @RegisterExtension final LabOnScreen lab = new LabOnScreen();
  @TempDir private Path directory;

  private final Set<String> texts = new TreeSet<>();

  @Test
  void theWindowUsesTheNamesUntilARunWithoutThemFollows() {
    lab.run(() -> {
      lab.viewModel().appearance().levelProperty().set(DetailLevel.EXPLORE);
      lab.viewModel().appearance().stageProperty().set(StageView.BOTH);
    });
    Sweep.every(3, STORIES).forEach(story -> present(NAMES + story));
    assertThat(found("Ayşe")).isNotEmpty();
    assertThat(found("n[123]")).isEmpty();

    texts.clear();
    present("rule operations; n1+1>m1 m1>n2 m1>n3");
    assertThat(found("Köln|Ayşe|Zed")).isEmpty();
  }

  @Test
  void theWindowShowsANameWithItsSpaceOrInItsShortForm() {
    for (var story : Sweep.every(3, STORIES)) {
      present((NAMES + story).replace("Ayşe", "São_Paulo").replace("Köln", "Frankfurt"));
    }

    assertThat(texts).contains("São Paulo", "SP");
    assertThat(found("São_Paulo|[SF]\\p{L}{0,2}…\\p{L}+")).isEmpty();
  }

  @Test
  void anEventMayBeCalledLikeANode() {
    present("names M N; N=n1 N+1=n2");

    assertThat(texts).contains("N = n1", "N+1 = n2").noneMatch(it -> it.contains("\u2060"));
  }

  @Test
  void theCommandsUseTheNames() throws IOException {

    for (var story : Sweep.every(3, STORIES)) {
      var file = file(story);
      texts.add(run(0, "rule", "play", file, "--labels=detail"));
      var dot = run(0, "export", file, "--as=dot", "--out=-");
      Pattern.compile("label=\"[^\"]*")
          .matcher(dot)
          .results()
          .forEach(it -> texts.add(it.group().replace("\\n", " ")));
      export(file, "html", "--at=0");
      export(file, "svg", "--view=graph");
      export(file, "svg", "--labels=detail");
    }
    for (var wrong :
        List.of(
            "Zed removes eggs",
            "Zed+1",
            "Zed>Zed",
            "m7 → Zed",
            "Read at Zed",
            "crash",
            "keep m7",
            "meanwhile")) {
      var error = run(2, "rule", "play", file("rule or-set\n" + wrong));
      assertThat(error).contains(wrong);
      texts.add(error);
    }
    assertThat(found("n[123]")).isEmpty();
  }

  @Test
  void formatsForProgramsKeepTheIds() throws IOException {
    var file = file("rule pn; Köln+1 Köln>Zed");

    assertThat(run(0, "rule", "play", file, "--json", "--clocks"))
        .contains("n3")
        .doesNotContain("Zed");
    assertThat(run(0, "practice", file, "--json")).contains("\"steps\":[\"n1+1\",\"n1>n3\"]");
    for (var format : List.of("csv", "shiviz", "graphml")) {
      assertThat(run(0, "export", file, "--as=" + format, "--out=-"))
          .contains("n3")
          .doesNotContain("Zed");
    }
  }

  @Test
  void theStepsOfASavedStoryAreNotDrawnAsBookmarks() throws IOException {
    var recording = directory.resolve("saved.hearsay").toString();
    run(0, "rule", "play", file("Köln+1 Zed=a Köln>Zed"), "--save", recording);

    export(recording, "svg", "--labels=vector");

    assertThat(found("Zed")).isNotEmpty();
    assertThat(found("Köln\\+1|Zed=a")).isEmpty();
  }

  private void export(String file, String format, String option) throws IOException {
    var out = directory.resolve("figure." + format);
    run(0, "export", file, "--as=" + format, option, "--out=" + out);
    texts.add(Files.readString(out).replaceAll("base64,[\\w+/=]+", ""));
  }

  private String file(String story) throws IOException {
    return Files.writeString(directory.resolve("named.story"), NAMES + story).toString();
  }

  private static String run(int exitCode, String... arguments) {
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    assertThat(RootCommand.execute(out, out, arguments)).as(text::toString).isEqualTo(exitCode);
    return text.toString();
  }

  /// Returns each occurrence of a word in the collected texts, with its surroundings.
  private List<String> found(String word) {
    var pattern = Pattern.compile(".{0,30}\\b(?:" + word + ")\\b.{0,30}");
    return texts.stream()
        .flatMap(it -> pattern.matcher(it).results())
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  private void present(String story) {
    var model = lab.viewModel();
    assertThat(lab.onFx(() -> TypedStory.open(model, story))).isEmpty();
    lab.until(() -> !model.isBusy() && !model.timeline().run().unplayed().isEmpty());
    while (lab.onFx(() -> !model.timeline().run().unplayed().isEmpty())) {
      int left = lab.onFx(() -> model.timeline().run().unplayed().size());
      lab.run(model.steps()::next);
      lab.until(() -> !model.isBusy() && model.timeline().run().unplayed().size() < left);
      look(() -> model.verdict().whyShownProperty().set(true));
    }
    look(() -> model.panes().showRightTab(0));
    for (var selection : lab.onFx(this::selections)) {
      look(() -> model.selection().select(selection));
    }
    look(() -> model.panes().showRightTab(1));
    List.of(1, 2, 3).forEach(tab -> look(() -> model.panes().showBottomTab(tab)));
    lab.run(this::readMenus);
  }

  /// Returns the latest event of each kind, a message, a node and a link.
  private List<Selection> selections() {
    var all = new ArrayList<Selection>();
    var kinds = new HashSet<Class<?>>();
    for (var entry : lab.viewModel().timeline().journal().read(0, Integer.MAX_VALUE).reversed()) {
      if (kinds.add(entry.event().getClass())) {
        all.add(new Selection.Event(entry.position()));
        if (entry.event() instanceof JournalEvent.FrameSent sent) {
          all.add(new Selection.Frame(sent.frame(), sent.link(), entry.position()));
        }
      }
    }
    all.add(new Selection.Node("n2"));
    all.add(new Selection.Direction(new Link("n1", "n2")));
    return all;
  }

  private void look(Runnable change) {
    lab.run(() -> {
      change.run();
      lab.viewModel().pulse(System.nanoTime());
      var root = lab.stage().getScene().getRoot();
      root.applyCss();
      root.layout();
      read(root);
    });
  }

  private void readMenus() {
    var scene = lab.stage().getScene();
    ((MenuBar) scene.lookup(".menu-bar")).getMenus().forEach(this::read);
    scene
        .lookup("#node-n2")
        .fireEvent(
            new ContextMenuEvent(ContextMenuEvent.CONTEXT_MENU_REQUESTED, 0, 0, 0, 0, false, null));
    for (var window : List.copyOf(Window.getWindows())) {
      if (window instanceof ContextMenu menu) {
        menu.getItems().forEach(this::read);
        menu.hide();
      }
    }
  }

  private void read(MenuItem item) {
    texts.add(String.valueOf(item.getText()));
    if (item instanceof Menu menu) {
      Stream.ofNullable(menu.getOnShowing())
          .forEach(fill -> fill.handle(new Event(Menu.ON_SHOWING)));
      menu.getItems().forEach(this::read);
    }
  }

  private void read(Node node) {
    // The fields of an encoded message show its bytes, which hold IDs.
    if (!node.isVisible() || String.valueOf(node.getId()).startsWith("wire-")) {
      return;
    }
    texts.add(node.getAccessibleText() + " " + node.getAccessibleHelp());
    if (node instanceof Text text) {
      texts.add(text.getText());
    } else if (node instanceof Labeled label) {
      texts.add(String.valueOf(label.getText()));
      assertThat(label.isMnemonicParsing() && String.valueOf(label.getText()).contains("Ayşe"))
          .as("%s would hide an underscore", label)
          .isFalse();
    }
    if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(this::read);
    }
  }
}
