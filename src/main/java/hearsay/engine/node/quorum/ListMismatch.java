package hearsay.engine.node.quorum;

import hearsay.base.text.Detail;
import hearsay.engine.node.quorum.RequestId.Role;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import org.jspecify.annotations.Nullable;

/// Detects that two nodes have different lists of replicas. A replica tells the coordinator with a
/// notice, which is a WRITE_ACK whose ID matches no request. Notices change no count.
public final class ListMismatch {
  private ListMismatch() {}

  /// Returns the notice that a request calls for, or null if there is nothing to report.
  public static Message.@Nullable WriteAck notice(
      PeerAddress from, Message.Quorum message, ReplicaSet replicas) {
    var id = requestId(message);
    if (id == null || (replicas.contains(from) && hasSize(id, replicas))) {
      return null;
    }
    var role = replicas.contains(from) ? Role.OTHER_SIZE : Role.NOT_LISTED;
    return new Message.WriteAck(new RequestId(role, 0, replicas.size()).encode());
  }

  /// Returns what a request or a notice reveals about its sender's list, or [Detail#NONE].
  public static Detail describe(
      PeerAddress from, Message.Quorum message, PeerAddress self, ReplicaSet replicas) {
    var request = requestId(message);
    if (request != null && !hasSize(request, replicas)) {
      return Detail.of("quorum.other_size", from, request.replicas(), replicas.size());
    }
    var notice = message instanceof Message.WriteAck(var id) ? RequestId.decode(id) : null;
    if (notice == null) {
      return Detail.NONE;
    }
    return switch (notice.role()) {
      case OTHER_SIZE -> Detail.of("quorum.other_size", from, notice.number(), replicas.size());
      case NOT_LISTED ->
          notice.number() == 0
              ? Detail.of("quorum.no_list", from)
              : Detail.of("quorum.not_listed", from, self);
      case PLAIN, OPEN, PROPOSE, PREVIEW -> Detail.NONE;
    };
  }

  private static boolean hasSize(RequestId id, ReplicaSet replicas) {
    return id.replicas() == Math.min(replicas.size(), RequestId.MAX_REPLICAS);
  }

  private static @Nullable RequestId requestId(Message.Quorum message) {
    return switch (message) {
      case Message.Write write -> RequestId.decode(write.id());
      case Message.Read read -> RequestId.decode(read.id());
      case Message.WriteAck _, Message.ReadReply _, Message.ReadRepair _ -> null;
    };
  }
}
