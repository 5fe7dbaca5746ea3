package hearsay.engine.protocol;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.MalformedFrameException.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decodes message bodies. Invalid input causes a [MalformedFrameException].
record MessageReader(ByteReader in) {
  static Message read(MessageKind kind, byte[] bytes, int offset, int length) {
    var in = new ByteReader(bytes, offset, length);
    var message = new MessageReader(in).message(kind);
    in.expectEnd();
    return message;
  }

  private Message message(MessageKind kind) {
    return switch (kind) {
      case PULL -> new Message.Pull(versioned());
      case PUSH -> new Message.Push(versioned());
      case DIGEST -> new Message.Digest(summary());
      case DIGEST_ACK -> new Message.DigestAck(summary());
      case REQUEST -> request();
      case DELTA -> new Message.Delta(entries());
      case STATE -> new Message.State(entries());
      case QUERY -> new Message.Query(entries());
      case FEEDBACK -> new Message.Feedback();
      case PRUNE -> new Message.Prune(actors());
      case GRAFT -> new Message.Graft(actors());
      case WRITE -> new Message.Write(in.u64(), entries());
      case WRITE_ACK -> new Message.WriteAck(in.u64());
      case READ -> new Message.Read(in.u64(), entries());
      case READ_REPLY ->
          new Message.ReadReply(in.u64(), new StateHash(in.u64(), in.u64()), entries());
      case READ_REPAIR -> new Message.ReadRepair(entries());
      case CART_PULL -> new Message.CartPull(CartCodec.read(this));
      case CART_PUSH -> new Message.CartPush(CartCodec.read(this));
      case COUNTER_PULL -> new Message.CounterPull(CartCodec.readCounter(this));
      case COUNTER_PUSH -> new Message.CounterPush(CartCodec.readCounter(this));
      case OPERATION -> new Message.Broadcast(OperationCodec.readOperation(this));
      case VECTOR -> new Message.VectorDigest(OperationCodec.readVector(this));
      case RESEND -> OperationCodec.readResend(this);
    };
  }

  private VersionedCounter versioned() {
    return new VersionedCounter(in.u32(), in.u64());
  }

  private StateDigest summary() {
    var actor = actor();
    var value = in.i128();
    var version = in.i128();
    check(version.signum() >= 0, Rule.SUMMARY_RANGE, "a version is negative");
    return new StateDigest(actor, value, version, new StateHash(in.u64(), in.u64()));
  }

  private Message request() {
    int flags = in.u8();
    check(flags <= (Wire.HAS_AFTER | Wire.HAS_UP_TO), Rule.PAGE_RANGE, "a page has unknown flags");
    var after = (flags & Wire.HAS_AFTER) != 0 ? actor() : null;
    var upTo = (flags & Wire.HAS_UP_TO) != 0 ? actor() : null;
    check(
        after == null || upTo == null || after.compareTo(upTo) < 0,
        Rule.PAGE_RANGE,
        "a page's bounds are not in ascending order");
    var entries = entries();
    check(
        Message.Request.isWithin(after, upTo, entries),
        Rule.PAGE_RANGE,
        "a page has entries outside its bounds");
    return new Message.Request(after, upTo, entries);
  }

  PnCounter entries() {
    int count = in.count(Wire.MIN_ENTRY_BYTES);
    var entries = new PnCounterBuilder(count);
    @Nullable ActorId last = null;
    for (int i = 0; i < count; i++) {
      last = actorAbove(last);
      long increments = total();
      long decrements = total();
      check((increments | decrements) != 0, Rule.ENTRY_RANGE, "both totals of an entry are 0");
      entries.add(last, increments, decrements);
    }
    return entries.build();
  }

  /// Reads a count and then that many elements.
  <T> List<T> list(int minElementBytes, Supplier<T> element) {
    var list = new ArrayList<T>();
    for (int left = in.count(minElementBytes); left > 0; left--) {
      list.add(element.get());
    }
    return list;
  }

  private List<ActorId> actors() {
    int count = in.count(Wire.MIN_ACTOR_BYTES);
    var actors = new ArrayList<ActorId>(count);
    @Nullable ActorId last = null;
    for (int i = 0; i < count; i++) {
      last = actorAbove(last);
      actors.add(last);
    }
    return actors;
  }

  private ActorId actorAbove(@Nullable ActorId last) {
    var actor = actor();
    check(
        last == null || last.compareTo(actor) < 0,
        Rule.ENTRY_ORDER,
        "replica IDs are not in ascending order");
    return actor;
  }

  ActorId actor() {
    int length = in.u8();
    check(length > 0, Rule.ACTOR_NAME, "a replica name is empty");
    return in.actor(length);
  }

  long total() {
    long total = in.varint();
    check(total <= Tally.MAX, Rule.ENTRY_RANGE, "a total is above 2^62");
    return total;
  }

  private static void check(boolean holds, Rule rule, String message) {
    if (!holds) {
      throw new MalformedFrameException(rule, message);
    }
  }
}
