package hearsay.ui.control;

import hearsay.base.text.Direction;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;

/// A helper that copies text to the system clipboard.
public final class Clipboards {
  private Clipboards() {}

  public static void copy(String text) {
    var content = new ClipboardContent();
    content.putString(Direction.withoutIsolates(text));
    Clipboard.getSystemClipboard().setContent(content);
  }
}
