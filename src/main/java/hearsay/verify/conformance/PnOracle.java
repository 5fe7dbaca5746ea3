package hearsay.verify.conformance;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageSplitter;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import java.io.IOException;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Test oracle for the PN-counter. Each test case uses its own range of replica IDs, so cases can
/// run in parallel. The oracle reads a case's entries from the node with a REQUEST message.
final class PnOracle implements Oracle {
  private static final int EXCHANGE_TIMEOUT_FACTOR = 4;

  private final String prefix;
  private final long incarnation;
  private final FakePeer peer;
  private final TestConnection connection;
  private final long timeoutNanos;
  private final ActorId first;
  private final ActorId last;
  private int actors;

  /// The fake peer's counter state, which includes every entry received from the node.
  private PnCounter replica = PnCounter.empty();

  private @Nullable StateDigest digest;

  PnOracle(
      String prefix,
      long incarnation,
      FakePeer peer,
      TestConnection connection,
      long timeoutNanos) {
    this.prefix = prefix;
    this.incarnation = incarnation;
    this.peer = peer;
    this.connection = connection;
    this.timeoutNanos = timeoutNanos;
    this.first = new ActorId(prefix, 0);
    this.last = new ActorId(prefix + "~", 0);
  }

  ActorId actor() {
    return actor("/%03d".formatted(++actors));
  }

  /// Creates a replica ID ending in `rest`. The oracle queries IDs whose `rest` starts with "/".
  ActorId actor(String rest) {
    return new ActorId(prefix + rest, incarnation);
  }

  @Override
  public TestUpdate nextUpdate(PeerAddress sender) {
    return delta(sender, PnCounter.of(actor(), new Tally(1, 0)));
  }

  static TestUpdate delta(PeerAddress sender, PnCounter entries) {
    return new TestUpdate(sender, new Message.Delta(entries));
  }

  void sendDelta(PnCounter entries) throws IOException {
    connection.send(delta(peer.address(), entries).frame());
  }

  void sendDelta(ActorId actor, long increments, long decrements) throws IOException {
    sendDelta(PnCounter.of(actor, new Tally(increments, decrements)));
  }

  @Override
  public void expectApplied(TestUpdate... updates) throws IOException, InterruptedException {
    var expected = PnCounter.empty();
    for (var update : updates) {
      expected = expected.merge(((Message.Delta) update.message()).entries());
    }
    expectKnown(expected);
  }

  void expectKnown(PnCounter expected) throws IOException, InterruptedException {
    if (!requestUntil(() -> replica.covers(expected))) {
      throw CaseFailedException.timeout(
          "The node was sent %s but never reported it. It reported %s."
              .formatted(text(expected.deltaSince(replica)), text(known())));
    }
  }

  @Override
  public void expectIgnored(TestUpdate... updates) throws IOException, InterruptedException {
    expectOnly(PnCounter.empty());
  }

  /// Checks that the node's entries for this test case equal `expected`. An extra update, called a
  /// marker, is sent first. Once the node reports the marker, it has processed all earlier updates.
  void expectOnly(PnCounter expected) throws IOException, InterruptedException {
    var witness = new ActorId(prefix + "/~%03d".formatted(++actors), incarnation);
    var proof = PnCounter.of(witness, new Tally(1, 0));
    sendDelta(proof);
    if (!requestUntil(() -> replica.covers(proof))) {
      throw CaseFailedException.timeout(
          "The node stopped applying updates: a later update never appeared in its state.");
    }
    if (!known().equals(expected)) {
      throw new CaseFailedException(
          "Expected %s, but the node's state contains %s."
              .formatted(text(expected), text(known())));
    }
  }

  /// Returns the entries that the node has reported for this test case. The marker updates that
  /// `expectOnly` sends are left out.
  PnCounter known() {
    return replica.between(first, new ActorId(prefix + "/~", 0));
  }

  PnCounter replica() {
    return replica;
  }

  /// Returns the node's last digest, or throws [CaseFailedException] if it never sent one.
  StateDigest digest() {
    if (digest == null) {
      throw new CaseFailedException("The node never sent a DIGEST or DIGEST_ACK.");
    }
    return digest;
  }

  /// Polls the node for this test case's entries until `isDone` holds. Returns false on timeout.
  private boolean requestUntil(BooleanSupplier isDone) throws IOException, InterruptedException {
    long end = System.nanoTime() + timeoutNanos;
    boolean hasShown = false;
    for (int i = 0; !hasShown && System.nanoTime() < end; i++) {
      hasShown = requestOnce(isDone, CaseContext.backoffNanos(i));
    }
    return hasShown;
  }

  private boolean requestOnce(BooleanSupplier isDone, long silenceNanos)
      throws IOException, InterruptedException {
    send(new Message.Request(first, last, replica.between(first, last)));
    return receiveUntil(isDone, silenceNanos);
  }

  /// Receives messages until `isDone` holds. Returns false if nothing arrives for `silenceNanos`.
  boolean receiveUntil(BooleanSupplier isDone, long silenceNanos) throws InterruptedException {
    for (var frame = peer.next(silenceNanos); frame != null; frame = peer.next(silenceNanos)) {
      take(frame.message());
      if (isDone.getAsBoolean()) {
        return true;
      }
    }
    return false;
  }

  /// Adds the entries in `more` to the fake peer's state, then runs anti-entropy with the node
  /// until their digests match. Returns the converged state.
  PnCounter synchronize(PnCounter more) throws IOException, InterruptedException {
    digest = null;
    replica = replica.merge(more);
    boolean isAgreed =
        exchangeUntil(
            () -> digest != null && digest.hash().equals(replica.hash()),
            () -> send(new Message.Digest(digestOf(replica))));
    if (!isAgreed) {
      throw CaseFailedException.timeout(
          "The node's digest never matched the entries it had sent and received (%d entries, value %s, fingerprint %s)."
                  .formatted(replica.size(), replica.value(), replica.hash())
              + (digest == null
                  ? " It sent no digest."
                  : " It reported value %s, fingerprint %s."
                      .formatted(digest.value(), digest.hash())));
    }
    return replica;
  }

  @FunctionalInterface
  interface Round {
    void begin() throws IOException, InterruptedException;
  }

  /// Checks that the node fetches the entries in `more` from this oracle's fake peer and reports
  /// them to the oracle `other`.
  void expectFetched(PnCounter more, PnOracle other, Round round)
      throws IOException, InterruptedException {
    replica = replica.merge(more);
    boolean isKnown =
        exchangeUntil(
            () -> other.replica.covers(more),
            () -> {
              round.begin();
              other.requestOnce(() -> other.replica.covers(more), CaseContext.RETRY_NANOS);
            });
    if (!isKnown) {
      throw CaseFailedException.timeout(
          "The node never fetched %s from a responsive peer.".formatted(text(more)));
    }
  }

  private boolean exchangeUntil(BooleanSupplier isDone, Round round)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + EXCHANGE_TIMEOUT_FACTOR * timeoutNanos;
    for (int i = 0; System.nanoTime() < end; i++) {
      round.begin();
      boolean hasShown = false;
      for (var frame = peer.next(CaseContext.backoffNanos(i));
          frame != null && !isDone.getAsBoolean();
          frame = peer.next(CaseContext.RETRY_NANOS)) {
        take(frame.message());
        hasShown |= answer(frame.message(), !hasShown);
      }
      if (isDone.getAsBoolean()) {
        return true;
      }
    }
    return false;
  }

  private void take(Message message) {
    switch (message) {
      case Message.Delta(var entries) -> replica = replica.merge(entries);
      case Message.State(var entries) -> replica = replica.merge(entries);
      case Message.Request request -> replica = replica.merge(request.entries());
      case Message.Quorum quorum -> replica = replica.merge(quorum.entries());
      case Message.Digest(var theirs) -> digest = theirs;
      case Message.DigestAck(var theirs) -> digest = theirs;
      case Message.Pull _,
          Message.Push _,
          Message.CartPull _,
          Message.CartPush _,
          Message.CustomCounter _,
          Message.OfOperations _ ->
          throw new CaseFailedException(
              "The node is being checked as a PN-counter, but it sent a " + message.kind() + ".");
      case Message.Prune _, Message.Graft _ -> {
        // Broadcast tree messages do not change the state.
      }
    }
  }

  /// Replies to the node as a correct peer would. Returns whether the reply contained the fake
  /// peer's full state.
  private boolean answer(Message message, boolean maySendState) throws IOException {
    return switch (message) {
      case Message.Request request -> {
        var lacking =
            replica.between(request.after(), request.upTo()).deltaSince(request.entries());
        if (!lacking.isEmpty()) {
          send(new Message.State(lacking));
        }
        yield false;
      }
      case Message.Digest(var theirs) when theirs.hash().equals(replica.hash()) -> {
        send(new Message.DigestAck(digestOf(replica)));
        yield false;
      }
      case Message.Digest _ -> sendFullState(maySendState);
      case Message.DigestAck(var theirs) ->
          !theirs.hash().equals(replica.hash()) && sendFullState(maySendState);
      default -> false;
    };
  }

  private boolean sendFullState(boolean maySendState) throws IOException {
    if (maySendState) {
      send(new Message.Request(null, null, replica));
    }
    return maySendState;
  }

  void send(Message message) throws IOException {
    for (var page : MessageSplitter.of(message)) {
      connection.send(Codec.encode(new Frame(peer.address(), page)));
    }
  }

  StateDigest digestOf(PnCounter state) {
    return StateDigest.of(new ActorId(prefix, incarnation), state);
  }

  static String text(PnCounter entries) {
    if (entries.isEmpty()) {
      return "nothing";
    }
    if (entries.size() > 3) {
      return entries.size() + " entries";
    }
    var text = new StringJoiner(", ");
    entries.forEach(
        (actor, tally) ->
            text.add("%s +%d −%d".formatted(actor, tally.increments(), tally.decrements())));
    return text.toString();
  }
}
