package hearsay.ui.graph.card;

import static hearsay.ui.OnFx.onFx;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.ui.OnFx;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.theme.LabTheme;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.framework.junit5.ApplicationExtension;

/// Draws the card of n1 with the real style sheets.
@ExtendWith(ApplicationExtension.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class CardFacesTest {
  private static final double EM = 16;
  private static final List<CardMetrics> COUNTERS =
      List.of(
          CardMetrics.full(EM),
          CardMetrics.tight(EM),
          CardMetrics.dense(EM),
          CardMetrics.small(EM));

  private LabViewModel lab;

  @BeforeEach
  void open() {
    lab = onFx(() -> new LabViewModel(ClusterSettings.of(1), LabSettings.DEFAULT));
  }

  @AfterEach
  void close() {
    OnFx.close(lab);
  }

  @ParameterizedTest
  @CsvSource({"PN, n1+1", "PN, n1-120", "VERSIONED, n1+12", "OPERATIONS_CAUSAL, n1+1"})
  void minusIsLeftAndPlusIsRightOfTheValueAtEverySize(Rule rule, String story) throws Exception {
    for (var size : COUNTERS) {
      var card =
          card(rule, "nodes 3; " + story, rule.isOperationBased() ? size.withBuffer() : size);

      var minus = bounds(card, ".minus");
      var value = bounds(card, ".value");
      var plus = bounds(card, ".plus");
      assertThat(List.of(minus.getMaxX(), value.getMinX(), value.getMaxX(), plus.getMinX()))
          .as("%s", size)
          .isSorted();
      assertThat(bounds(card, ".card-menu").getMaxX()).as("%s", size).isLessThan(size.width());
    }
  }

  @Test
  void addIsAboveRemoveOnACartOfEverySize() throws Exception {
    var full = Stream.of(CardFit.values()).map(fit -> CardMetrics.cart(EM, fit));
    for (var size : Stream.concat(full, Stream.of(CardMetrics.smallCart(EM))).toList()) {
      var card = card(Rule.OR_SET, "nodes 3; n1+milk", size);

      assertThat(bounds(card, "#add-milk-n1").getMaxY())
          .as("%s", size)
          .isLessThanOrEqualTo(bounds(card, "#remove-milk-n1").getMinY());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAnEntryThatNoNodeHasUsedIsFaint(boolean isDark) throws Exception {
    onFx(() -> {
      lab.appearance().chosenDarkProperty().set(isDark);
      return true;
    });

    var entries = entries("nodes 3; split n1 | n2 n3; n1+1; n2+1");

    assertThat(entries).map(it -> isFaint(it, ".entry-figure")).containsExactly(false, false, true);
    assertThat(entries).map(it -> isFaint(it, ".entry-label")).containsExactly(false, false, true);
    assertThat(entries).map(it -> isFaint(it, ".entry-plus")).containsExactly(false, false, true);
  }

  @Test
  void aLoneEntryIsNotStretchedAcrossItsCard() throws Exception {
    for (var size : COUNTERS) {
      var entry = bounds(card(Rule.PN, "nodes 12; n1+1", size), ".entry");

      assertThat(entry.getWidth()).as("%s", size).isLessThan(1.5 * entry.getHeight());
    }
  }

  @Test
  void usingAnEntryMovesNone() throws Exception {
    assertThat(entries("nodes 3; n2+1>m1; m1>n1").stream().map(it -> bounds(it, ".entry")))
        .isEqualTo(entries("nodes 3; n1>m1").stream().map(it -> bounds(it, ".entry")).toList());
  }

  private List<Node> entries(String story) throws Exception {
    var card = card(Rule.PN, story, CardMetrics.full(EM));
    return onFx(() -> List.copyOf(((Pane) card.lookup("#entries-n1")).getChildren()));
  }

  private static boolean isFaint(Node entry, String part) {
    var node = entry.lookup(part);
    var paint =
        node instanceof Text text
            ? text.getFill()
            : ((Region) node).getBackground().getFills().getFirst().getFill();
    return ((Color) paint).getOpacity() < 0.5;
  }

  private static Bounds bounds(Node parent, String part) {
    var node = parent.lookup(part);
    return node.localToScene(node.getLayoutBounds());
  }

  private NodeCard card(Rule rule, String story, CardMetrics size) throws Exception {
    var now = Stories.record(rule, story).journal().latest();
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, CardMarks.NONE, Map.of());
    var models =
        CardModels.of(now, now.groups(), CardPlan.EMPTY.collapsed(), ui, Highlights.NONE, 0);
    return onFx(() -> {
      var card =
          new NodeCard(
              lab.snapshotProperty(),
              lab.operations(),
              lab.nodes(),
              lab.selection(),
              "n1",
              () -> {});
      var graph = new Pane(card);
      graph.getStyleClass().add("graph");
      LabTheme.apply(new Scene(graph), lab.appearance());
      card.show(requireNonNull(models.get("n1")), size, Palette.of(false));
      card.resize(size.width(), size.height());
      graph.applyCss();
      card.layout();
      return card;
    });
  }
}
