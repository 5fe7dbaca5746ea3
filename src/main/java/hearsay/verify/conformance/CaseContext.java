package hearsay.verify.conformance;

import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.protocol.PeerAddress;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Fixture for one conformance case. The fixture owns and closes its fake peers and connections.
final class CaseContext implements Closeable {
  /// A repair or a burst is much more work than a reply, and may take this many timeouts.
  static final int LONG_TASK_TIMEOUTS = 4;

  private final NodeUnderTest target;
  private final InetAddress own;
  private final String prefix;
  private final long incarnation;
  private final Transcript transcript;
  private final HttpCaller caller;
  private final List<Closeable> open = new ArrayList<>();
  private @Nullable FakePeer peer;
  private @Nullable TestConnection connection;
  private @Nullable Oracle oracle;

  /// Creates a fixture whose replica IDs start with `prefix`. Each case must use a different
  /// prefix.
  CaseContext(
      NodeUnderTest target,
      InetAddress own,
      String prefix,
      long incarnation,
      Transcript transcript,
      HttpCaller caller) {
    this.caller = caller;
    this.target = target;
    this.own = own;
    this.prefix = prefix;
    this.incarnation = incarnation;
    this.transcript = transcript;
  }

  NodeUnderTest target() {
    return target;
  }

  HttpCaller caller() {
    return caller;
  }

  FakePeer peer() throws IOException {
    if (peer == null) {
      peer = newPeer();
    }
    return peer;
  }

  FakePeer newPeer() throws IOException {
    var newPeer = new FakePeer(own, target.identity(), transcript);
    open.add(newPeer);
    return newPeer;
  }

  /// Returns the connection used to query the node. Callers must send only valid frames on it.
  TestConnection connection() throws IOException {
    if (connection == null) {
      connection = dial();
    }
    return connection;
  }

  TestConnection dial() throws IOException {
    var dialled = new TestConnection(target.address(), target, transcript);
    open.add(dialled);
    return dialled;
  }

  Oracle oracle() throws IOException, InterruptedException {
    if (oracle == null) {
      oracle = oracle(peer(), connection());
    }
    return oracle;
  }

  Oracle oracle(FakePeer listener, TestConnection dialled)
      throws IOException, InterruptedException {
    return oracle(listener, dialled, target.timeout().toNanos());
  }

  /// Creates an oracle that waits for [#LONG_TASK_TIMEOUTS] timeouts.
  Oracle patientOracle() throws IOException, InterruptedException {
    return oracle(peer(), connection(), LONG_TASK_TIMEOUTS * target.timeout().toNanos());
  }

  private Oracle oracle(FakePeer listener, TestConnection dialled, long timeoutNanos)
      throws IOException, InterruptedException {
    return target.isPn()
        ? new PnOracle(prefix, incarnation, listener, dialled, timeoutNanos)
        : new VersionedOracle(listener, dialled, timeoutNanos);
  }

  PnOracle pn(FakePeer listener, TestConnection dialled) {
    return new PnOracle(prefix, incarnation, listener, dialled, target.timeout().toNanos());
  }

  PnOracle pn() throws IOException, InterruptedException {
    return (PnOracle) oracle();
  }

  VersionedOracle versioned() throws IOException, InterruptedException {
    return (VersionedOracle) oracle();
  }

  TestUpdate nextUpdate() throws IOException, InterruptedException {
    return nextUpdate(peer().address());
  }

  TestUpdate nextUpdate(PeerAddress sender) throws IOException, InterruptedException {
    return oracle().nextUpdate(sender);
  }

  void expectNewUpdateApplied() throws IOException, InterruptedException {
    sendAndExpectApplied(nextUpdate());
  }

  void sendAndExpectApplied(TestUpdate update) throws IOException, InterruptedException {
    connection().send(update.frame());
    oracle().expectApplied(update);
  }

  @Override
  public void close() throws IOException {
    for (var each : open) {
      each.close();
    }
  }
}
