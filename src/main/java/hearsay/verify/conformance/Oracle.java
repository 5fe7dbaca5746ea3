package hearsay.verify.conformance;

import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;

/// A test oracle that creates updates and checks whether the node has applied them. There is one
/// implementation per counter type, which lets the same framing cases test either type.
interface Oracle {
  /// Creates an update that is unique to this test case and newer than the previous update.
  TestUpdate nextUpdate(PeerAddress sender);

  /// Waits until the node reports the updates, or throws [CaseFailedException] on timeout.
  void expectApplied(TestUpdate... updates) throws IOException, InterruptedException;

  /// Checks that the node ignored `updates` but still applies a new update. Call this method only
  /// after the node has had time to read `updates`.
  void expectIgnored(TestUpdate... updates) throws IOException, InterruptedException;
}
