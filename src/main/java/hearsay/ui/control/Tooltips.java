package hearsay.ui.control;

import java.util.function.Supplier;
import javafx.beans.Observable;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;

/// Localized tooltips. They are created on first hover, because each tooltip needs its own window
/// and scene and most tooltips are never shown.
public final class Tooltips {
  private Tooltips() {}

  /// Returns a tooltip that lets Esc reach the window, where it may be meant to close a panel.
  public static Tooltip create() {
    var tip = new Tooltip();
    tip.setConsumeAutoHidingEvents(false);
    return tip;
  }

  public static void install(Node node, Supplier<String> text, Observable... dependencies) {
    node.addEventHandler(
        MouseEvent.MOUSE_ENTERED,
        new EventHandler<>() {
          @Override
          public void handle(MouseEvent event) {
            node.removeEventHandler(MouseEvent.MOUSE_ENTERED, this);
            var tip = create();
            LocalizedBindings.bind(tip.textProperty(), text, dependencies);
            Tooltip.install(node, tip);
          }
        });
  }

  /// Installs a tooltip and exposes the same text to screen readers.
  public static void describe(Node node, Supplier<String> text) {
    install(node, text);
    LocalizedBindings.bind(node.accessibleHelpProperty(), text);
  }
}
