package hearsay.ui.inspector.view;

import static hearsay.base.text.Wording.INSPECTOR;
import static hearsay.base.text.Wording.LAB;
import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.StoredText;
import hearsay.journal.event.Topology;
import hearsay.ui.BlockedHistory;
import hearsay.ui.OnFx;
import hearsay.ui.Untranslated;
import hearsay.ui.inspector.InspectedStory;
import hearsay.ui.inspector.InspectorViewModel;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
@Tag("long")
class InspectorPaneTest {
  /// What is the same in all languages: messages, units.
  private static final String[] SAME =
      Stream.concat(
              Stream.of("DIGEST_ACK", "DIGEST ACK", "PN-counter", "ms", "µs"),
              Stream.of(MessageKind.values()).map(MessageKind::toString))
          .toArray(String[]::new);

  /// An incarnation, with or without its node.
  private static final Pattern HEX = Pattern.compile("(n[0-9] #)?[0-9a-f]{4,}");

  private LabViewModel model;
  private InspectorPane pane;

  @Start
  void start(Stage stage) throws IOException {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);
    model = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    pane =
        new InspectorPane(
            model.nodes(),
            model.links(),
            model.selection(),
            model.timeline(),
            model.comparison(),
            model.pulses());
    stage.setScene(new Scene(pane, 340, 560));
    stage.setX(0);
    stage.setY(0);
    stage.show();
  }

  @AfterEach
  void close() {
    speak(Locale.ENGLISH);
    OnFx.close(model);
  }

  @Test
  void withNothingSelectedItTellsOfTheCluster() {
    until(model, () -> texts().contains(INSPECTOR.text("cluster")));

    assertThat(texts())
        .contains(
            LAB.text("rule.pn"),
            StoredText.translate("mesh"),
            INSPECTOR.text("make.nodes.running", "3"));
  }

  @Test
  void aSelectedNodeShowsItsVectorAndWhatChangedIt() {
    select(new Selection.Node("n1"));
    onFx(() -> {
      model.operations().operate("n1", 1);
      return true;
    });

    until(
        model, () -> texts().contains(INSPECTOR.text("vector.new", INSPECTOR.text("cause.click"))));

    assertThat(texts()).contains("n1", "+1", INSPECTOR.text("vector.sum", "1", "1", "0", "1"));
  }

  @Test
  void rowsThatDoNotChangeStayTheSameNodes() {
    select(new Selection.Node("n1"));
    until(model, () -> texts().contains(INSPECTOR.text("sockets")));
    var title = labeled(INSPECTOR.text("sockets"));

    onFx(() -> {
      model.operations().operate("n2", 1);
      return true;
    });
    until(
        model,
        () -> texts().contains(INSPECTOR.text("vector.new", INSPECTOR.text("cause.frame", "n2"))));

    assertThat(labeled(INSPECTOR.text("sockets"))).isSameAs(title);
  }

  @Test
  void crashAndRestartAreOneButton() {
    select(new Selection.Node("n2"));
    until(model, () -> texts().contains(INSPECTOR.text("do.crash")));

    onFx(() -> {
      ((Button) labeled(INSPECTOR.text("do.crash"))).fire();
      return true;
    });

    until(
        model,
        () ->
            texts().contains(INSPECTOR.text("do.restart"))
                && texts().contains(INSPECTOR.text("node.crashed")));
  }

  @Test
  void inThePastANodeCanBeCrashedOnlyIfTheRunCanContinue() {
    select(new Selection.Node("n2"));
    until(
        model,
        () ->
            texts().contains(INSPECTOR.text("do.crash"))
                && !labeled(INSPECTOR.text("do.crash")).isDisabled());

    onFx(() -> {
      model.timeline().seek(model.timeline().journal().end() - 1);
      return true;
    });
    until(model, () -> texts().contains(INSPECTOR.text("node.ran")));
    assertThat(onFx(() -> labeled(INSPECTOR.text("do.crash")).isDisabled())).isFalse();

    onFx(() -> {
      model.gate().follow(new BlockedHistory());
      return true;
    });

    until(
        model,
        () ->
            texts().contains(INSPECTOR.text("do.crash"))
                && labeled(INSPECTOR.text("do.crash")).isDisabled());
  }

  @Test
  void whileMuchHappensTextsChangeFourTimesASecond() {
    var story = InspectedStory.of(Rule.PN, "n1", "n2");
    var viewModel =
        new InspectorViewModel(
            model.nodes(), model.links(), model.selection(), model.timeline(), model.comparison());
    var said = new ArrayList<Inspection>();

    onFx(() -> {
      viewModel.inspectionProperty().subscribe((before, now) -> said.add(now));
      for (var pulse = 0L; pulse < 60; pulse++) {
        var before = story.snapshot();
        if (pulse % 2 == 0) {
          story.click("n1");
        }
        var fresh = story.journal.read(before.position(), 1);
        viewModel.onFrame(
            new ShownMoment(
                before, story.snapshot(), fresh, false, true, 0, pulse * 1_000_000_000 / 60));
      }
      return true;
    });

    assertThat(said).hasSize(4);
  }

  @Test
  void whenTheLanguageChangesAllItsWordsDo() {
    onFx(() -> {
      model.operations().operate("n1", 1);
      return true;
    });
    select(new Selection.Node("n2"));
    until(
        model,
        () -> texts().contains(INSPECTOR.text("vector.new", INSPECTOR.text("cause.frame", "n1"))));

    speak(Language.PSEUDO);

    var link = new Link("n1", "n2");
    allIsSaid();
    select(new Selection.Direction(link));
    allIsSaid();
    select(Selection.NONE);
    allIsSaid();
    select(new Selection.Event(sending(link)));
    allIsSaid();
    var sent = (JournalEvent.FrameSent) model.timeline().journal().entry(sending(link)).event();
    select(new Selection.Frame(sent.frame(), link, sending(link)));
    allIsSaid();
  }

  private void allIsSaid() {
    var rest =
        onFx(() -> {
          model.pulse(System.nanoTime());
          return Untranslated.in(pane, SAME);
        });
    assertThat(rest).filteredOn(text -> !HEX.matcher(text).matches()).isEmpty();
  }

  /// Position of a frame's sending.
  private long sending(Link link) {
    return model.timeline().journal().read(0, 10_000).stream()
        .filter(entry ->
            entry.event() instanceof JournalEvent.FrameSent sent && sent.link().equals(link))
        .findFirst()
        .orElseThrow()
        .position();
  }

  private static void speak(Locale language) {
    onFx(() -> {
      CurrentLanguage.set(language);
      return true;
    });
  }

  private void select(Selection selection) {
    onFx(() -> {
      model.selection().selectionProperty().set(selection);
      return true;
    });
  }

  private Set<String> texts() {
    return pane.lookupAll("*").stream().map(InspectorPaneTest::text).collect(Collectors.toSet());
  }

  private Node labeled(String text) {
    return pane.lookupAll("*").stream()
        .filter(node -> node instanceof Labeled && text(node).equals(text))
        .findFirst()
        .orElseThrow();
  }

  private static String text(Node node) {
    return node instanceof Labeled labeled ? labeled.getText() : "";
  }
}
