package hearsay.ui.graph.waiting;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.MessageCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The bar that tells what a waiting message carries, and offers what can be done with it. JavaFX
/// thread only.
final class ActionBar extends VBox {
  private static final Texts TEXTS = Texts.of(ActionBar.class);

  /// The font size in pixels is that of the messages, within these limits.
  private static final double SMALLEST_EM = 15;

  private static final double LARGEST_EM = 24;

  /// The distance between the places that are tried, and the gap around the bar, in pixels.
  private static final double STEP = 8;

  private static final double GAP = 3;

  private final MessageCommands commands;

  ActionBar(MessageCommands commands) {
    this.commands = commands;
    getStyleClass().add("waiting-actions");
    setViewOrder(-1);
    setVisible(false);
    setManaged(false);
  }

  /// Shows the bar for `chip`, which is one of `chips`.
  void show(Chip chip, List<Chip> chips, ChipPlan.Room room, boolean canAct) {
    getChildren().setAll(new Label(chip.description()));
    if (canAct && !commands.isLocked()) {
      getChildren()
          .add(
              new HBox(
                  action("deliver", chip, commands::deliver),
                  action("drop", chip, commands::drop),
                  action("duplicate", chip, commands::duplicate)));
    }
    setStyle(Styles.fontSize(Math.clamp(0.85 * room.em(), SMALLEST_EM, LARGEST_EM)));
    setVisible(true);
    applyCss();
    autosize();
    var box = place(getWidth(), getHeight(), chip, chips, room);
    relocate(box.x(), box.y());
  }

  /// The free place nearest to `chip`, or else the place near it that covers least.
  static Box place(double width, double height, Chip chip, List<Chip> chips, ChipPlan.Room room) {
    var taken = new ArrayList<>(room.cards().boxes().values());
    chips.forEach(other -> taken.addAll(other.covered()));
    var area = room.area();
    var candidates = new ArrayList<Box>();
    for (var y = area.y(); y == area.y() || y + height <= area.bottom(); y += STEP) {
      for (var x = area.x(); x == area.x() || x + width <= area.right(); x += STEP) {
        candidates.add(new Box(x, y, width, height));
      }
    }
    candidates.sort(Comparator.comparingDouble(box -> distance(box, chip.center())));
    var own = chip.footprint();
    return candidates.stream()
        .filter(box -> ChipLayout.isFree(box.grown(GAP), taken))
        .findFirst()
        .or(() ->
            candidates.stream()
                .filter(box -> !box.overlaps(own) && box.grown(2 * STEP).overlaps(own))
                .min(Comparator.comparingDouble(box -> box.overlapArea(taken))))
        .orElse(candidates.getFirst());
  }

  /// The distance to the box. Among equally near boxes, a centred one is nearer.
  private static double distance(Box box, Point to) {
    var dx = Math.max(0, Math.max(box.x() - to.x(), to.x() - box.right()));
    var dy = Math.max(0, Math.max(box.y() - to.y(), to.y() - box.bottom()));
    return Math.sqrt(dx * dx + dy * dy) + box.center().distance(to) / 100;
  }

  private static Button action(String key, Chip chip, Consumer<InFlightMessage> command) {
    var button = new Button(TEXTS.get(key));
    button.setId("waiting-" + key);
    button.setFocusTraversable(false); // the keyboard has the message's menu
    button.setOnAction(_ -> command.accept(chip.message()));
    return button;
  }
}
