package hearsay.engine.protocol;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Histories;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.VersionedCounter;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Generated frames of every kind.
public final class Frames {
  private static final String[] HOSTS = {
    "127.0.0.1", "localhost", "::1", "a.b-c_d", "h".repeat(249)
  };

  private Frames() {}

  public static Frame any(Random random) {
    var kinds = MessageKind.values();
    return of(kinds[random.nextInt(kinds.length)], random);
  }

  public static Frame of(MessageKind kind, Random random) {
    var sender = new PeerAddress(HOSTS[random.nextInt(HOSTS.length)], 1 + random.nextInt(65_535));
    return new Frame(sender, message(kind, random));
  }

  private static Message message(MessageKind kind, Random random) {
    return switch (kind) {
      case PULL -> new Message.Pull(versioned(random));
      case PUSH -> new Message.Push(versioned(random));
      case DIGEST -> new Message.Digest(summary(random));
      case DIGEST_ACK -> new Message.DigestAck(summary(random));
      case REQUEST -> request(random);
      case DELTA -> new Message.Delta(Histories.state(random, 2));
      case STATE -> new Message.State(Histories.state(random, 20));
      case PRUNE -> new Message.Prune(actors(random));
      case GRAFT -> new Message.Graft(actors(random));
      case QUERY -> new Message.Query(Histories.state(random, 20));
      case FEEDBACK -> new Message.Feedback();
      case WRITE -> new Message.Write(random.nextLong(), Histories.state(random, 2));
      case WRITE_ACK -> new Message.WriteAck(random.nextLong());
      case READ -> new Message.Read(random.nextLong(), Histories.state(random, 2));
      case READ_REPLY ->
          new Message.ReadReply(
              random.nextLong(),
              new StateHash(random.nextLong(), random.nextLong()),
              Histories.state(random, 2));
      case READ_REPAIR -> new Message.ReadRepair(Histories.state(random, 2));
      case CART_PULL -> new Message.CartPull(CartSamples.any(random));
      case COUNTER_PULL -> new Message.CounterPull(CustomSamples.counter(random));
      case COUNTER_PUSH -> new Message.CounterPush(CustomSamples.counter(random));
      case CART_PUSH -> new Message.CartPush(CartSamples.any(random));
      case OPERATION -> new Message.Broadcast(OperationSamples.any(random));
      case VECTOR -> new Message.VectorDigest(OperationSamples.any(random).vector());
      case RESEND -> new Message.Resend(OperationSamples.some(random));
    };
  }

  private static VersionedCounter versioned(Random random) {
    return new VersionedCounter(random.nextInt(), random.nextLong());
  }

  private static StateDigest summary(Random random) {
    var size = new BigInteger(random.nextInt(128), random);
    return new StateDigest(
        Histories.actor(random),
        random.nextBoolean() ? size : size.not(),
        new BigInteger(random.nextInt(128), random),
        new StateHash(random.nextLong(), random.nextLong()));
  }

  private static Message request(Random random) {
    var bounds =
        Stream.generate(() -> Histories.actor(random)).distinct().limit(2).sorted().toList();
    @Nullable ActorId after = random.nextBoolean() ? bounds.get(0) : null;
    @Nullable ActorId upTo = random.nextBoolean() ? bounds.get(1) : null;
    PnCounter entries = Histories.state(random, 10).between(after, upTo);
    return new Message.Request(after, upTo, entries);
  }

  private static List<ActorId> actors(Random random) {
    return Stream.generate(() -> Histories.actor(random)).limit(random.nextInt(5)).toList();
  }
}
