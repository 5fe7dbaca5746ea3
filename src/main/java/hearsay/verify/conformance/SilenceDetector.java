package hearsay.verify.conformance;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Detects a node that never answers, so that the suite need not wait for every case to time out.
///
/// The detector probes the node with every kind of query, because a partly implemented node may
/// support only one kind. A node that answers none counts as silent. A node that has already sent a
/// message is never probed, because an unsupported query might crash the node. Thread-safe.
final class SilenceDetector {
  private final NodeUnderTest target;
  private final InetAddress own;
  private final CountDownLatch answered = new CountDownLatch(1);
  private long startNanos = System.nanoTime();
  private boolean wasAsked;
  private boolean wasProbed;
  private boolean isSilent;

  SilenceDetector(NodeUnderTest target, InetAddress own) {
    this.target = target;
    this.own = own;
  }

  void recordAnswer() {
    answered.countDown();
  }

  /// Returns whether the node under test was probed and did not answer.
  synchronized boolean isSilent() {
    return isSilent;
  }

  /// Returns whether the node is silent. If the node has sent nothing within the timeout and has
  /// not been probed yet, this method probes it first. The timeout starts with the first call,
  /// because the node has had nothing to answer until then.
  synchronized boolean confirmSilence() throws InterruptedException {
    if (!wasAsked) {
      wasAsked = true;
      startNanos = System.nanoTime();
      return false;
    }
    boolean isOverdue = System.nanoTime() - startNanos >= target.timeout().toNanos();
    if (isOverdue && !wasProbed && answered.getCount() > 0) {
      wasProbed = true;
      isSilent = ignoresProbe();
    }
    return isSilent;
  }

  boolean ignoresProbe() throws InterruptedException {
    var transcript = new Transcript(this::recordAnswer);
    try (var peer = new FakePeer(own, target.identity(), transcript)) {
      for (var message : probes()) {
        // One connection each: the node may close it on a kind that it does not know.
        try (var connection = new TestConnection(target.address(), target, transcript)) {
          connection.send(Codec.encode(new Frame(peer.address(), message)));
        } catch (SocketTimeoutException | TestConnection.HandshakeTimeoutException e) {
          break; // it has stopped accepting, so further attempts would time out too
        }
      }
      var deadline = new Deadline(probeNanos());
      while (!answered.await(Deadline.STEP_MILLIS, TimeUnit.MILLISECONDS)) {
        if (deadline.isOver()) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return false; // refused or reset: the cases fail quickly and report that themselves
    }
  }

  /// Returns the probe timeout, which is shorter if the node has been silent for a long time.
  private long probeNanos() {
    long timeout = target.timeout().toNanos();
    return System.nanoTime() - startNanos < 4 * timeout ? timeout : timeout / 4;
  }

  private List<Message> probes() {
    var actor = new ActorId("check-probe", 0);
    var empty = PnCounter.empty();
    return switch (target.rule().type()) {
      case VERSIONED -> List.of(new Message.Pull(VersionedCounter.ZERO));
      case PN ->
          List.of(
              new Message.Delta(PnCounter.of(actor, new Tally(1, 0))),
              new Message.Request(new ActorId("check", 0), new ActorId("check~", 0), empty),
              new Message.Digest(StateDigest.of(actor, empty)));
      case CART, CUSTOM_COUNTER -> throw Feature.EXTERNAL_NODES.refused();
    };
  }
}
