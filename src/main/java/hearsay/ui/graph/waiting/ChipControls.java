package hearsay.ui.graph.waiting;

import hearsay.base.text.Texts;
import hearsay.ui.control.MenuItems;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.command.MessageCommands;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.animation.PauseTransition;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// The controls of waiting messages: a transparent button on each, another on the count of those
/// behind it, and the [ActionBar] of the one under the mouse or in focus. JavaFX thread only.
final class ChipControls extends Pane {
  private static final Texts TEXTS = Texts.of(ChipControls.class);

  /// How long the place of a delivered message ignores clicks. The second half of a double click
  /// would otherwise cut the link under it.
  private static final long GUARD_NANOS = 600_000_000;

  /// How long the bar stays after the mouse has left it or its message, and after the mouse has
  /// reached another message. The way to the bar may lead across both.
  private static final Duration LINGER = Duration.millis(900);

  private static final Duration SWITCH = Duration.millis(250);

  private final MessageCommands commands;
  private final MessageMenu menu;
  private final Map<Chip.Id, ChipButton> buttons = new LinkedHashMap<>();
  private final Map<Region, Long> guards = new LinkedHashMap<>();
  private final ActionBar bar;
  private final PauseTransition delay = new PauseTransition();
  private List<Chip> chips = List.of();
  private ChipPlan.Room room = new ChipPlan.Room(CardPlan.EMPTY, new Box(0, 0, 0, 0), false);
  private boolean canAct;
  private @Nullable ChipButton active;
  private @Nullable ContextMenu opened;

  ChipControls(MessageCommands commands, MessageMenu menu) {
    this.commands = commands;
    this.menu = menu;
    setManaged(false);
    setPickOnBounds(false);
    bar = new ActionBar(commands);
    bar.setOnMouseEntered(_ -> delay.stop());
    bar.setOnMouseExited(_ -> activateAfter(LINGER, null));
    getChildren().add(bar);
    addEventHandler(MouseEvent.ANY, MouseEvent::consume);
  }

  void show(List<Chip> chips, ChipPlan.Room room, long nanos) {
    this.chips = chips;
    this.room = room;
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
      if (button.isFocused() || button.count.isFocused()) {
        var isByKey = !button.isHover() && !bar.isHover() && !buttons.isEmpty();
        (isByKey ? buttons.values().iterator().next() : getParent()).requestFocus();
      }
      getChildren().removeAll(button, button.count);
      guard(button.chip.box(), nanos);
    }
    // The bar stays under the mouse, and otherwise makes way for new messages.
    if (active != null && (gone.containsValue(active) || !bar.isHover())) {
      showBar(gone.containsValue(active) ? null : active);
    }
  }

  private static void place(Region control, Box box) {
    control.resizeRelocate(box.x(), box.y(), box.width(), box.height());
  }

  private void guard(Box box, long nanos) {
    var guard = new Region();
    guard.setManaged(false);
    place(guard, box);
    getChildren().addFirst(guard);
    guards.put(guard, nanos);
  }

  void onFrame(boolean canAct, boolean isLive, long nanos) {
    if (this.canAct != canAct) {
      this.canAct = canAct;
      showBar(active);
    }
    // Time stands still in the past, so a guard would never expire there.
    guards
        .entrySet()
        .removeIf(it ->
            (!isLive || Math.abs(nanos - it.getValue()) > GUARD_NANOS)
                && getChildren().remove(it.getKey()));
  }

  private void activateAfter(Duration duration, @Nullable ChipButton button) {
    delay.setDuration(duration);
    delay.setOnFinished(_ -> showBar(button));
    delay.playFromStart();
  }

  private void activate(@Nullable ChipButton button) {
    delay.stop();
    showBar(button);
  }

  /// Shows the bar of a message; null hides it.
  private void showBar(@Nullable ChipButton button) {
    active = button != null && buttons.containsValue(button) ? button : null;
    menu.preview(active == null ? null : active.chip.message());
    if (active == null) {
      bar.setVisible(false);
    } else {
      bar.show(active.chip, chips, room, canAct);
    }
  }

  private void open(List<? extends MenuItem> items, Button below) {
    if (opened != null) {
      opened.hide();
    }
    activate(null);
    var at = below.localToScreen(0, below.getHeight());
    opened = new ContextMenu(items.toArray(MenuItem[]::new));
    opened.show(below, at.getX(), at.getY());
  }

  private final class ChipButton extends Button {
    private final Button count = new Button();
    private Chip chip;

    ChipButton(Chip chip) {
      this.chip = chip;
      var id = chip.id();
      setId(
          "waiting-" + id.name() + "-" + id.link().to() + (id.copy() == 0 ? "" : "-" + id.copy()));
      count.setId(getId() + "-more");
      for (var button : List.of(this, count)) {
        button.getStyleClass().setAll("waiting-message");
        button.setManaged(false);
      }
      count.setOnAction(_ -> openBehind());
      count.addEventFilter(
          KeyEvent.KEY_PRESSED,
          event -> {
            if (event.getCode() == KeyCode.ENTER) {
              openBehind();
              event.consume();
            }
          });
      setOnAction(_ -> commands.deliver(this.chip.message()));
      setOnMouseEntered(_ -> {
        if (active == null) {
          activate(this);
        } else {
          activateAfter(SWITCH, this);
        }
      });
      setOnMouseExited(_ -> activateAfter(LINGER, null));
      focusedProperty()
          .subscribe((_, isShown) -> {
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
      place(this, next.box());
      setAccessibleText(next.description());
      setAccessibleHelp(TEXTS.get("keys"));
      if (next.behind().isEmpty()) {
        if (count.isFocused()) {
          requestFocus();
        }
        ChipControls.this.getChildren().remove(count);
      } else if (count.getParent() == null) {
        ChipControls.this.getChildren().add(count);
      }
      place(count, ChipPainter.countBounds(next));
      count.setAccessibleText(TEXTS.get("behind", next.behind().size()));
    }

    private void openBehind() {
      open(
          chip.behind().stream()
              .map(later -> MenuItems.menu(later.description(), menu.items(later.message())))
              .toList(),
          count);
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
      open(menu.items(chip.message()), this);
    }
  }
}
