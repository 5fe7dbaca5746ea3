package hearsay.verify.conformance;

import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Test oracle for the versioned counter. The oracle reads the node's state with PULL messages.
/// Cases must run one at a time, because they all change the node's single version number.
final class VersionedOracle implements Oracle {
  /// The versions between two test updates, which leave room for the node's own updates.
  private static final int VERSION_STEP = 10;

  private final FakePeer peer;
  private final TestConnection connection;
  private final long timeoutNanos;

  private VersionedCounter lastReported;

  /// The state that the next update must supersede.
  private VersionedCounter last;

  /// Asks the node for its state. The peer must be new, so that no late reply to an earlier PULL
  /// can be taken for the answer.
  VersionedOracle(FakePeer peer, TestConnection connection, long timeoutNanos)
      throws IOException, InterruptedException {
    this.peer = peer;
    this.connection = connection;
    this.timeoutNanos = timeoutNanos;
    var state = pullUntil(_ -> true);
    if (state == null) {
      throw CaseFailedException.timeout(
          "The node never answered a PULL with a PUSH to the sender's address.");
    }
    lastReported = state;
    last = state;
  }

  /// Returns the node's state at the start, or the last update that it is known to have applied.
  VersionedCounter state() {
    return lastReported;
  }

  @Override
  public TestUpdate nextUpdate(PeerAddress sender) {
    last = after(last, VERSION_STEP);
    return push(sender, last);
  }

  /// Returns a state with a random counter value. Its version is that of `state` plus `versions`.
  static VersionedCounter after(VersionedCounter state, int versions) {
    int version = state.versionBits() + versions;
    return new VersionedCounter(version, ThreadLocalRandom.current().nextInt());
  }

  static TestUpdate push(PeerAddress sender, VersionedCounter state) {
    return new TestUpdate(sender, new Message.Push(state));
  }

  /// Waits until the node reports the last of `updates`, which supersedes the earlier updates.
  @Override
  public void expectApplied(TestUpdate... updates) throws IOException, InterruptedException {
    var expected = stateOf(updates[updates.length - 1]);
    var reported = pullUntil(state -> follows(state, expected));
    if (reported == null || !follows(reported, expected)) {
      throw CaseFailedException.timeout(
          "Expected %s, but the node reported %s."
              .formatted(expected, reported == null ? "nothing" : reported));
    }
    lastReported = reported;
    last = reported;
  }

  /// Checks that the node ignored `updates`. The check sends a version that the node would reject
  /// as stale if it had applied them.
  @Override
  public void expectIgnored(TestUpdate... updates) throws IOException, InterruptedException {
    var proof = push(peer.address(), after(lastReported, VERSION_STEP));
    connection.send(proof.frame());
    expectApplied(proof);
  }

  private static VersionedCounter stateOf(TestUpdate update) {
    return ((Message.Push) update.message()).state();
  }

  /// Whether `state` is `update`, perhaps after a few increments or decrements by the node itself.
  private static boolean follows(VersionedCounter state, VersionedCounter update) {
    long own = state.versionBits() - (long) update.versionBits();
    return own >= 0 && own < VERSION_STEP && Math.abs(state.counter() - update.counter()) == own;
  }

  /// Sends PULL messages until the node reports a wanted state. Returns the last state reported, or
  /// null if the node never replied.
  private @Nullable VersionedCounter pullUntil(Predicate<VersionedCounter> isWanted)
      throws IOException, InterruptedException {
    var pull = Codec.encode(new Frame(peer.address(), new Message.Pull(VersionedCounter.ZERO)));
    var reported = new LinkedHashSet<VersionedCounter>();
    Polling.until(
        () -> !reported.isEmpty() && isWanted.test(reported.getLast()),
        () -> connection.send(pull),
        peer,
        frame -> {
          if (frame.message() instanceof Message.Push(var state)) {
            reported.addLast(state);
          }
          return false;
        },
        timeoutNanos);
    return reported.isEmpty() ? null : reported.getLast();
  }
}
