package hearsay.ui.graph.legend;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CounterRule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.entry.EntryStyle;
import hearsay.ui.model.entry.Replicas;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// The legend of message shapes for the current counter type.
public final class Legend extends GridPane {
  private static final Texts TEXTS = Texts.of(Legend.class);
  private static final Texts SYMBOLS = Texts.of(Legend.class, "symbols");
  private static final PseudoClass COLUMN = PseudoClass.getPseudoClass("column");

  private final Label entry = entry(new Label("n1 3"), "legend-entry");
  private final Label pair = entry(new Label("v4 2"), "legend-pair");
  private final Label unchanged = entry(new Label("="), "legend-unchanged");
  private final Label reply = entry(new Label("✓"), "legend-reply");
  private final Label pushed = entry("legend-delta");
  private final Label repair = entry("legend-state");
  private final Label digest = entry("legend-digest");
  private final Label redundant = entry("legend-old");
  private final Label lost = entry("legend-lost");
  private final Label discovery = entry("legend-discovery");
  private boolean isCounterTypeHidden;

  public Legend() {
    getStyleClass().add("legend");

    setMouseTransparent(true);
    setManaged(false);
    getChildren()
        .addAll(entry, pair, pushed, repair, reply, redundant, unchanged, digest, lost, discovery);
  }

  /// Creates a single-row legend for an exported image.
  public static Region row(ClusterSnapshot cluster) {
    var legend = new Legend();
    legend.show(cluster, false);
    legend.arrange(false);
    legend.setManaged(true);
    return legend;
  }

  /// Restricts later calls of [#show] to the symbols that both counter types share.
  public void setCounterTypeHidden(boolean isHidden) {
    isCounterTypeHidden = isHidden;
  }

  /// Lists the symbols that the messages of this cluster use.
  public void show(ClusterSnapshot cluster, boolean showsDiscovery) {
    var rule = isCounterTypeHidden || cluster.isTraced() ? null : cluster.rule();
    var hasBadges = !isCounterTypeHidden && Replicas.of(cluster).style() != EntryStyle.DOT;
    var isPn = rule == CounterRule.PN;
    pushed.setText(
        rule == null ? TEXTS.get("legend.message") : isPn ? TEXTS.get("legend.delta") : "PUSH");
    digest.setText(isPn ? TEXTS.get("legend.digest") : "PULL");
    repair.setText(TEXTS.get("legend.state"));
    redundant.setText(TEXTS.get("legend.old"));
    lost.setText(TEXTS.get("legend.lost"));
    discovery.setText(TEXTS.get("legend.discovery"));
    entry.setText(SYMBOLS.get("short.entry"));
    pair.setText(SYMBOLS.get("short.pair"));
    unchanged.setText(SYMBOLS.get("short.unchanged"));
    reply.setText(SYMBOLS.get("short.reply"));
    var hasQuorums = isPn && !cluster.consistency().isEventual();
    Visibility.set(reply, hasQuorums);
    Visibility.set(entry, hasBadges && isPn);
    Visibility.set(pair, hasBadges && !isPn);
    // A narrow graph has no room for a sixth symbol.
    Visibility.set(unchanged, (hasBadges && !hasQuorums) || isCounterTypeHidden);
    Visibility.set(pushed, !hasBadges);
    Visibility.set(repair, !hasBadges && isPn);
    Visibility.set(redundant, true);
    Visibility.set(lost, true);
    Visibility.set(digest, rule != null);
    Visibility.set(discovery, showsDiscovery);
  }

  /// Hides the last symbols until the legend fits `width`. The next [#show] restores them.
  public void shortenTo(double width) {
    while (getWidth() > width && getManagedChildren().size() > 1) {
      Visibility.set(getManagedChildren().getLast(), false);
      autosize();
    }
  }

  public void arrange(boolean isColumn) {
    var entries = getManagedChildren();
    for (int i = 0; i < entries.size(); i++) {
      setConstraints(entries.get(i), isColumn ? 0 : i, isColumn ? i : 0);
    }
    pseudoClassStateChanged(COLUMN, isColumn);
    applyCss();
    autosize();
  }

  private static Label entry(String styleClass) {
    return entry(Styles.styled(new Region(), "legend-sign"), styleClass);
  }

  private static Label entry(Region sign, String styleClass) {
    sign.getStyleClass().add(styleClass);
    sign.setMinSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
    sign.setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
    var slot = Styles.styled(new StackPane(sign), "legend-slot");
    return Styles.styled(new Label("", slot), "legend-word");
  }
}
