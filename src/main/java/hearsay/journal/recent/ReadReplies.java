package hearsay.journal.recent;

import hearsay.engine.protocol.Message;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks which replicas have answered each node's latest read. The journal only counts them, so
/// replies are matched with their requests. Not thread-safe.
public final class ReadReplies {
  /// The most requests and replies that are followed for one read. Later ones are not marked.
  private static final int MAX_MESSAGES = 1_000;

  private final Map<String, Read> reads = new HashMap<>();

  /// @param wireIds those of the requests sent, so that a late reply to an earlier read is ignored
  /// @param answered the replicas, in the order in which their replies arrived
  private record Read(long id, Set<Long> wireIds, Set<FrameKey> replies, Set<String> answered) {}

  void accept(JournalEvent event) {
    if (event instanceof JournalEvent.RequestStarted(var request) && request.isRead()) {
      reads.put(
          request.node(),
          new Read(request.id(), new HashSet<>(), new HashSet<>(), new LinkedHashSet<>()));
    } else if (event instanceof JournalEvent.FrameSent sent && sent.message().kind().isQuorum()) {
      sent(sent);
    } else if (event instanceof JournalEvent.FrameDelivered frame && frame.kind().isQuorum()) {
      var read = reads.get(frame.link().to());
      if (read != null && read.replies().remove(frame.frame().original())) {
        read.answered().add(frame.link().from());
      }
    }
  }

  private void sent(JournalEvent.FrameSent sent) {
    if (sent.message() instanceof Message.Read request) {
      var read = reads.get(sent.link().from());
      if (read != null && read.wireIds().size() < MAX_MESSAGES) {
        read.wireIds().add(request.id());
      }
    } else if (sent.message() instanceof Message.ReadReply reply) {
      var read = reads.get(sent.link().to());
      if (read != null
          && read.wireIds().contains(reply.id())
          && read.replies().size() < MAX_MESSAGES) {
        read.replies().add(sent.frame());
      }
    }
  }

  /// Returns the other replicas whose answers a read has counted; none for any other request.
  public List<String> of(ClientRequest request) {
    var read = reads.get(request.node());
    return read == null || read.id() != request.id()
        ? List.of()
        : read.answered().stream().limit(Math.max(0, request.answers() - 1)).toList();
  }
}
