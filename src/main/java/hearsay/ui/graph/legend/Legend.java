package hearsay.ui.graph.legend;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.DataType;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.ui.graph.legend.SeenSymbols.Symbol;
import hearsay.ui.graph.style.Styles;
import java.util.ArrayList;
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

  /// One item.
  ///
  /// @param name selects the text
  /// @param style selects the style class of the sample
  /// @param sample the text in the sample; empty for a plain shape
  private record Item(String name, String style, String sample) {
    Item(String name, String sample) {
      this(name, name, sample);
    }
  }

  private List<Item> shown = List.of();
  private Locale language = Language.current();

  public Legend() {
    getStyleClass().add("legend");
    setMinWidth(0);
    setPrefWidth(0);
  }

  /// Creates the legend for an exported image or animation. It lists all symbols of the cluster.
  public static Region row(ClusterSnapshot cluster) {
    var symbols = EnumSet.complementOf(EnumSet.of(Symbol.HIDDEN_FILL));
    if (cluster.trackedRequests() == null) {
      symbols.remove(Symbol.REPLY);
    }
    if (!cluster.rule().hasAntiEntropy()) {
      symbols.remove(Symbol.REDUNDANT);
    }
    var legend = new Legend();
    if (cluster.rounds().isOn()) {
      var earlier =
          cluster.rounds().curves().stream()
              .flatMap(curve -> curve.points().stream())
              .map(SpreadCurve.Point::mode);
      var modes = Stream.concat(earlier, Stream.of(cluster.rounds().mode())).toList();
      legend.setItems(roundItems(symbols, modes));
    } else {
      legend.show(symbols, cluster, false);
    }
    return Styles.styled(new StackPane(legend), "legend-row");
  }

  /// Lists the `seen` symbols as they look in this cluster.
  ///
  /// @param isSetupHidden whether to list only the symbols that all data types share
  public void show(Set<Symbol> seen, ClusterSnapshot cluster, boolean isSetupHidden) {
    if (cluster.rounds().isOn() && !isSetupHidden) {
      setItems(roundItems(seen, List.of(cluster.rounds().mode())));
      return;
    }
    var type = isSetupHidden || cluster.isTraced() ? null : cluster.rule().type();
    var sample = Description.sample(cluster);
    var hasOperations = type != null && !cluster.rule().sendsStates();
    setItems(
        Stream.of(Symbol.values())
            .filter(seen::contains)
            .flatMap(symbol ->
                Stream.concat(
                    Stream.ofNullable(
                        hasOperations ? operationItem(symbol, sample) : item(symbol, type)),
                    symbol == Symbol.VERSION && type != null ? rowItems(sample) : Stream.empty()))
            .map(it -> new Item(it.name(), it.style(), cluster.names().in(it.sample())))
            .toList());
  }

  /// Lists the symbols of gossip in rounds. The moving messages follow the arrows, and need no
  /// item.
  private static List<Item> roundItems(Set<Symbol> seen, List<GossipMode> modes) {
    var names =
        new ArrayList<>(
            List.of(seen.contains(Symbol.HIDDEN_FILL) ? "hidden" : "fill", "spreading"));
    if (modes.stream().anyMatch(GossipMode::stops)) {
      names.add("stopped");
    }
    if (modes.stream().anyMatch(mode -> mode.style() != GossipStyle.PUSH)) {
      names.add("asked");
    }
    names.addAll(List.of("useful", "plain"));
    if (seen.contains(Symbol.LOST)) {
      names.add("lost");
    }
    return Stream.concat(
            names.stream().map(name -> new Item(name, "")),
            seen.contains(Symbol.CUT) ? Stream.of(new Item("cut", "×")) : Stream.empty())
        .toList();
  }

  private void setItems(List<Item> items) {
    if (!items.equals(shown) || !language.equals(Language.current())) {
      shown = items;
      language = Language.current();
      getChildren().setAll(items.stream().map(Legend::label).toList());
    }
  }

  /// Returns null if the symbol is not drawn. `type` is null if the data type is not known.
  private static @Nullable Item item(Symbol symbol, @Nullable DataType type) {
    return switch (symbol) {
      case VERSION -> type == null ? null : version(type);
      case HIDDEN_FILL -> new Item("hidden", "");
      case FILL -> type == null ? null : new Item("fill", "");
      case CUT -> new Item("cut", "×");
      case LOST -> new Item("lost", "");
      case REPLY -> type != null && hasDigests(type) ? new Item("reply", "✓") : null;
      case REDUNDANT -> new Item("old", "");
    };
  }

  private static @Nullable Item operationItem(Symbol symbol, Description sample) {
    return switch (symbol) {
      case VERSION ->
          sample.has(Kind.DELIVERED) ? new Item("delivered", "count", "(1, 0, 0)") : null;
      case FILL, HIDDEN_FILL, CUT, LOST, REPLY, REDUNDANT -> item(symbol, DataType.PN);
    };
  }

  private static @Nullable Item version(DataType type) {
    return switch (type) {
      case PN, CUSTOM_COUNTER -> new Item("count", "v3");
      case VERSIONED -> new Item("version", "v3");
      case CART -> null;
    };
  }

  /// Explains the notation of the rows on the cards. A timestamp is spelt out, and needs no item.
  private static Stream<Item> rowItems(Description sample) {
    if (sample.has(Kind.PRINTED)) {
      return Stream.of(new Item("letter", "pair", "α"));
    }
    var vector = new Item("vector", "entry", "n1:2");
    if (sample.has(Kind.SEEN)) {
      return Stream.of(new Item("dot", "n1·1"), vector);
    }
    return sample.has(Kind.SIBLING) ? Stream.of(vector) : Stream.empty();
  }

  private static Label label(Item item) {
    var sign =
        item.sample().isEmpty()
            ? Styles.styled(new Region(), "legend-sign")
            : Styles.styled(new Label(item.sample()), "legend-sample");
    sign.getStyleClass().add("legend-" + item.style());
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

  private static boolean hasDigests(DataType type) {
    return switch (type) {
      case PN -> true;
      case VERSIONED, CART, CUSTOM_COUNTER -> false;
    };
  }
}
