package hearsay.ui.graph;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.ConvexHull;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.group.HullLayout;
import hearsay.ui.graph.legend.HighlightLegend;
import hearsay.ui.graph.legend.Legend;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.model.BroadcastPaths;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// The labels at the edges of the graph: link count, legends and first-run hint.
final class GraphNotes extends Pane {
  private static final Texts TEXTS = Texts.of(GraphNotes.class);
  private static final Texts TREE = Texts.of(GraphNotes.class, "network");

  private static final double EDGE = 14;

  /// How far the outline of a partition side extends beyond its cards, in pixels.
  private static final double HULL = 32;

  private static final double NOTE_EMS = 1.5;

  /// A label below this fraction of the graph's height is considered to be at the bottom edge.
  private static final double LOW = 0.8;

  /// The fraction of the top edge, from the left, that the pause or history banner can cover.
  private static final double BANNER_WIDTH = 0.5;

  private final Label linkCount = Styles.styled(new Label(), "note");

  /// Whether the first-run hint has its own position instead of appearing beside the link count.
  private boolean hasRoomForHint = true;

  private final Label hint = Styles.styled(new Label(), "hint");

  private boolean isBannerShown;
  private List<Group> groups = List.of();

  private final Legend legend = new Legend();
  // Whether a panel covers the legend; a field, so that the binding is not garbage-collected.
  private final ObservableValue<Boolean> isLegendCovered;
  private final HighlightLegend highlightLegend = new HighlightLegend();

  /// The bounds of the partition labels.
  private List<Box> titles = List.of();

  /// @param isCovered whether another panel covers the bottom edge
  GraphNotes(ObservableValue<Boolean> isCovered) {
    isCovered.subscribe(is -> linkCount.setOpacity(is ? 0 : 1));
    var isLow =
        legend
            .layoutYProperty()
            .add(legend.heightProperty())
            .greaterThan(heightProperty().multiply(LOW));
    isLegendCovered =
        Bindings.createBooleanBinding(() -> isCovered.getValue() && isLow.get(), isCovered, isLow);
    isLegendCovered.subscribe(is -> legend.setOpacity(is ? 0 : 1));
    setMouseTransparent(true);
    setManaged(false);
    linkCount.setId("links-shown");
    hint.setId("first-hint");
    getChildren().addAll(linkCount, legend, highlightLegend, hint);
    Visibility.detachWhileHidden(getChildren());
  }

  void show(
      List<Group> groups,
      DetailLevel level,
      boolean isFirstRun,
      boolean hasServer,
      ClusterSnapshot snapshot) {
    legend.show(snapshot, hasServer);
    this.groups = groups;
    legend.setVisible(true);
    hint.setVisible(isFirstRun && level == DetailLevel.LECTURE);
  }

  /// Returns the area left for cards after reserving a line for the link count, if one is needed.
  Box reserveSpace(Box area, boolean isTreeShown, TextSize text) {
    linkCount.setVisible(isTreeShown);
    var height = isTreeShown ? NOTE_EMS * text.smallest() : 0;
    return new Box(area.x(), area.y(), area.width(), Math.max(1, area.height() - height));
  }

  /// Shows how many links and messages are drawn, if some are omitted, and names the tree's root.
  void showCounts(LinkFrame links, BroadcastPaths paths, FlightTable flights) {
    if (links.isThinned()) {
      long inUse = links.shown().filter(line -> !line.isCut()).count();
      var drawn =
          paths.isTree()
              ? TEXTS.get("links.tree", links.shown().count(), links.count(), paths.origin())
              : TEXTS.get("links.drawn", inUse, links.count());
      if (flights.omitted() > 0) {
        drawn =
            TEXTS.get(
                "frames.drawn",
                flights.messageCount(),
                flights.messageCount() + flights.omitted(),
                paths.isTree() ? links.shown().count() : inUse,
                links.count());
      }
      linkCount.setText(hasRoomForHint ? drawn : hint.getText() + " · " + drawn);
    } else if (linkCount.isVisible()) {
      linkCount.setText(
          paths.isTree() ? TREE.get("tree.shown", paths.origin()) : TREE.get("tree.none"));
    }
  }

  void showHighlights(Highlights highlights, Box area, Collection<Box> cards) {
    if (highlightLegend.show(highlights)) {
      highlightLegend.applyCss();
      highlightLegend.autosize();
      placeHighlightLegend(area, cards);
    }
  }

  /// Moves the highlight legend away from the partition labels, if possible.
  void avoid(List<Box> titles, Box area, Collection<Box> cards) {
    this.titles = titles;
    placeHighlightLegend(area, cards);
  }

  private void placeHighlightLegend(Box area, Collection<Box> cards) {
    var width = highlightLegend.getWidth();
    var left = area.x() + EDGE;
    var right = Math.max(left, area.right() - EDGE - width);
    var hard = Stream.concat(cards.stream(), taken().stream()).toList();
    var spot =
        Stream.of(
                area.y() + 4 + 1.2 * highlightLegend.getHeight(),
                area.bottom() - EDGE - highlightLegend.getHeight())
            .flatMap(
                y ->
                    Stream.of(left, (left + right) / 2, right)
                        .map(x -> new Box(x, y, width, highlightLegend.getHeight())))
            .min(
                Comparator.<Box>comparingDouble(box -> box.overlapArea(hard))
                    .thenComparingDouble(box -> box.overlapArea(titles)))
            .orElseThrow();
    highlightLegend.relocate(spot.x(), spot.y());
    highlightLegend.setOpacity(spot.overlapArea(hard) > 0 ? 0 : 1);
  }

  void setCounterTypeHidden(boolean isHidden) {
    legend.setCounterTypeHidden(isHidden);
  }

  void setBannerShown(boolean isShown) {
    isBannerShown = isShown;
  }

  void hideHint() {
    hint.setVisible(false);
    hasRoomForHint = true;
  }

  /// Positions the link count, legends and hint so that they cover neither a card nor the minimap.
  void place(Box area, CardPlan plan, Box minimap) {
    var cards = new ArrayList<>(plan.boxes().values());
    cards.add(minimap);
    var isAnyoneRunning = !groups.isEmpty(); // a crashed node has no +

    hint.setText(
        switch (plan.metrics().size()) {
          case FULL, SMALL -> isAnyoneRunning ? TEXTS.get("hint.click") : TEXTS.get("hint.restart");
          // Clicking a disc opens its card, which has the + button.
          case DOT -> isAnyoneRunning ? TEXTS.get("hint.dot.click") : TEXTS.get("hint.dot.restart");
        });
    linkCount.setMaxWidth(
        Math.max(0, (minimap.width() > 0 ? minimap.x() - area.x() : area.width()) - 2 * EDGE));
    for (var child : getChildren()) {
      child.applyCss();
      child.autosize();
    }
    linkCount.relocate(area.x() + EDGE, area.bottom());
    var hasHulls = legend.isVisible() && groups.size() > 1;
    placeLegend(area, cards, hasHulls ? HullLayout.outlines(groups, plan).values() : List.of());
    var isHintWanted = hint.isVisible();
    put(hint, nearestFreeSpot(hint, area.center(), area, cards));
    hasRoomForHint = !isHintWanted || hint.isVisible();
  }

  private void placeLegend(Box area, Collection<Box> cards, Collection<ConvexHull> hulls) {
    legend.arrange(false);
    // Prefer a corner that a group outline could not reach.
    var spot = corner(area, cards, hulls, HULL);
    if (spot.isEmpty()) {
      legend.arrange(true);
      spot = corner(area, cards, hulls, HULL);
    }
    if (spot.isEmpty()) {
      legend.arrange(false);
      spot = corner(area, cards, hulls, 2);
    }
    put(legend, spot);
    if (isBannerShown && legend.getLayoutY() <= area.y() + EDGE) {
      legend.shortenTo((1 - BANNER_WIDTH) * area.right() - EDGE);
      legend.setLayoutX(area.right() - EDGE - legend.getWidth());
    }
  }

  /// @param clearance the minimum distance from any card, in pixels
  private Optional<Box> corner(
      Box area, Collection<Box> cards, Collection<ConvexHull> hulls, double clearance) {
    var right = area.right() - EDGE - legend.getWidth();
    var bottom = area.bottom() - EDGE - legend.getHeight();
    return Stream.of(
            new Point(right, bottom),
            new Point(area.x() + EDGE, bottom),
            new Point(right, area.y() + EDGE),
            new Point(right, area.y() + 2))
        .map(at -> new Box(at.x(), at.y(), legend.getWidth(), legend.getHeight()))
        .filter(area::contains)
        .filter(box -> cards.stream().noneMatch(card -> card.grown(clearance).overlaps(box)))
        .filter(box -> hulls.stream().noneMatch(hull -> hull.touches(box)))
        .findFirst();
  }

  /// The bounds of the link count, legend and hint, omitting any that are hidden.
  List<Box> taken() {
    return Stream.<Region>of(linkCount, legend, hint)
        .filter(Region::isVisible)
        .map(
            note ->
                new Box(note.getLayoutX(), note.getLayoutY(), note.getWidth(), note.getHeight()))
        .toList();
  }

  private static Optional<Box> nearestFreeSpot(
      Region note, Point preferred, Box area, Collection<Box> cards) {
    var room = area.width() - note.getWidth() - 2 * EDGE;
    return DoubleStream.iterate(
            area.y() + EDGE, y -> y + note.getHeight() < area.bottom(), y -> y + EDGE)
        .boxed()
        .flatMap(
            y ->
                DoubleStream.of(0.5, 0.75, 0.25, 1, 0)
                    .map(part -> area.x() + EDGE + part * room)
                    .mapToObj(x -> new Box(x, y, note.getWidth(), note.getHeight())))
        .filter(box -> cards.stream().noneMatch(card -> card.grown(4).overlaps(box)))
        .min(Comparator.comparingDouble(box -> box.center().distance(preferred)));
  }

  private static void put(Region note, Optional<Box> spot) {
    note.setVisible(note.isVisible() && spot.isPresent());
    spot.ifPresent(box -> note.relocate(box.x(), box.y()));
  }
}
