package hearsay.ui.graph.legend;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.legend.SeenSymbols.Symbol;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.entry.EntryStyle;
import hearsay.ui.model.entry.Replicas;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// A row that explains the symbols that have occurred. Items that do not fit are left out.
public final class Legend extends Pane {
  private static final Texts TEXTS = Texts.of(Legend.class, "symbols");

  /// One item. `name` selects both its text and the style class of its sample.
  ///
  /// @param sample the text in the sample; empty for a plain shape
  private record Item(String name, String sample) {}

  private List<Item> shown = List.of();
  private Locale language = Language.current();

  public Legend() {
    getStyleClass().add("legend");
    setMinWidth(0);
    setPrefWidth(0);
  }

  /// Creates the legend for an exported image or animation. It lists all symbols of the cluster.
  public static Region row(ClusterSnapshot cluster) {
    var symbols = EnumSet.allOf(Symbol.class);
    if (cluster.trackedRequests() == null) {
      symbols.remove(Symbol.REPLY);
    }
    var legend = new Legend();
    legend.show(symbols, cluster, false, false);
    return Styles.styled(new StackPane(legend), "legend-row");
  }

  /// Lists the `seen` symbols as they look in this cluster.
  ///
  /// @param isSetupHidden whether to list only the symbols that all counter types share
  public void show(
      Set<Symbol> seen, ClusterSnapshot cluster, boolean isSetupHidden, boolean hasServer) {
    var rule = isSetupHidden || cluster.isTraced() ? null : cluster.rule();
    var hasBadges = !isSetupHidden && Replicas.of(cluster).style() != EntryStyle.DOT;
    var items =
        Stream.of(Symbol.values())
            .filter(symbol -> symbol == Symbol.DISCOVERY ? hasServer : seen.contains(symbol))
            .flatMap(symbol -> Stream.ofNullable(item(symbol, rule, hasBadges)))
            .toList();
    if (!items.equals(shown) || !language.equals(Language.current())) {
      shown = items;
      language = Language.current();
      getChildren().setAll(items.stream().map(Legend::label).toList());
    }
  }

  /// Returns null if the symbol is not drawn. `rule` is null if the counter type is not known.
  private static @Nullable Item item(Symbol symbol, @Nullable Rule rule, boolean hasBadges) {
    var isPn = rule == Rule.PN;
    return switch (symbol) {
      case VERSION -> rule == null ? null : new Item(isPn ? "count" : "version", "v3");
      case MESSAGE -> {
        if (hasBadges) {
          yield isPn ? new Item("entry", "n1 3") : new Item("pair", "v3 1");
        }
        yield new Item("message", "");
      }
      case LOST -> new Item("lost", "");
      case REPLY -> isPn ? new Item("reply", "✓") : null;
      case DIGEST -> rule == null ? null : new Item(isPn ? "digest" : "pull", "");
      case REDUNDANT -> new Item("old", "");
      case UNCHANGED -> hasBadges || rule == null ? new Item("unchanged", "=") : null;
      case STATE -> isPn && !hasBadges ? new Item("state", "") : null;
      case DISCOVERY -> new Item("discovery", "");
    };
  }

  private static Label label(Item item) {
    var sign =
        item.sample().isEmpty()
            ? Styles.styled(new Region(), "legend-sign")
            : Styles.styled(new Label(item.sample()), "legend-sample");
    sign.getStyleClass().add("legend-" + item.name());
    sign.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    var label = new Label(TEXTS.get("legend." + item.name()), new StackPane(sign));
    return Styles.styled(label, "legend-word");
  }

  @Override
  protected void layoutChildren() {
    var x = 0.0;
    for (var item : getChildren()) {
      var width = snapSizeX(item.prefWidth(-1));
      item.resizeRelocate(x, 0, width, getHeight());
      x += width;
      item.setVisible(x <= getWidth());
    }
  }
}
