package hearsay.engine.net.transport;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/// A short task whose messages to one peer share a socket write. Each write wakes the receiver,
/// which on loopback costs more than handling a message.
///
/// Messages wait in their link's queue, so they keep their order, and a send on another thread
/// takes them along.
public final class WriteBatch {
  private static final ScopedValue<Set<PeerLink>> WAITING = ScopedValue.newInstance();

  private WriteBatch() {}

  /// Runs a task, and then writes what it has sent on this thread. The task must not wait for an
  /// answer to those messages.
  public static <T> T run(Supplier<T> task) {
    var links = new LinkedHashSet<PeerLink>();
    try {
      return ScopedValue.where(WAITING, links).call(task::get);
    } finally {
      links.forEach(PeerLink::flushBatch);
    }
  }

  /// Returns whether this thread is in a batch, which will then flush the link.
  static boolean defers(PeerLink link) {
    if (!WAITING.isBound()) {
      return false;
    }
    WAITING.get().add(link);
    return true;
  }
}
