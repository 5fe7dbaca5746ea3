package hearsay.engine.net.transport;

import hearsay.engine.net.transport.socket.SelectorLoops;
import java.util.concurrent.Semaphore;

/// Throttle for the connection attempts of nodes that must close one connection to open another. A
/// closed socket is released only on the selector's next pass, so unthrottled attempts in a large
/// cluster would exhaust the file descriptors.
final class DialPacer {
  /// The process-wide limit on pending connection attempts. An attempt is pending while it runs or
  /// waits for the selector's next pass.
  static final int MAX_PENDING = 128;

  static final DialPacer SHARED = new DialPacer();

  private final Semaphore permits = new Semaphore(MAX_PENDING, true);

  private DialPacer() {}

  /// Runs a connection attempt once the throttle allows it. At most one attempt per link waits.
  void run(Runnable dial) {
    permits.acquireUninterruptibly();
    try {
      dial.run();
    } finally {
      SelectorLoops.SHARED.afterRound(permits::release);
    }
  }
}
