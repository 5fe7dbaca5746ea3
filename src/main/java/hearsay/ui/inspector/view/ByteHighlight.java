package hearsay.ui.inspector.view;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// The highlighted range of a hex dump. It covers the message field under the mouse or, if there is
/// none, the field that the user pinned by clicking it. Confined to the application thread.
final class ByteHighlight {
  record Bytes(int offset, int length) {
    static final Bytes NONE = new Bytes(0, 0);
  }

  private final ObjectProperty<Bytes> shown = new SimpleObjectProperty<>(Bytes.NONE);
  private Bytes pinned = Bytes.NONE;

  ObjectProperty<Bytes> shownProperty() {
    return shown;
  }

  void hover(Bytes bytes) {
    shown.set(bytes);
  }

  void leave() {
    shown.set(pinned);
  }

  /// Pins the range, or unpins it if it is already pinned.
  void click(Bytes bytes) {
    pinned = bytes.equals(pinned) ? Bytes.NONE : bytes;
    shown.set(pinned);
  }

  void clear() {
    pinned = Bytes.NONE;
    shown.set(pinned);
  }
}
