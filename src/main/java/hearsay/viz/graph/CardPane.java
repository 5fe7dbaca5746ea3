package hearsay.viz.graph;

import hearsay.lab.LabViewModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.layout.Pane;

/// The cards: one for each node that was ever in view, kept as long as the node is there.
final class CardPane extends Pane {
  private static final PseudoClass DIFFERS = PseudoClass.getPseudoClass("differs");

  private final LabViewModel model;
  private final Consumer<String> open;
  private final Supplier<Box> ground;
  private final Map<String, NodeCard> cards = new HashMap<>();

  /// @param open what a click on a disc does, given the node's name
  /// @param ground where the whole picture lies
  CardPane(LabViewModel model, Consumer<String> open, Supplier<Box> ground) {
    this.model = model;
    this.open = open;
    this.ground = ground;
    setManaged(false);
    setPickOnBounds(false);
    model.twin().differingProperty().subscribe(any -> cards.values().forEach(this::mark));
  }

  /// @param view the part of the pane that is seen
  void show(Map<String, CardModel> models, CardPlan plan, Box view) {
    cards.keySet().retainAll(plan.boxes().keySet());
    var seen = new ArrayList<Node>();
    // In counting order, which is the order of the Tab key.
    plan.boxes()
        .forEach(
            (name, box) -> {
              if (box.overlaps(view)) {
                seen.add(cards.computeIfAbsent(name, this::card));
              }
            });
    if (!seen.equals(getChildren())) {
      getChildren().setAll(seen);
    }
    plan.boxes()
        .forEach(
            (name, box) -> {
              var card = cards.get(name);
              var shown = models.get(name);
              if (card != null && shown != null && box.overlaps(view)) {
                card.show(shown, plan.metrics(name));
                card.resizeRelocate(box.x(), box.y(), box.width(), box.height());
              }
            });
  }

  private NodeCard card(String name) {
    var card = new NodeCard(model, name, () -> open.accept(name));
    new CardGestures(model, card, ground);
    mark(card);
    return card;
  }

  Optional<NodeCard> find(String node) {
    return Optional.ofNullable(cards.get(node));
  }

  /// Shows whether its node says something else in the cluster beside this one.
  private void mark(NodeCard card) {
    card.pseudoClassStateChanged(
        DIFFERS, model.twin().differingProperty().get().contains(card.name()));
  }
}
