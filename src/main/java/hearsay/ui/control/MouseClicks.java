package hearsay.ui.control;

import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/// Tells ordinary clicks from requests for a context menu.
public final class MouseClicks {
  private MouseClicks() {}

  /// Whether this is a press of the primary button, other than the Control-click that opens a
  /// context menu on macOS.
  public static boolean isPrimary(MouseEvent press) {
    // The headless platform marks every press as a popup trigger.
    return press.getButton() == MouseButton.PRIMARY
        && !(press.isPopupTrigger() && press.isControlDown());
  }
}
