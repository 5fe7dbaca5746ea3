package hearsay.engine.protocol;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Divides a long outgoing message into messages that each fit in one frame.
///
/// Even a forwarded delta can be too large for one frame, because it carries current totals and may
/// combine updates from several peers.
public final class MessageSplitter {
  private MessageSplitter() {}

  /// Splits a message into parts that each fit in a frame. A message that already fits is
  /// unchanged.
  public static List<Message> of(Message message) {
    return of(message, Codec.MAX_ENTRIES_PER_PAGE);
  }

  static List<Message> of(Message message, int pageSize) {
    return switch (message) {
      case Message.Pull _,
          Message.Push _,
          Message.Digest _,
          Message.DigestAck _,
          Message.Write _,
          Message.Whole _,
          Message.Broadcast _,
          Message.Feedback _,
          Message.VectorDigest _ ->
          List.of(message);
      case Message.Request request ->
          cut(message, request.entries().size(), pageSize, (from, to) -> part(request, from, to));
      case Message.Delta(var entries) ->
          cut(message, entries.size(), pageSize, (i, j) -> new Message.Delta(part(entries, i, j)));
      case Message.State(var entries) ->
          cut(message, entries.size(), pageSize, (i, j) -> new Message.State(part(entries, i, j)));
      // A query that understates what its sender has can only cause a needless reply.
      case Message.Query(var known) ->
          List.of(known.size() <= pageSize ? message : new Message.Query(part(known, 0, pageSize)));
      case Message.Quorum quorum ->
          cut(message, quorum.size(), pageSize, (from, to) -> part(quorum, from, to));
      case Message.Prune(var actors) ->
          cut(message, actors.size(), pageSize, (i, j) -> new Message.Prune(actors.subList(i, j)));
      case Message.Graft(var actors) ->
          cut(message, actors.size(), pageSize, (i, j) -> new Message.Graft(actors.subList(i, j)));
      case Message.Resend resend -> {
        var all = resend.operations();
        int widest = resend.vectors().stream().mapToInt(PnCounter::size).max().orElse(0);
        int perPage = Math.max(1, pageSize / (widest + 1)); // the author is as large as an entry
        yield cut(message, all.size(), perPage, (i, j) -> new Message.Resend(all.subList(i, j)));
      }
    };
  }

  private interface Cut {
    Message part(int from, int to);
  }

  private static List<Message> cut(Message whole, int size, int pageSize, Cut cut) {
    if (size <= pageSize) {
      return List.of(whole);
    }
    var pages = new ArrayList<Message>();
    for (int from = 0; from < size; from += pageSize) {
      pages.add(cut.part(from, Math.min(from + pageSize, size)));
    }
    return List.copyOf(pages);
  }

  private static PnCounter part(PnCounter entries, int from, int to) {
    return entries.between(from == 0 ? null : entries.actorAt(from - 1), entries.actorAt(to - 1));
  }

  /// Returns one part of a quorum message. A write holds only its sender's own entries, and is
  /// never split because a confirmation must cover all of them.
  private static Message part(Message.Quorum whole, int from, int to) {
    var entries = part(whole.entries(), from, to);
    return switch (whole) {
      case Message.ReadReply(var id, var hash, _) -> new Message.ReadReply(id, hash, entries);
      case Message.Read(var id, _) when to == whole.size() -> new Message.Read(id, entries);
      case Message.Read _, Message.ReadRepair _ -> new Message.ReadRepair(entries);
      case Message.Write _, Message.WriteAck _ -> whole;
    };
  }

  /// Returns one part of a split request. The replica ID ranges of the parts leave no gaps.
  private static Message.Request part(Message.Request whole, int from, int to) {
    var entries = whole.entries();
    @Nullable ActorId after = from == 0 ? whole.after() : entries.actorAt(from - 1);
    @Nullable ActorId upTo = to == entries.size() ? whole.upTo() : entries.actorAt(to - 1);
    return new Message.Request(after, upTo, entries.between(after, upTo));
  }
}
