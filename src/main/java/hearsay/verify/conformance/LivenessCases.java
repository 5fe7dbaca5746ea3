package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.LIVENESS;

import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.List;

/// Conformance cases that check that slow, silent or unreachable peers do not block a node.
final class LivenessCases {
  private static final int SILENT = 50;
  private static final int QUERIES = 30;
  private static final int BURST_FRAMES = 2_000;

  static final Case BURST =
      new Case(LIVENESS, "burst", Requirement.BURST, LivenessCases::handlesBurst);

  private LivenessCases() {}

  static List<Case> all() {
    return List.of(
        survives("empty-connection", context -> context.dial().close()),
        survives(
            "idle-connections",
            context -> {
              for (int i = 0; i < SILENT; i++) {
                context.dial();
              }
            }),
        survives(
            "stalled-frame",
            context -> context.dial().send(Arrays.copyOf(context.nextUpdate().frame(), 9))),
        survives(
            "connection-reset",
            context -> {
              var connection = context.dial();
              connection.send(Arrays.copyOf(context.nextUpdate().frame(), 9));
              connection.reset();
            }),
        survives(
            "unreachable-sender",
            context -> {
              var gone = context.newPeer();
              gone.close();
              sendQueries(context, gone.address());
            }),
        survives("peer-does-not-read", LivenessCases::queryWithoutReading),
        survives("own-address", context -> sendQueries(context, context.target().address())),
        BURST);
  }

  private static Case survives(String id, Case.Check trouble) {
    return new Case(
        LIVENESS,
        id,
        Requirement.FAULTY_PEERS,
        context -> {
          trouble.on(context);
          context.expectNewUpdateApplied();
        });
  }

  private static void sendQueries(CaseContext context, PeerAddress sender)
      throws IOException, InterruptedException {
    var query =
        context.target().isPn()
            ? new Message.Digest(context.pn().digestOf(context.pn().replica()))
            : new Message.Pull(VersionedCounter.ZERO);
    var frames = new byte[QUERIES][];
    Arrays.fill(frames, Codec.encode(new Frame(sender, query)));
    context.dial().send(frames); // in one write, because the node may hang up on such a peer
  }

  private static void queryWithoutReading(CaseContext context)
      throws IOException, InterruptedException {
    var own = context.peer().address().host();
    try (var deaf = new ServerSocket(0, 1, InetAddress.getByName(own))) {
      sendQueries(context, new PeerAddress(own, deaf.getLocalPort()));
      context.expectNewUpdateApplied();
    }
  }

  private static void handlesBurst(CaseContext context) throws IOException, InterruptedException {
    var oracle = context.patientOracle();
    var first = oracle.nextUpdate(context.peer().address());
    var frame = first.frame();
    for (int i = 0; i < BURST_FRAMES; i++) {
      context.connection().send(frame);
    }
    var last = oracle.nextUpdate(context.peer().address());
    context.connection().send(last.frame());
    oracle.expectApplied(first, last);
  }
}
