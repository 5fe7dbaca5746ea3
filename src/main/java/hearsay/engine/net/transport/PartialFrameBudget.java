package hearsay.engine.net.transport;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// The memory limit for one node's partially received frames. Without a limit, these frames could
/// fill the heap. Confined to the selector thread, except for [#bytes].
final class PartialFrameBudget {
  /// The memory limit. It fits eight maximum-size frames, each in a buffer twice the frame's size.
  static final int MAX_BYTES = 16 * 1024 * 1024;

  /// Buffer sizes, ordered from the oldest partial frame to the newest.
  private final Map<IncomingConnection, Integer> held = new LinkedHashMap<>();

  private final AtomicInteger bytes = new AtomicInteger();

  /// Records the size of a connection's buffer. `heldBytes` is 0 when no frame is partially
  /// received. While the budget is exceeded, this method closes the connection with the largest
  /// buffer. In a tie, it closes the connection with the oldest partial frame.
  void update(IncomingConnection connection, int heldBytes) {
    record(connection, heldBytes);
    while (bytes() > MAX_BYTES) {
      var largest = Collections.max(held.entrySet(), Map.Entry.comparingByValue()).getKey();
      record(largest, 0);
      largest.dropPartialFrame();
    }
  }

  private void record(IncomingConnection connection, int heldBytes) {
    var before = heldBytes == 0 ? held.remove(connection) : held.put(connection, heldBytes);
    bytes.addAndGet(heldBytes - (before == null ? 0 : before));
  }

  int bytes() {
    return bytes.get();
  }
}
