package hearsay.ui.graph;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.legend.HighlightLegend;
import hearsay.ui.graph.legend.Legend;
import hearsay.ui.graph.legend.SeenSymbols;
import hearsay.ui.graph.legend.SeenSymbols.Symbol;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.model.BroadcastPaths;
import hearsay.ui.graph.model.Fills;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// The strip below the nodes. It holds a note on the links that are drawn, and the legend. While an
/// update or event is highlighted, it explains the highlight instead.
final class GraphNotes extends HBox {
  private static final Texts TEXTS = Texts.of(GraphNotes.class);
  private static final Texts TREE = Texts.of(GraphNotes.class, "network");

  static final double FONT_EMS = 0.88;
  private static final double HEIGHT_EMS = 1.3;

  private final Label linkCount = Styles.styled(new Label(), "note");
  private final Label openingHint = Styles.styled(new Label(), "note");
  private final Legend legend = new Legend();
  private final HighlightLegend highlightLegend = new HighlightLegend();
  private final SeenSymbols seen = new SeenSymbols();
  private boolean hasNote;
  private boolean isLegendWanted = true;

  GraphNotes() {
    getStyleClass().add("graph-notes");
    setMouseTransparent(true);
    setManaged(false);
    linkCount.setId("links-shown");
    openingHint.setId("opening-hint");
    LocalizedBindings.bind(openingHint.textProperty(), () -> TEXTS.get("opening.hint"));
    setOpeningHint(false);
    setHgrow(legend, Priority.ALWAYS);
    getChildren().addAll(openingHint, highlightLegend, linkCount, legend);
    chooseContent();
  }

  /// Returns the area left for cards. It does not depend on what the strip shows, so that the cards
  /// never move for it.
  Box reserveSpace(Box area, TextSize text) {
    var height = Math.max(1, area.height() - height(text));
    return new Box(area.x(), area.y(), area.width(), height);
  }

  private static double height(TextSize text) {
    return Math.ceil(HEIGHT_EMS * text.notes());
  }

  /// Fills the bottom of `free`, to the left of the navigation `tools`.
  void place(Box free, TextSize text, Box tools) {
    var right = tools.width() > 0 ? tools.x() : free.right();
    var height = Math.max(height(text), tools.height());
    resizeRelocate(free.x(), free.bottom() - height, Math.max(0, right - free.x()), height);
  }

  void setLegendWanted(boolean isWanted) {
    isLegendWanted = isWanted;
    chooseContent();
  }

  /// Sets whether to say that a click opens a node.
  void setOpeningHint(boolean isShown) {
    Visibility.set(openingHint, isShown);
  }

  void showLegend(
      Journal journal, ClusterSnapshot now, ShownMessages shown, Presentation presentation) {
    var isSetupHidden = presentation.hides(Concealed.STATE);
    var symbols = seen.drawn(now, journal, shown);
    boolean isFillHidden =
        presentation.hides(Concealed.PROGRESS)
            || (presentation.hides(Concealed.CONCLUSIONS) && Fills.tellLoss(now));
    if (isFillHidden && symbols.remove(Symbol.FILL)) {
      symbols.add(Symbol.HIDDEN_FILL);
    }
    legend.show(symbols, now, isSetupHidden);
  }

  /// Shows how many links and messages are drawn, if some are omitted, and names the tree's root or
  /// the ends of the path to a node.
  void showCounts(
      LinkFrame links,
      BroadcastPaths paths,
      List<Link> newsPath,
      FlightTable flights,
      boolean isTreeShown,
      ClusterSnapshot now) {
    var names = now.names();
    // The legend of gossip in rounds needs the whole line.
    boolean tellsOfIdle = links.hidesIdle() && !now.rounds().isOn();
    hasNote = !newsPath.isEmpty() || isTreeShown || tellsOfIdle || flights.omitted() > 0;
    chooseContent();
    if (!hasNote) {
      return;
    }
    if (!newsPath.isEmpty()) {
      var first = names.name(newsPath.getFirst().from());
      var last = names.name(newsPath.getLast().to());
      linkCount.setText(TREE.get("links.path", last, first));
      return;
    }
    if (!links.isThinned()) {
      linkCount.setText(
          paths.isTree()
              ? TREE.get("tree.shown", names.name(paths.origin()))
              : TREE.get("tree.none"));
      return;
    }
    var drawn = links.lines().stream().filter(line -> paths.isTree() || !line.isCut()).count();
    var messages = flights.messageCount();
    if (flights.omitted() > 0) {
      var inFlight = messages + flights.omitted();
      linkCount.setText(TEXTS.get("frames.drawn", messages, inFlight, drawn, links.count()));
    } else if (paths.isTree()) {
      linkCount.setText(TEXTS.get("links.tree", drawn, links.count(), names.name(paths.origin())));
    } else {
      linkCount.setText(TREE.get("links.idle", links.count()));
    }
  }

  void showHighlights(Highlights highlights) {
    highlightLegend.show(highlights);
    chooseContent();
  }

  private void chooseContent() {
    Visibility.set(linkCount, hasNote && !highlightLegend.isVisible());
    Visibility.set(legend, isLegendWanted && !highlightLegend.isVisible());
  }
}
