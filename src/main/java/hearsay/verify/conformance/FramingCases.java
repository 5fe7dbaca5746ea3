package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.FRAMING;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Conformance cases for frame boundaries and sender addresses.
final class FramingCases {
  private static final Duration SILENCE = Duration.ofMillis(200);
  private static final int CONNECTIONS = 20;

  private FramingCases() {}

  static List<Case> all() {
    return List.of(
        new Case(
            FRAMING, "applies-update", Requirement.STREAM, CaseContext::expectNewUpdateApplied),
        new Case(
            FRAMING, "replies-to-sender", Requirement.SENDER, FramingCases::answersToTheAddress),
        new Case(FRAMING, "two-senders", Requirement.SENDER, FramingCases::tellsSendersApart),
        new Case(
            FRAMING,
            "hostname-sender",
            Requirement.HOSTS,
            context ->
                acceptsSender(
                    context, new PeerAddress("localhost", context.newPeer().address().port()))),
        new Case(
            FRAMING,
            "ipv6-sender",
            Requirement.HOSTS,
            context ->
                acceptsSender(context, new PeerAddress("::1", context.peer().address().port()))),
        new Case(
            FRAMING,
            "advertised-address",
            Requirement.SENDER,
            FramingCases::listensOnSenderAddress),
        new Case(
            FRAMING,
            "skips-other-counter",
            Requirement.OTHER_COUNTER,
            FramingCases::skipsOtherCounterType),
        new Case(
            FRAMING,
            "connection-per-frame",
            Requirement.CONNECTIONS,
            FramingCases::takesAConnectionForEachFrame),
        new Case(
            FRAMING,
            "many-connections",
            Requirement.CONNECTIONS,
            FramingCases::readsManyConnections));
  }

  private static void answersToTheAddress(CaseContext context)
      throws IOException, InterruptedException {
    context.expectNewUpdateApplied();
    var reply = context.connection().answerWithin(SILENCE);
    if (reply.length > 1) { // one byte is allowed: the offer to omit sender addresses
      throw new CaseFailedException(
          "The node wrote %d bytes to an incoming connection.".formatted(reply.length));
    }
  }

  private static void tellsSendersApart(CaseContext context)
      throws IOException, InterruptedException {
    var other = context.oracle(context.newPeer(), context.connection());
    var update = context.nextUpdate();
    context.sendAndExpectApplied(update);
    other.expectApplied(update);
  }

  private static void acceptsSender(CaseContext context, PeerAddress sender)
      throws IOException, InterruptedException {
    context.sendAndExpectApplied(context.nextUpdate(sender));
  }

  private static void listensOnSenderAddress(CaseContext context)
      throws IOException, InterruptedException {
    context.expectNewUpdateApplied();
    var sender = context.peer().lastSender();
    try (var connection = new TestConnection(sender, context.target(), new Transcript())) {
      var update = context.nextUpdate();
      connection.send(update.frame());
      context.oracle().expectApplied(update);
    } catch (IOException e) {
      throw new CaseFailedException(
          "Cannot connect to the sender address %s: %s".formatted(sender, e.getMessage()));
    }
  }

  private static void skipsOtherCounterType(CaseContext context)
      throws IOException, InterruptedException {
    var other =
        context.target().isPn()
            ? new Message.Push(new VersionedCounter(7, 7))
            : new Message.Delta(PnCounter.empty());
    var update = context.nextUpdate();
    context
        .connection()
        .send(Codec.encode(new Frame(context.peer().address(), other)), update.frame());
    context.oracle().expectApplied(update);
  }

  private static void takesAConnectionForEachFrame(CaseContext context)
      throws IOException, InterruptedException {
    for (int i = 0; i < 5; i++) {
      var update = context.nextUpdate();
      try (var connection = context.dial()) {
        connection.send(update.frame());
      }
      context.oracle().expectApplied(update);
    }
  }

  private static void readsManyConnections(CaseContext context)
      throws IOException, InterruptedException {
    var connections = new TestConnection[CONNECTIONS];
    for (int i = 0; i < CONNECTIONS; i++) {
      connections[i] = context.dial();
    }
    for (var connection : connections) {
      var update = context.nextUpdate();
      connection.send(update.frame());
      context.oracle().expectApplied(update);
    }
  }
}
