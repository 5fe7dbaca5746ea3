package hearsay.ui.graph.card;

import hearsay.engine.crdt.ActorId;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.graph.flight.Slots;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.layout.Camera;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.settings.Appearance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The cards of the visible nodes.
///
/// JavaFX visits every control on every frame, so large clusters paint most nodes as
/// [PaintedCard]s. A node gets an interactive card when it is near the mouse or focused, or when a
/// screen reader is active.
public final class CardPane extends Pane {
  /// If at most this many nodes are visible, each of them gets an interactive card.
  public static final int MAX_CARDS = 100;

  private static final PseudoClass DIFFERS = PseudoClass.getPseudoClass("differs");

  /// An interactive card replaces a painted card when the mouse comes within this many pixels.
  private static final double REACH = 12;

  private final NodeCard.Factory factory;
  private final OperationCommands operations;
  private final Appearance appearance;
  private final ObservableValue<Set<String>> differing;
  private final Consumer<String> open;
  private final Camera camera;
  private final PixelLayer pixels;
  private final Map<String, NodeCard> cards = new HashMap<>();
  private Map<String, CardModel> models = Map.of();
  private CardPlan plan = CardPlan.EMPTY;
  private boolean isRolling;
  private PaintedCards painted = PaintedCards.NONE;
  private @Nullable Point mouse;
  private final ReadOnlyStringWrapper pointed = new ReadOnlyStringWrapper("");

  /// The node that was last pressed or focused. It keeps its interactive card, because its context
  /// menu may be open.
  private String pinned = "";

  private record PaintedCards(List<PaintedCard> all, Palette palette) {
    static final PaintedCards NONE = new PaintedCards(List.of(), Palette.of(false));
  }

  /// Creates a pane that paints cards on `pixels`, the layer directly behind the pane.
  public CardPane(
      NodeCard.Factory factory,
      OperationCommands operations,
      Appearance appearance,
      ObservableValue<Set<String>> differing,
      Consumer<String> open,
      Camera camera,
      PixelLayer pixels) {
    this.factory = factory;
    this.operations = operations;
    this.appearance = appearance;
    this.differing = differing;
    this.open = open;
    this.camera = camera;
    this.pixels = pixels;
    setManaged(false);
    setPickOnBounds(false);
    differing.subscribe((_, _) -> markDiffering());
  }

  /// Tracks the mouse over `graph`, to replace nearby painted cards with interactive cards.
  public void trackMouse(Node graph) {
    graph.addEventFilter(MouseEvent.MOUSE_MOVED, this::mouseMoved);
    graph.addEventFilter(MouseEvent.MOUSE_RELEASED, this::mouseMoved);
    graph.addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
  }

  /// The node under the pointer; empty if there is none.
  public ReadOnlyStringProperty pointedProperty() {
    return pointed.getReadOnlyProperty();
  }

  private void mouseMoved(MouseEvent event) {
    mouse = new Point(event.getX(), event.getY());
    if (painted.all().stream().anyMatch(it -> isInReach(it.box()))) {
      showImmediately();
    }
  }

  /// Focuses the painted card that was pressed, so that a tap does not hit a link behind it.
  private void pressed(MouseEvent event) {
    var at = new Point(event.getX(), event.getY());
    if (event.getSource().equals(event.getTarget())) {
      var hit = painted.all().stream().filter(it -> it.box().contains(at)).findAny();
      hit.map(PaintedCard::name).ifPresent(this::focus);
      hit.ifPresent(any -> event.consume());
    }
  }

  public void show(Map<String, CardModel> models, CardPlan plan) {
    this.models = models;
    this.plan = plan;
    cards.keySet().retainAll(plan.boxes().keySet());
    show();
  }

  /// Returns where the cards show their entries at the time of each call.
  public Slots slots(CardPlan layout) {
    return new Slots() {
      @Override
      public Box of(String node, @Nullable ActorId replica) {
        var box = layout.box(node);
        var card = cards.get(node);
        return card == null || card.getParent() == null
            ? box
            : card.slot(replica).moved(box.x(), box.y());
      }

      @Override
      public double ceiling(String node, double top) {
        var card = cards.get(node);
        return card == null ? top : top + card.ceiling();
      }

      @Override
      public double floor(String node) {
        var box = layout.box(node);
        var card = cards.get(node);
        return card == null || card.getParent() == null ? box.bottom() : box.y() + card.floor();
      }
    };
  }

  /// Rolls the totals of some cards, each by a part from 0 to 1. All others stand still.
  public void roll(Map<String, Double> parts) {
    if (isRolling || !parts.isEmpty()) {
      cards.forEach((name, card) -> card.roll(parts.getOrDefault(name, 1.0)));
    }
    isRolling = !parts.isEmpty();
  }

  public void fade(double opacity) {
    setOpacity(opacity);
    pixels.setOpacity(painted.all().isEmpty() ? 1 : opacity);
  }

  /// Focuses a node's card, if it is in view.
  public void focus(String node) {
    pinned = node;
    showImmediately();
    var card = cards.get(node);
    if (card != null) {
      card.focus();
    }
  }

  /// Applies CSS and layout immediately, so that a new card can be clicked and focused.
  private void showImmediately() {
    show();
    applyCss();
    layout();
  }

  private void show() {
    var view = camera.area();
    var inView =
        plan.boxes().entrySet().stream().filter(card -> card.getValue().overlaps(view)).toList();
    var isLarge = inView.size() > MAX_CARDS && !Platform.isAccessibilityActive();
    var seen = new ArrayList<NodeCard>();
    var all = new ArrayList<PaintedCard>();
    for (var placed : inView) {
      var name = placed.getKey();
      var box = placed.getValue();
      var shown = models.get(name);
      // The first node is always a control, so that Tab can enter the graph.
      if (isLarge && shown != null && !seen.isEmpty() && canBePainted(shown, box)) {
        cards.remove(name);
        all.add(PaintedCard.of(shown, plan.metrics(), box));
      } else {
        seen.add(cards.computeIfAbsent(name, this::card));
      }
    }
    keepOnly(seen);
    var palette = Palette.of(appearance.darkProperty().get());
    for (var card : seen) {
      var shown = models.get(card.name());
      if (shown != null) {
        var box = plan.box(card.name());
        card.show(shown, plan.metrics(card.name()), palette);
        card.place(box);
      }
    }
    paint(all, palette);
  }

  private boolean canBePainted(CardModel shown, Box box) {
    var card = cards.get(shown.name());
    return PaintedCard.canRepresent(shown, plan.metrics(shown.name()))
        && (shown.armed() == null || operations.armed().size() > MAX_CARDS)
        && !isInReach(box)
        && !shown.name().equals(pinned)
        && (card == null || !card.isFocusWithin())
        && !differs(shown.name());
  }

  private boolean isInReach(Box box) {
    return mouse != null && box.grown(REACH).contains(mouse);
  }

  /// Replaces the child cards and puts them in focus traversal order. Cards that remain are not
  /// detached, because the user may be clicking one of them.
  private void keepOnly(List<NodeCard> seen) {
    var children = getChildren();
    if (children.isEmpty()) {
      children.setAll(seen);
    } else if (!seen.equals(children)) {
      children.retainAll(new HashSet<>(seen));
      for (var i = 0; i < seen.size(); i++) {
        if (seen.get(i).getParent() == null) {
          children.add(i, seen.get(i));
        }
      }
    }
  }

  private void paint(List<PaintedCard> all, Palette palette) {
    var next = new PaintedCards(all, palette);
    if (all.isEmpty()) {
      pixels.dropCover();
    } else if (!next.equals(painted)) {
      var current = models;
      pixels.drawCover(surface ->
          all.forEach(it ->
              surface.named(
                  () -> Objects.requireNonNull(current.get(it.name())).accessibleText(),
                  () -> it.paint(surface, palette))));
    }
    painted = next;
  }

  private NodeCard card(String name) {
    var card = factory.create(name, () -> open.accept(name), camera::graphBounds);
    card.addEventFilter(MouseEvent.MOUSE_PRESSED, any -> pinned = name);
    card.hoverProperty()
        .subscribe((_, isOver) -> {
          if (isOver || pointed.get().equals(name)) {
            pointed.set(isOver ? name : "");
          }
        });
    card.pseudoClassStateChanged(DIFFERS, differs(name));
    return card;
  }

  private void markDiffering() {
    cards.forEach((name, card) -> card.pseudoClassStateChanged(DIFFERS, differs(name)));
    if (!painted.all().isEmpty()) {
      show();
    }
  }

  private boolean differs(String node) {
    return differing.getValue().contains(node);
  }
}
