package hearsay.engine.protocol;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// Encodes the frames that [FrameDecoder] decodes. See `docs/protocol.md` for the format.
public final class Codec {
  /// The maximum size of a message body. It limits how much data a peer can force a node to hold.
  public static final int MAX_BODY_BYTES = 1 << 20;

  /// Number of counter entries or replica IDs guaranteed to fit in one frame.
  public static final int MAX_ENTRIES_PER_PAGE = 2_000;

  private static final int USUAL_HEAD_BYTES = 64;

  private static final int USUAL_ENTRY_BYTES = 16;

  private Codec() {}

  /// Encodes a frame. A message that may exceed [#MAX_BODY_BYTES] must go through [MessageSplitter]
  /// first.
  public static byte[] encode(Frame frame) {
    var out = startFrame(frame.sender(), frame.message().kind().code(), frame.message().size());
    switch (frame.message()) {
      case Message.Pull(var state) -> versioned(out, state);
      case Message.Push(var state) -> versioned(out, state);
      case Message.Digest(var summary) -> inBody(out, () -> summary(out, summary));
      case Message.DigestAck(var summary) -> inBody(out, () -> summary(out, summary));
      case Message.Request request -> inBody(out, () -> request(out, request));
      case Message.Delta(var entries) -> inBody(out, () -> entries(out, entries));
      case Message.State(var entries) -> inBody(out, () -> entries(out, entries));
      case Message.Query(var known) -> inBody(out, () -> entries(out, known));
      case Message.Feedback _ -> inBody(out, () -> {});
      case Message.Quorum quorum -> inBody(out, () -> quorum(out, quorum));
      case Message.Prune(var actors) -> inBody(out, () -> actors(out, actors));
      case Message.Graft(var actors) -> inBody(out, () -> actors(out, actors));
      case Message.Whole whole -> inBody(out, () -> CartCodec.write(out, whole.state()));
      case Message.OfOperations its -> inBody(out, () -> OperationCodec.write(out, its));
    }
    return out.toByteArray();
  }

  /// Returns a copy of an encoded frame without the sender address. The receiver must already know
  /// the address.
  public static byte[] withoutAddress(byte[] frame) {
    var rest = Arrays.copyOfRange(frame, frame[0] & 0xff, frame.length);
    rest[0] = 0;
    return rest;
  }

  public static byte[] encode(Introduction introduction) {
    var out = startFrame(introduction.sender(), Wire.INTRODUCTION, 0);
    inBody(out, () -> out.bytes(introduction.cluster().getBytes(StandardCharsets.UTF_8)));
    return out.toByteArray();
  }

  private static ByteWriter startFrame(PeerAddress sender, int kind, int entries) {
    var out = new ByteWriter(USUAL_HEAD_BYTES + entries * USUAL_ENTRY_BYTES);
    var address = sender.toString().getBytes(StandardCharsets.US_ASCII);
    out.u8(address.length);
    out.bytes(address);
    out.u8(kind);
    return out;
  }

  private static void inBody(ByteWriter out, Runnable body) {
    int lengthAt = out.size();
    out.u32(0);
    int start = out.size();
    body.run();
    int length = out.size() - start;
    require(length <= MAX_BODY_BYTES, "a body takes at most 1 MiB");
    out.setU32(lengthAt, length);
  }

  private static void versioned(ByteWriter out, VersionedCounter state) {
    out.u32(state.versionBits());
    out.u64(state.counter());
  }

  private static void summary(ByteWriter out, StateDigest summary) {
    actor(out, summary.actor());
    out.i128(summary.value());
    out.i128(summary.version());
    out.u64(summary.hash().high());
    out.u64(summary.hash().low());
  }

  private static void request(ByteWriter out, Message.Request request) {
    var after = request.after();
    var upTo = request.upTo();
    out.u8((after == null ? 0 : Wire.HAS_AFTER) | (upTo == null ? 0 : Wire.HAS_UP_TO));
    if (after != null) {
      actor(out, after);
    }
    if (upTo != null) {
      actor(out, upTo);
    }
    entries(out, request.entries());
  }

  private static void quorum(ByteWriter out, Message.Quorum message) {
    switch (message) {
      case Message.Write write -> out.u64(write.id());
      case Message.WriteAck ack -> out.u64(ack.id());
      case Message.Read read -> out.u64(read.id());
      case Message.ReadReply reply -> {
        out.u64(reply.id());
        out.u64(reply.hash().high());
        out.u64(reply.hash().low());
      }
      case Message.ReadRepair _ -> {}
    }
    if (message.kind() != MessageKind.WRITE_ACK) {
      entries(out, message.entries());
    }
  }

  static void entries(ByteWriter out, PnCounter entries) {
    out.varint(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      actor(out, entries.actorAt(i));
      out.varint(entries.incrementsAt(i));
      out.varint(entries.decrementsAt(i));
    }
  }

  private static void actors(ByteWriter out, List<ActorId> actors) {
    out.varint(actors.size());
    actors.forEach(actor -> actor(out, actor));
  }

  static void actor(ByteWriter out, ActorId actor) {
    var name = actor.name().getBytes(StandardCharsets.UTF_8);
    out.u8(name.length);
    out.bytes(name);
    out.u64(actor.incarnation());
  }
}
