package hearsay.ui.control;

import java.util.function.Supplier;
import javafx.beans.Observable;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;

/// Localized tooltips. They are created on first hover, because each tooltip needs its own window
/// and scene and most tooltips are never shown.
public final class Tooltips {
  private Tooltips() {}

  /// Returns a tooltip that lets Esc reach the window, where it may be meant to close a panel.
  ///
  /// It closes as soon as the pointer leaves. While one lingers, JavaFX opens the next without
  /// delay, in the path of the pointer, where it would take the click that is meant for the
  /// control.
  public static Tooltip create() {
    var tip = new Tooltip();
    tip.setConsumeAutoHidingEvents(false);
    tip.setHideDelay(Duration.ZERO);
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
