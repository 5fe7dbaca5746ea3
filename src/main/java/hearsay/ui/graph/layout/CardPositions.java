package hearsay.ui.graph.layout;

import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.StageView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/// The on-screen card positions: the cached layout with animation and zoom applied. JavaFX thread
/// only.
public final class CardPositions {
  /// The opacity at which cards start to fade in.
  private static final double MIN_OPACITY = 0.25;

  private final Map<String, double[]> positions;
  private final Appearance appearance;
  private final Camera camera;

  private final CardAnimation animation = new CardAnimation();
  private final LinkRouter router = new LinkRouter();
  private final StableLayout layout = new StableLayout();
  private final BooleanProperty compared = new SimpleBooleanProperty();
  private @Nullable LayoutKey layoutKey;
  private ClusterSnapshot laidOut = ClusterSnapshot.EMPTY;
  private CardPlan usual = CardPlan.EMPTY;
  private Arrangement arrangement = Arrangement.USUAL;

  /// Where cards were dragged within the arrangement. They return when it ends.
  private final Map<String, double[]> arrangedDrags = new HashMap<>();

  private boolean hasNewDrag;

  /// The size of the selected card, if the *Inside* stage has no room to open them all.
  private @Nullable CardMetrics single;

  private CardPlan whole = CardPlan.EMPTY;
  private @Nullable ZoomKey zoomKey;
  private CardMetrics metrics = whole.metrics();

  private record LayoutKey(
      double width,
      double height,
      Set<String> nodes,
      CollapsedNodes external,
      boolean expectsExternalNodes,
      String topology,
      NodePlacement placement,
      Map<String, double[]> positions,
      TextSize text,
      Rule rule,
      boolean isCompared,
      boolean isInRounds,
      boolean isOpened) {}

  private record ZoomKey(CardPlan whole, double zoom, TextSize text) {}

  public CardPositions(Map<String, double[]> positions, Appearance appearance, Camera camera) {
    this.positions = positions;
    this.appearance = appearance;
    this.camera = camera;
  }

  /// Decides how many cards are opened in an area. Call it before the other methods.
  public void chooseOpened(Box area, ClusterSnapshot snapshot) {
    var form = CardForm.of(snapshot);
    var isCrowded = isInside() && !OpenedLayout.opensAll(area, snapshot.nodes().keySet(), form);
    single = isCrowded ? OpenedLayout.single(area, form) : null;
  }

  /// Whether the *Inside* stage is shown, but has room to open only the selected card.
  public boolean opensOnlySelected() {
    return single != null;
  }

  /// Returns a plan of [#at] in which the `selected` card is opened where it stands, if the stage
  /// [#opensOnlySelected]. No other card moves for it.
  public CardPlan withOpened(CardPlan plan, String selected) {
    var size = single;
    var closed = plan.boxes().get(selected);
    var area = camera.area();
    if (size == null
        || closed == null
        || !closed.overlaps(area)
        || selected.equals(CollapsedNodes.NAME)) {
      return plan;
    }
    var box =
        Box.around(closed.center(), size.width(), size.height())
            .moved(-area.x(), -area.y())
            .clampedTo(area.width(), area.height(), CardPlan.REQUEST_LABEL_EM * size.em())
            .moved(area.x(), area.y());
    return plan.withOpened(selected, size, box.snapped());
  }

  /// Whether the cards stay legible below a free height of `top` pixels. Only opened cards may not,
  /// because they have no smaller form.
  public boolean canLeaveFree(double top, ClusterSnapshot snapshot, TextSize text) {
    if (!isOpened() || snapshot.nodes().isEmpty()) {
      return true;
    }
    var below = new Box(0, top, camera.area().width(), camera.area().height() - top);
    var plan = OpenedLayout.plan(below, snapshot.nodes().keySet(), CardForm.of(snapshot));
    return plan.metrics().em() >= text.cards().smallest();
  }

  /// The card positions in window coordinates.
  ///
  /// @param origin the snapshot whose sides stand apart; see [hearsay.journal.merge.ShownSides]
  /// @param realNanos the time of the frame, because the time shown may stand still in history
  public CardPlan at(
      ShownMoment now, ClusterSnapshot origin, TextSize text, MergeRoom room, long realNanos) {
    var snapshot = now.snapshot();
    layOut(snapshot, origin, text, room);
    var area = camera.area();
    var routed =
        router.route(whole, snapshot, room.rest(new Box(0, 0, area.width(), area.height())));
    animation.moveOrigin(new Point(area.x(), area.y()));
    var animated =
        animation.toward(
            routed,
            List.of(
                snapshot.topology(),
                snapshot.nodes().keySet(),
                arrangement.sides(),
                arrangement.order(),
                room.top() > 0,
                room.right() > 0,
                isInside()),
            now.isJump(),
            realNanos);
    var zoom = camera.viewport().zoom();
    var graphBounds = camera.graphBounds();
    var wanted = new ZoomKey(whole, zoom, text);
    if (!wanted.equals(zoomKey)) {
      zoomKey = wanted;
      metrics =
          zoom == 1
              ? whole.metrics()
              : SemanticZoom.metrics(whole, zoom, graphBounds, text, CardForm.of(snapshot));
    }
    var shown = isMotionReduced() ? routed : animated;
    return SemanticZoom.transform(shown, metrics, zoom, graphBounds).with(shown.bends());
  }

  /// Whether the graph is one half of a comparison, and must be laid out as the other is.
  public BooleanProperty comparedProperty() {
    return compared;
  }

  public boolean areMoving() {
    return animation.isRunning();
  }

  /// How far the cards have come, from 0 to 1.
  public double progress() {
    return isMotionReduced() ? 1 : animation.progress();
  }

  /// The opacity of the cards. When reduced motion is on, cards fade in instead of moving.
  public double opacity() {
    return isMotionReduced() ? MIN_OPACITY + (1 - MIN_OPACITY) * animation.progress() : 1;
  }

  private boolean isInside() {
    return appearance.stageProperty().get() == StageView.INSIDE;
  }

  private boolean isOpened() {
    return isInside() && single == null;
  }

  private boolean isMotionReduced() {
    return appearance.reducedMotionProperty().get();
  }

  /// Moves a card to a position given in fractions of the graph. On an island or with a merge, that
  /// leaves its usual place as it is. On the *Inside* stage, cards stay where they are.
  public void drag(String node, double[] position) {
    if (!isInside()) {
      (arrangement.isUsual() ? positions : arrangedDrags).put(node, position);
      hasNewDrag = true;
    }
  }

  private void layOut(
      ClusterSnapshot snapshot, ClusterSnapshot origin, TextSize text, MergeRoom room) {
    var isNew = layOutUsual(snapshot, text);
    var next = Arrangement.of(origin, usual, room);
    if (!next.isLike(arrangement)) {
      arrangedDrags.clear();
    }
    if (isNew || hasNewDrag || !next.equals(arrangement)) {
      arrangement = next;
      hasNewDrag = false;
      var area = camera.area();
      whole = next.apply(usual, area.width(), area.height(), origin, arrangedDrags, text);
    }
  }

  /// Returns whether the usual places may have changed.
  private boolean layOutUsual(ClusterSnapshot snapshot, TextSize text) {
    var area = camera.area();
    var wanted =
        new LayoutKey(
            area.width(),
            area.height(),
            snapshot.nodes().keySet(),
            CollapsedNodes.of(snapshot),
            CollapsedNodes.expectsExternalNodes(snapshot),
            snapshot.topology(),
            NodePlacement.of(snapshot),
            isInside() ? Map.of() : Map.copyOf(positions),
            text,
            snapshot.rule(),
            compared.get(),
            snapshot.rounds().isOn(),
            isOpened());
    if (wanted.equals(layoutKey)) {
      return false;
    }
    layoutKey = wanted;
    laidOut = snapshot;
    if (compared.get()) {
      layout.forgetHistory(snapshot, text);
    }
    usual =
        isOpened()
            ? ClusterLayout.plan(
                area.width(), area.height(), wanted.nodes(), snapshot, Map.of(), text, true)
            : layout.plan(area, snapshot, wanted.positions(), text);
    return true;
  }

  /// The nodes' usual positions on the *Graph* stage, as fractions of the whole graph. Nodes
  /// without a card are omitted.
  public Map<String, Recording.Position> of(Set<String> nodes) {
    var places = new HashMap<String, Recording.Position>();
    var width = Math.max(1, camera.area().width());
    var height = Math.max(1, camera.area().height());
    var plan =
        isInside() && layoutKey != null
            ? ClusterLayout.plan(width, height, laidOut, positions, layoutKey.text())
            : usual;
    for (var node : nodes) {
      var box = plan.find(node);
      if (box != null) {
        places.put(
            node, new Recording.Position(box.center().x() / width, box.center().y() / height));
      }
    }
    return places;
  }
}
