package hearsay.verify.conformance;

import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Test oracle for the versioned counter. The oracle reads the node's state with PULL messages.
/// Cases must run one at a time, because they all change the node's single version number.
final class VersionedOracle implements Oracle {
  private final FakePeer peer;
  private final TestConnection connection;
  private final long timeoutNanos;

  private VersionedCounter lastReported;

  /// The state that the next update must supersede.
  private VersionedCounter last;

  VersionedOracle(FakePeer peer, TestConnection connection, long timeoutNanos)
      throws IOException, InterruptedException {
    this.peer = peer;
    this.connection = connection;
    this.timeoutNanos = timeoutNanos;
    this.lastReported = VersionedCounter.ZERO;
    this.last = state();
  }

  VersionedCounter state() throws IOException, InterruptedException {
    var state = pullUntil(null);
    if (state == null) {
      throw CaseFailedException.timeout(
          "The node never answered a PULL with a PUSH to the sender's address.");
    }
    lastReported = state;
    return state;
  }

  @Override
  public TestUpdate nextUpdate(PeerAddress sender) {
    last = after(last, 1);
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
    var reported = pullUntil(expected);
    if (!expected.equals(reported)) {
      throw CaseFailedException.timeout(
          "Expected %s, but the node reported %s."
              .formatted(expected, reported == null ? "nothing" : reported));
    }
    lastReported = expected;
    last = expected;
  }

  /// Checks that the node ignored `updates`. The check sends a version that the node would reject
  /// as stale if it had applied them.
  @Override
  public void expectIgnored(TestUpdate... updates) throws IOException, InterruptedException {
    var proof = push(peer.address(), after(lastReported, 1));
    connection.send(proof.frame());
    expectApplied(proof);
  }

  private static VersionedCounter stateOf(TestUpdate update) {
    return ((Message.Push) update.message()).state();
  }

  /// Sends PULL messages until the node reports `expected`; a null `expected` matches any state.
  /// Returns the last state reported, or null if the node never replied.
  private @Nullable VersionedCounter pullUntil(@Nullable VersionedCounter expected)
      throws IOException, InterruptedException {
    var pull = Codec.encode(new Frame(peer.address(), new Message.Pull(VersionedCounter.ZERO)));
    long end = System.nanoTime() + timeoutNanos;
    VersionedCounter reported = null;
    for (int i = 0; System.nanoTime() < end; i++) {
      connection.send(pull);
      for (var frame = peer.next(CaseContext.backoffNanos(i));
          frame != null;
          frame = peer.next(CaseContext.RETRY_NANOS)) {
        if (frame.message() instanceof Message.Push(var state)) {
          reported = state;
          if (state.equals(expected)) {
            return state;
          }
        }
      }
      if (expected == null && reported != null) {
        return reported; // only after draining late replies to earlier pulls
      }
    }
    return reported;
  }
}
