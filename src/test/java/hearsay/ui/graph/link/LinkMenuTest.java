package hearsay.ui.graph.link;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class LinkMenuTest {
  private static final Link LINK = new Link("n1", "n2");

  @Test
  void slowingDelaysBothDirectionsOfOneLinkAndCanBeUndone() throws IOException {
    try (var lab = new PulsedLab()) {
      choose(lab, GRAPH.text("link.slow"));
      lab.until(() -> delayed(lab).size() >= 2);
      assertThat(delayed(lab)).containsExactlyInAnyOrder(LINK, LINK.reversed());

      lab.model().steps().back();

      lab.until(() -> delayed(lab).isEmpty());
    }
  }

  @Test
  void aSlowedLinkCanBeRestored() throws IOException {
    try (var lab = new PulsedLab()) {
      choose(lab, GRAPH.text("link.slow"));
      lab.until(() -> delayed(lab).size() == 2);

      choose(lab, GRAPH.text("link.restore"));

      lab.until(() -> delayed(lab).isEmpty());
    }
  }

  @ParameterizedTest
  @EnumSource(DetailLevel.class)
  void inspectOpensTheInspectorInEveryView(DetailLevel level) throws IOException {
    try (var lab = new PulsedLab()) {
      var panes = lab.model().panes();
      lab.model().appearance().levelProperty().set(level);
      panes.rightProperty().set(false);
      panes.rightTabProperty().set(1);

      choose(lab, GRAPH.text("link.inspect", "n1–n2"));

      assertThat(lab.model().selection().selectionProperty().get())
          .isEqualTo(new Selection.Direction(LINK));
      assertThat(panes.allowed().and(panes.rightVisible()).get()).isTrue();
      assertThat(panes.rightTabProperty().get()).isZero();
    }
  }

  @Test
  void editingFaultsOpensTheirTabForTheLink() throws IOException {
    try (var lab = new PulsedLab()) {
      choose(lab, GRAPH.text("link.faults"));

      assertThat(lab.model().selection().selectionProperty().get())
          .isEqualTo(new Selection.Direction(LINK));
      assertThat(lab.model().panes().rightTabProperty().get()).isOne();
    }
  }

  private static void choose(PulsedLab lab, String text) {
    var model = lab.model();
    var menu =
        new LinkMenu(
            model.snapshotProperty(),
            model.links(),
            model.gate(),
            model.engine(),
            model.selection());
    var item = menu.items(LINK).stream().filter(it -> it.getText().equals(text)).findFirst();
    item.orElseThrow().fire();
  }

  private static List<Link> delayed(PulsedLab lab) {
    return lab.now().links().values().stream()
        .filter(link -> link.faults().latencyNanos() > 0)
        .map(LinkSnapshot::link)
        .toList();
  }
}
