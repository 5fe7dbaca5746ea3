package hearsay.journal.snapshot;

import hearsay.journal.event.JournalEvent;
import org.jspecify.annotations.Nullable;

/// An open connection on a link, with the frames and bytes sent on it.
///
/// @param localPort the connecting side's port, or 0 if unknown
/// @param openedAtNanos cluster time
/// @param verifiedPeer the peer's certified identity, or null without TLS
public record SocketSnapshot(
    long connection,
    int localPort,
    long openedAtNanos,
    long frames,
    long bytes,
    @Nullable String verifiedPeer) {
  public String port() {
    return localPort == 0 ? "?" : Integer.toString(localPort);
  }

  public static SocketSnapshot opened(JournalEvent.SocketOpened event, long atNanos) {
    return new SocketSnapshot(
        event.connection(), event.localPort(), atNanos, 0, 0, event.verifiedPeer());
  }

  SocketSnapshot sent(int more) {
    return new SocketSnapshot(
        connection, localPort, openedAtNanos, frames + 1, bytes + more, verifiedPeer);
  }
}
