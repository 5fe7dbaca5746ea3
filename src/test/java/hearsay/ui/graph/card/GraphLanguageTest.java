package hearsay.ui.graph.card;

import static hearsay.base.text.Wording.GRAPH;
import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.OnFx;
import hearsay.ui.Untranslated;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.link.LinkMenu;
import hearsay.ui.graph.model.LastOperation;
import hearsay.ui.graph.waiting.MessageMenu;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
@Tag("long")
class GraphLanguageTest {
  private LabViewModel model;
  private GraphView view;

  @Start
  void open(Stage stage) throws IOException {
    var settings =
        new ClusterSettings(4, Rule.PN, Topology.MESH, 0, 1)
            .withDiscovery(new DiscoveryChoice.Embedded(0));
    model = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    model.appearance().levelProperty().set(DetailLevel.EXPLORE);
    model.appearance().stageProperty().set(StageView.INSIDE);
    view = new GraphView(model);
    stage.setScene(new Scene(view, 1000, 700));
    stage.setX(0);
    stage.setY(0);
    stage.show();
  }

  @AfterEach
  void close() {
    Platform.runLater(() -> CurrentLanguage.set(Locale.ENGLISH));
    OnFx.close(model);
  }

  @Test
  void anotherLanguageIsSpokenAtOnceByAllThatStandsThere() {
    Platform.runLater(() -> {
      model.nodes().crash("n4");
      model.links().cut(Set.of(new Link("n1", "n2"), new Link("n1", "n3")));
      model.operations().arm("n1", 1);
      model.operations().operate("n2", 1);
    });
    until(model, this::traceLast);
    until(
        model,
        () ->
            Untranslated.in(view)
                .containsAll(List.of(GRAPH.text("restart"), GRAPH.text("lights_off"))));

    Platform.runLater(() -> CurrentLanguage.set(Language.PSEUDO));

    until(model, () -> Untranslated.in(view).isEmpty());
    until(model, () -> view.sides().islands().getFirst().heading().name().contains("["));
    var linkMenu =
        new LinkMenu(
            model.snapshotProperty(),
            model.links(),
            model.gate(),
            model.engine(),
            model.selection());
    var menu =
        new CardMenu(
            model.snapshotProperty(),
            model.nodes(),
            model.links(),
            model.engine(),
            model.discovery().network(),
            model.timeline(),
            model.selection(),
            model.renames(),
            linkMenu,
            new MessageMenu(model.snapshotProperty(), model.links().messages(), model.selection()));
    assertThat(onFx(() -> texts(menu.of("n1").getItems()).toList()))
        .isNotEmpty()
        .allMatch(text -> text.contains("[") || text.matches("n\\d–n\\d"));
  }

  private boolean traceLast() {
    var journal = model.timeline().journal();
    var operation = LastOperation.of(journal, "n2", journal.end());
    return operation.isPresent() && model.selection().trace(operation.getAsLong());
  }

  private static Stream<String> texts(List<MenuItem> items) {
    return items.stream()
        .filter(item -> !(item instanceof SeparatorMenuItem))
        .flatMap(item ->
            Stream.concat(
                Stream.of(item.getText()),
                item instanceof Menu menu ? texts(menu.getItems()) : Stream.empty()));
  }
}
