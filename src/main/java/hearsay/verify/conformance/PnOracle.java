package hearsay.verify.conformance;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageSplitter;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Test oracle for the PN-counter. Each test case uses its own range of replica IDs, so cases can
/// run in parallel. The oracle reads a case's entries from the node with a REQUEST message.
final class PnOracle implements Oracle {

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
  private @Nullable StateHash acknowledged;
  private final Set<StateHash> fingerprints = new HashSet<>();

  /// Whether this round has sent the full state, which may take a megabyte.
  private boolean hasSentState;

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
  /// It may still report them later, because the parts of a reply can overtake each other.
  void expectOnly(PnCounter expected) throws IOException, InterruptedException {
    var witness = new ActorId(prefix + "/~%03d".formatted(++actors), incarnation);
    var proof = PnCounter.of(witness, new Tally(1, 0));
    sendDelta(proof);
    boolean isDecided =
        requestUntil(
            () -> replica.covers(proof) && (known().equals(expected) || !expected.covers(known())));
    if (!replica.covers(proof)) {
      throw CaseFailedException.timeout(
          "The node stopped applying updates: a later update never appeared in its state.");
    }
    if (!known().equals(expected)) {
      var message =
          "Expected %s, but the node's state contains %s.".formatted(text(expected), text(known()));
      throw isDecided ? new CaseFailedException(message) : CaseFailedException.timeout(message);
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

  /// Whether any summary from the node had this fingerprint.
  boolean hasReported(StateHash fingerprint) {
    return fingerprints.contains(fingerprint);
  }

  /// Polls the node for this test case's entries until the goal is reached. Returns false on
  /// timeout.
  private boolean requestUntil(Polling.Goal goal) throws IOException, InterruptedException {
    return Polling.until(
        goal,
        this::request,
        peer,
        frame -> {
          int before = replica.between(first, last).size();
          take(frame.message());
          return replica.between(first, last).size() > before;
        },
        timeoutNanos);
  }

  private void request() throws IOException {
    send(new Message.Request(first, last, replica.between(first, last)));
  }

  /// Adds the entries in `more` to the fake peer's state, then runs anti-entropy with the node
  /// until their digests match. Returns the converged state.
  PnCounter synchronize(PnCounter more) throws IOException, InterruptedException {
    digest = null;
    replica = replica.merge(more);
    boolean isAgreed =
        exchangeUntil(
            () -> digest != null && digest.hash().equals(replica.hash()),
            this::sendDigest,
            CaseContext.LONG_TASK_TIMEOUTS);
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

  /// Checks that the node acknowledges a digest that matches its state.
  void expectAcknowledged() throws IOException, InterruptedException {
    synchronize(PnCounter.empty());
    acknowledged = null;
    if (!exchangeUntil(() -> replica.hash().equals(acknowledged), this::sendDigest, 1)) {
      throw CaseFailedException.timeout(
          "The node never sent a DIGEST_ACK with the matching fingerprint.");
    }
  }

  private void sendDigest() throws IOException {
    send(new Message.Digest(digestOf(replica)));
  }

  /// Checks that the node fetches the entries in `more` from this oracle's fake peer and reports
  /// them to the oracle `other`.
  void expectFetched(PnCounter more, PnOracle other, Polling.Question round)
      throws IOException, InterruptedException {
    replica = replica.merge(more);
    boolean isKnown =
        exchangeUntil(
            () -> other.hasReceived(more),
            () -> {
              round.ask();
              other.request();
            },
            CaseContext.LONG_TASK_TIMEOUTS);
    if (!isKnown) {
      throw CaseFailedException.timeout(
          "The node never fetched %s from a responsive peer.".formatted(text(more)));
    }
  }

  /// Takes the next waiting frame, if any, and returns whether `entries` have arrived.
  private boolean hasReceived(PnCounter entries) throws InterruptedException {
    var frame = peer.next(0);
    if (frame != null) {
      take(frame.message());
    }
    return replica.covers(entries);
  }

  private boolean exchangeUntil(Polling.Goal goal, Polling.Question round, int timeouts)
      throws IOException, InterruptedException {
    return Polling.until(
        goal,
        () -> {
          hasSentState = false;
          round.ask();
        },
        peer,
        frame -> {
          int before = replica.size();
          take(frame.message());
          answer(frame.message());
          return replica.size() > before;
        },
        timeouts * timeoutNanos);
  }

  private void takeSummary(StateDigest theirs) {
    digest = theirs;
    fingerprints.add(theirs.hash());
  }

  private void take(Message message) {
    switch (message) {
      case Message.Delta(var entries) -> replica = replica.merge(entries);
      case Message.State(var entries) -> replica = replica.merge(entries);
      case Message.Request request -> replica = replica.merge(request.entries());
      case Message.Quorum quorum -> replica = replica.merge(quorum.entries());
      case Message.Digest(var theirs) -> takeSummary(theirs);
      case Message.DigestAck(var theirs) -> {
        takeSummary(theirs);
        acknowledged = theirs.hash();
      }
      case Message.Pull _,
          Message.Push _,
          Message.Whole _,
          Message.OfRounds _,
          Message.OfOperations _ ->
          throw new CaseFailedException(
              "The node is being checked as a PN-counter, but it sent a " + message.kind() + ".");
      case Message.Prune _, Message.Graft _ -> {
        // Broadcast tree messages do not change the state.
      }
    }
  }

  /// Replies to the node as a correct peer would.
  private void answer(Message message) throws IOException {
    switch (message) {
      case Message.Request request -> {
        var lacking =
            replica.between(request.after(), request.upTo()).deltaSince(request.entries());
        if (!lacking.isEmpty()) {
          send(new Message.State(lacking));
        }
      }
      case Message.Digest(var theirs) when theirs.hash().equals(replica.hash()) ->
          send(new Message.DigestAck(digestOf(replica)));
      case Message.Digest _ -> sendFullState();
      case Message.DigestAck(var theirs) when !theirs.hash().equals(replica.hash()) ->
          sendFullState();
      default -> {}
    }
  }

  private void sendFullState() throws IOException {
    if (!hasSentState) {
      hasSentState = true;
      send(new Message.Request(null, null, replica));
    }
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
    entries.forEach((actor, tally) ->
        text.add("%s +%d −%d".formatted(actor, tally.increments(), tally.decrements())));
    return text.toString();
  }
}
