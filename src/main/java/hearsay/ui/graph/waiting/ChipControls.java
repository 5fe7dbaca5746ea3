package hearsay.ui.graph.waiting;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.MessageCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The controls of waiting messages: a transparent button on each, a bar of actions beside the one
/// under the mouse or in focus, and a hint. JavaFX thread only.
final class ChipControls extends Pane {
  private static final Texts TEXTS = Texts.of(ChipControls.class);

  /// How long the place of a delivered message ignores clicks. The second half of a double click
  /// would otherwise cut the link under it.
  private static final long GUARD_NANOS = 600_000_000;

  private final MessageCommands commands;
  private final MessageMenu menu;
  private final Map<Chip.Id, ChipButton> buttons = new LinkedHashMap<>();
  private final Map<Region, Long> guards = new LinkedHashMap<>();
  private final Label hint = Styles.styled(new Label(), "waiting-hint");
  private final HBox bar = Styles.styled(new HBox(), "waiting-actions");
  private Box area = new Box(0, 0, 0, 0);
  private boolean canAct;
  private @Nullable ChipButton active;
  private @Nullable ContextMenu opened;

  ChipControls(MessageCommands commands, MessageMenu menu) {
    this.commands = commands;
    this.menu = menu;
    setManaged(false);
    setPickOnBounds(false);
    hint.setId("waiting-hint");
    hint.setMouseTransparent(true);
    bar.setViewOrder(-1);
    for (var part : List.of(hint, bar)) {
      part.setVisible(false);
      part.setManaged(false);
      getChildren().add(part);
    }
    addEventHandler(MouseEvent.ANY, MouseEvent::consume);
    setOnMouseExited(_ -> activate(null));
  }

  /// Puts the hint in the corner with the most room, and returns its bounds.
  Box placeHint(ChipPlan.Room room, boolean isWanted) {
    hint.setText(TEXTS.get("hint"));
    hint.applyCss();
    hint.autosize();
    var in = room.area().grown(-room.em() / 2);
    var width = hint.getWidth();
    var height = hint.getHeight();
    var taken = new ArrayList<>(room.cards().boxes().values());
    taken.addAll(room.labels());
    var box =
        Stream.of(in.y(), in.bottom() - height)
            .flatMap(
                y -> Stream.of(in.x(), in.right() - width).map(x -> new Box(x, y, width, height)))
            .min(Comparator.comparingDouble(it -> it.overlapArea(taken)))
            .orElseThrow();
    hint.relocate(box.x(), box.y());
    hint.setVisible(isWanted && !commands.isLocked() && box.overlapArea(taken) == 0);
    return box;
  }

  void show(List<Chip> chips, ChipPlan.Room room, long nanos) {
    area = room.area();
    var gone = new LinkedHashMap<>(buttons);
    buttons.clear();
    for (var chip : chips) {
      var button = gone.remove(chip.id());
      if (button == null) {
        button = new ChipButton(chip);
        getChildren().add(button);
      }
      button.show(chip);
      buttons.put(chip.id(), button);
    }
    for (var button : gone.values()) {
      if (button.isFocused()) {
        var isByKey = !button.isHover() && !bar.isHover() && !buttons.isEmpty();
        (isByKey ? buttons.values().iterator().next() : getParent()).requestFocus();
      }
      if (button.equals(active)) {
        activate(null);
      }
      getChildren().remove(button);
      guard(button.chip.box(), nanos);
    }
  }

  private void guard(Box box, long nanos) {
    var guard = new Region();
    guard.setManaged(false);
    guard.resizeRelocate(box.x(), box.y(), box.width(), box.height());
    getChildren().addFirst(guard);
    guards.put(guard, nanos);
  }

  void onFrame(boolean canAct, boolean isLive, long nanos) {
    this.canAct = canAct;
    if (!canAct) {
      hint.setVisible(false);
      activate(null);
    }
    // Time stands still in the past, so a guard would never expire there.
    guards
        .entrySet()
        .removeIf(
            it ->
                (!isLive || Math.abs(nanos - it.getValue()) > GUARD_NANOS)
                    && getChildren().remove(it.getKey()));
  }

  /// Shows the bar beside a message, where it hides the least of the others; null hides it.
  private void activate(@Nullable ChipButton button) {
    active = button;
    bar.setVisible(button != null && canAct && !commands.isLocked());
    if (button == null || !bar.isVisible()) {
      return;
    }
    var content = new Label(button.chip.contentText());
    Visibility.set(content, button.chip.isAbridged());
    bar.getChildren()
        .setAll(
            content,
            action("deliver", button, commands::deliver),
            action("drop", button, commands::drop),
            action("duplicate", button, commands::duplicate));
    bar.applyCss();
    bar.autosize();
    var at = button.chip.box();
    var width = bar.getWidth();
    var height = bar.getHeight();
    var others = buttons.values().stream().map(it -> it.chip.box()).toList();
    var box =
        Stream.of(at.y() - height + 1, at.bottom() - 1)
            .flatMap(
                y ->
                    Stream.of(at.center().x() - width / 2, at.x(), at.right() - width)
                        .map(x -> new Box(x, y, width, height)))
            .map(it -> it.clampedTo(area.right(), area.bottom(), 0))
            .min(Comparator.comparingLong(it -> Math.round(it.overlapArea(others))))
            .orElseThrow();
    bar.relocate(box.x(), box.y());
  }

  private static Button action(String key, ChipButton on, Consumer<InFlightMessage> command) {
    var button = new Button(TEXTS.get(key));
    button.setId("waiting-" + key);
    button.setFocusTraversable(false); // the keyboard has the message's menu
    button.setOnAction(_ -> command.accept(on.chip.message()));
    return button;
  }

  private final class ChipButton extends Button {
    private Chip chip;

    ChipButton(Chip chip) {
      this.chip = chip;
      var id = chip.id();
      setId(
          "waiting-" + id.name() + "-" + id.link().to() + (id.copy() == 0 ? "" : "-" + id.copy()));
      getStyleClass().setAll("waiting-message");
      setManaged(false);
      setOnAction(_ -> commands.deliver(this.chip.message()));
      setOnMouseEntered(_ -> activate(this));
      focusedProperty()
          .subscribe(
              (_, isShown) -> {
                if (isShown || equals(active)) {
                  activate(isShown ? this : null);
                }
              });
      addEventFilter(KeyEvent.KEY_PRESSED, this::keyPressed);
      addEventHandler(
          ContextMenuEvent.CONTEXT_MENU_REQUESTED,
          event -> {
            openMenu();
            event.consume();
          });
    }

    void show(Chip next) {
      chip = next;
      resizeRelocate(next.box().x(), next.box().y(), next.box().width(), next.box().height());
      setAccessibleText(next.description());
      setAccessibleHelp(TEXTS.get("keys"));
    }

    private void keyPressed(KeyEvent event) {
      switch (event.getCode()) {
        case ENTER -> fire();
        case DELETE, BACK_SPACE -> commands.drop(chip.message());
        case CONTEXT_MENU -> openMenu();
        case F10 -> {
          if (!event.isShiftDown()) {
            return;
          }
          openMenu();
        }
        default -> {
          return;
        }
      }
      event.consume();
    }

    private void openMenu() {
      if (opened != null) {
        opened.hide();
      }
      activate(null);
      var at = localToScreen(0, getHeight());
      opened = new ContextMenu(menu.items(chip.message()).toArray(MenuItem[]::new));
      opened.show(this, at.getX(), at.getY());
    }
  }
}
