package hearsay.engine.protocol;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A protocol message. The versioned counter uses [Pull] and [Push], carts use [CartPull] and
/// [CartPush], a custom counter uses [CounterPull] and [CounterPush], the operation-based counter
/// uses those [OfOperations], and the PN-counter uses the rest.
public sealed interface Message {
  MessageKind kind();

  /// Whether a node that follows `rule` handles this message.
  default boolean isFor(Rule rule) {
    return kind().type().equals(rule.type()) && rule.sendsStates();
  }

  /// Returns the operations that a message of the operation-based counter carries.
  default List<StampedOperation> operations() {
    return List.of();
  }

  /// Returns the number of counter entries or replica IDs that the message lists.
  default int size() {
    return switch (this) {
      case Pull _, Push _, Digest _, DigestAck _, Feedback _ -> 0;
      case Query(var known) -> known.size();
      case Request request -> request.entries().size();
      case Delta(var entries) -> entries.size();
      case State(var entries) -> entries.size();
      case Quorum quorum -> quorum.entries().size();
      case Prune(var actors) -> actors.size();
      case Graft(var actors) -> actors.size();
      case Whole whole -> whole.state().history().size();
      case OfOperations its -> its.vectors().stream().mapToInt(PnCounter::size).sum();
    };
  }

  /// A message that carries the sender's versioned counter and asks for a [Push] in reply.
  record Pull(VersionedCounter state) implements Message {
    @Override
    public MessageKind kind() {
      return MessageKind.PULL;
    }
  }

  /// A message that carries the sender's versioned counter.
  record Push(VersionedCounter state) implements Message {
    @Override
    public MessageKind kind() {
      return MessageKind.PUSH;
    }
  }

  /// The start of an anti-entropy exchange. The reply is a [DigestAck] if the states match, and
  /// usually a [Request] if they differ.
  record Digest(StateDigest summary) implements Message {
    @Override
    public MessageKind kind() {
      return MessageKind.DIGEST;
    }
  }

  /// The reply to a [Digest] when the states match or the state exchange is deferred. The failure
  /// detector treats this reply as proof that the sender is alive.
  record DigestAck(StateDigest summary) implements Message {
    @Override
    public MessageKind kind() {
      return MessageKind.DIGEST_ACK;
    }
  }

  /// A request for missing counter entries in the range `after < replica ID <= upTo`, where a null
  /// bound means no limit. The request carries the sender's entries in that range. The receiver
  /// merges them and replies with a [State] containing the entries that the requester lacks.
  record Request(@Nullable ActorId after, @Nullable ActorId upTo, PnCounter entries)
      implements Message {
    public Request {
      require(
          after == null || upTo == null || after.compareTo(upTo) < 0,
          "a page's bounds must be in ascending order");
      require(isWithin(after, upTo, entries), "a page's entries must be within its bounds");
    }

    static boolean isWithin(@Nullable ActorId after, @Nullable ActorId upTo, PnCounter entries) {
      return entries.isEmpty()
          || ((after == null || after.compareTo(entries.actorAt(0)) < 0)
              && (upTo == null || upTo.compareTo(entries.actorAt(entries.size() - 1)) >= 0));
    }

    @Override
    public MessageKind kind() {
      return MessageKind.REQUEST;
    }
  }

  /// The current totals of recently changed counter entries, pushed along a broadcast tree.
  record Delta(PnCounter entries) implements Message {
    @Override
    public MessageKind kind() {
      return MessageKind.DELTA;
    }
  }

  /// An anti-entropy message with the counter entries that the receiver is missing.
  ///
  /// This message can also be the reply to a [Digest]. It then contains any entries that have
  /// changed since the two nodes last had equal states. The receiver may reply with its own
  /// changes. If the states still differ afterwards, the next digest is answered with a [Request].
  record State(PnCounter entries) implements Message {
    @Override
    public MessageKind kind() {
      return MessageKind.STATE;
    }
  }

  /// A request to stop pushing the given replicas' updates (Plumtree, Leitão et al. 2007, section
  /// 3.3). The constructor sorts the replica IDs and removes duplicates.
  record Prune(List<ActorId> actors) implements Message {
    public Prune {
      actors = inOrder(actors);
    }

    @Override
    public MessageKind kind() {
      return MessageKind.PRUNE;
    }
  }

  /// A request to resume pushing the given replicas' updates; the inverse of [Prune]. Any graft,
  /// also an empty one, asks the receiver to take its sender as a neighbour.
  record Graft(List<ActorId> actors) implements Message {
    public Graft {
      actors = inOrder(actors);
    }

    @Override
    public MessageKind kind() {
      return MessageKind.GRAFT;
    }
  }

  /// A message that only gossip in rounds uses. It never leaves the process.
  sealed interface OfRounds extends Message {}

  /// A pull. The receiver does not merge `known`, and replies with a [State] if it has more.
  record Query(PnCounter known) implements OfRounds {
    @Override
    public MessageKind kind() {
      return MessageKind.QUERY;
    }
  }

  /// The reply to a push that brought something new, in rumour mongering.
  record Feedback() implements OfRounds {
    @Override
    public MessageKind kind() {
      return MessageKind.FEEDBACK;
    }
  }

  /// A message of a quorum write or read. An answer repeats the `id` of its request.
  sealed interface Quorum extends Message {
    /// Returns the counter entries that the receiver merges before it does anything else.
    PnCounter entries();
  }

  /// A request to store the entries and then reply with a [WriteAck].
  record Write(long id, PnCounter entries) implements Quorum {
    @Override
    public MessageKind kind() {
      return MessageKind.WRITE;
    }
  }

  /// A confirmation that the sender has the entries of a [Write], on disk if it has a log.
  record WriteAck(long id) implements Quorum {
    @Override
    public PnCounter entries() {
      return PnCounter.empty();
    }

    @Override
    public MessageKind kind() {
      return MessageKind.WRITE_ACK;
    }
  }

  /// A request for a [ReadReply]. Only the later rounds of a linearizable read carry entries.
  record Read(long id, PnCounter entries) implements Quorum {
    @Override
    public MessageKind kind() {
      return MessageKind.READ;
    }
  }

  /// The sender's durable state, or one page of it. `hash` is the fingerprint of the whole state.
  record ReadReply(long id, StateHash hash, PnCounter entries) implements Quorum {
    @Override
    public MessageKind kind() {
      return MessageKind.READ_REPLY;
    }
  }

  /// The entries of a read's result that the receiver's [ReadReply] lacked. It has no reply.
  record ReadRepair(PnCounter entries) implements Quorum {
    @Override
    public MessageKind kind() {
      return MessageKind.READ_REPAIR;
    }
  }

  /// A message that carries the sender's whole state, which names its rule.
  sealed interface Whole extends Message {
    WholeState state();

    /// Whether the sender asks for the receiver's state in reply.
    default boolean isPull() {
      return this instanceof CartPull || this instanceof CounterPull;
    }

    static Whole pull(WholeState state) {
      return switch (state) {
        case CartState cart -> new CartPull(cart);
        case CustomCounterState counter -> new CounterPull(counter);
      };
    }

    static Whole push(WholeState state) {
      return switch (state) {
        case CartState cart -> new CartPush(cart);
        case CustomCounterState counter -> new CounterPush(counter);
      };
    }

    @Override
    default boolean isFor(Rule rule) {
      return state().rule().equals(rule);
    }
  }

  /// A message that carries the sender's whole cart and asks for a [CartPush] in reply.
  record CartPull(CartState state) implements Whole {
    @Override
    public MessageKind kind() {
      return MessageKind.CART_PULL;
    }
  }

  /// A message that carries the sender's whole cart.
  record CartPush(CartState state) implements Whole {
    @Override
    public MessageKind kind() {
      return MessageKind.CART_PUSH;
    }
  }

  /// A message that carries the sender's custom counter and asks for a [CounterPush] in reply.
  record CounterPull(CustomCounterState state) implements Whole {
    @Override
    public MessageKind kind() {
      return MessageKind.COUNTER_PULL;
    }
  }

  /// A message that carries the sender's custom counter.
  record CounterPush(CustomCounterState state) implements Whole {
    @Override
    public MessageKind kind() {
      return MessageKind.COUNTER_PUSH;
    }
  }

  /// A message of the operation-based counter.
  sealed interface OfOperations extends Message {
    default List<PnCounter> vectors() {
      return operations().stream().map(StampedOperation::vector).toList();
    }

    @Override
    default boolean isFor(Rule rule) {
      return rule.isOperationBased();
    }
  }

  /// An operation that its author sends to every peer. It is not relayed.
  record Broadcast(StampedOperation operation) implements OfOperations {
    @Override
    public List<StampedOperation> operations() {
      return List.of(operation);
    }

    @Override
    public MessageKind kind() {
      return MessageKind.OPERATION;
    }
  }

  /// The start of an anti-entropy exchange: how many operations of each replica the sender has
  /// delivered. The reply is a [Resend].
  record VectorDigest(PnCounter vector) implements OfOperations {
    @Override
    public List<PnCounter> vectors() {
      return List.of(vector);
    }

    @Override
    public MessageKind kind() {
      return MessageKind.VECTOR;
    }
  }

  /// The operations that a [VectorDigest] lacked, which may be none, in their sender's order.
  record Resend(List<StampedOperation> operations) implements OfOperations {
    public Resend {
      operations = List.copyOf(operations);
    }

    @Override
    public MessageKind kind() {
      return MessageKind.RESEND;
    }
  }

  private static List<ActorId> inOrder(List<ActorId> actors) {
    var copy = List.copyOf(actors);
    for (int i = 1; i < copy.size(); i++) {
      if (copy.get(i - 1).compareTo(copy.get(i)) >= 0) {
        return copy.stream().sorted().distinct().toList();
      }
    }
    return copy;
  }
}
