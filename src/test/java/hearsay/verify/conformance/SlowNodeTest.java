package hearsay.verify.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.Nodes;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.CaseResult.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks Hearsay's own node behind a link that delivers its replies as a busy machine may.
@Tag("long")
class SlowNodeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// The link's clock ticks whenever the node has been idle for this long.
  private static final long TICK_NANOS = 5_000_000;

  /// Enough ticks to outlast the checker's first two attempts.
  private static final int LATE = 40;

  private final Map<PeerAddress, TestConnection> connections = new HashMap<>();
  private Consumer<Message> onReceived = _ -> {};

  private record Delayed(Message message, int ticks) {}

  private record Waiting(PeerAddress to, Message message, long dueTick) {}

  @FunctionalInterface
  private interface Link {
    List<Delayed> carry(Frame received, Message reply);
  }

  @Test
  void gossipDoesNotPostponeTheRequestForTheRest() throws Exception {
    var gossip = new Message.Delta(PnCounter.empty());
    Link link =
        (_, reply) ->
            IntStream.range(0, reply instanceof Message.State ? 3_000 : 1)
                .mapToObj(tick -> new Delayed(tick == 0 ? reply : gossip, tick))
                .toList();

    assertThat(check(Rule.PN, "many-frames", link)).isEqualTo(Outcome.PASSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"larger-total", "varint-lengths", "reads-prune", "both-bounds"})
  void partsOfAReplyMayOvertakeEachOther(String id) throws Exception {
    Link link =
        (_, reply) -> {
          if (reply instanceof Message.State(var entries) && entries.size() > 1) {
            var cut = entries.actorAt(entries.size() - 2);
            return List.of(
                new Delayed(new Message.State(entries.between(null, cut)), LATE),
                new Delayed(new Message.State(entries.between(cut, null)), 0));
          }
          return List.of(new Delayed(reply, 0));
        };

    assertThat(check(Rule.PN, id, link)).isEqualTo(Outcome.PASSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lower-version", "same-version", "unsigned-version"})
  void oldStateMayArriveAfterANewerOne(String id) throws Exception {
    var first = new HashMap<PeerAddress, Message>();
    Link link =
        (received, reply) ->
            reply instanceof Message.Push
                ? List.of(
                    new Delayed(reply, 0),
                    new Delayed(first.computeIfAbsent(received.sender(), _ -> reply), 1))
                : List.of();

    assertThat(check(Rule.VERSIONED, id, link)).isEqualTo(Outcome.PASSED);
  }

  @Test
  void nodeMayCountBeforeItReplies() throws Exception {
    Link link =
        (_, reply) ->
            reply instanceof Message.Push(var state)
                ? List.of(new Delayed(new Message.Push(state.increment()), 0))
                : List.of();

    assertThat(check(Rule.VERSIONED, "applies-update", link)).isEqualTo(Outcome.PASSED);
  }

  @Test
  void lateEchoOfAFingerprintStillFails() throws Exception {
    Link link =
        (received, reply) ->
            List.of(
                new Delayed(
                    received.message() instanceof Message.Digest(var theirs)
                        ? new Message.DigestAck(theirs)
                        : reply,
                    LATE));

    assertThat(check(Rule.PN, "own-fingerprint", link)).isEqualTo(Outcome.FAILED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lower-version", "same-version", "unsigned-version"})
  void slowNodeThatAdoptsEveryPushStillFails(String id) throws Exception {
    var adopted = new AtomicReference<Message>(new Message.Push(VersionedCounter.ZERO));
    onReceived =
        message -> {
          if (message instanceof Message.Push) {
            adopted.set(message);
          }
        };

    assertThat(check(Rule.VERSIONED, id, (_, _) -> List.of(new Delayed(adopted.get(), LATE))))
        .isEqualTo(Outcome.FAILED);
  }

  private Outcome check(Rule rule, String id, Link link) throws Exception {
    try (var listener = new FakePeer(InetAddress.getLoopbackAddress(), null, new Transcript())) {
      var target = new NodeUnderTest(listener.address(), rule, null, null, null, TIMEOUT);
      var report = new FutureTask<>(() -> ConformanceSuite.run(target, id::equals));
      Thread.startVirtualThread(report);
      var core =
          new NodeCore(
              NodeSettings.of(new ActorId("a", 1), listener.address(), rule), new Random(1), 0);
      var waiting = new ArrayList<Waiting>();
      long tick = 0;
      while (!report.isDone()) {
        var frame = listener.next(TICK_NANOS);
        long now = frame == null ? ++tick : tick;
        if (frame != null) {
          onReceived.accept(frame.message());
          var event = new Event.FrameReceived(frame.sender(), frame.message());
          for (var reply : Nodes.sentTo(frame.sender(), core.step(event, now * TICK_NANOS))) {
            link.carry(frame, reply)
                .forEach(
                    it -> waiting.add(new Waiting(frame.sender(), it.message(), now + it.ticks())));
          }
        }
        waiting.stream().filter(it -> it.dueTick() <= now).forEach(it -> send(it, target));
        waiting.removeIf(it -> it.dueTick() <= now);
      }
      return report.get().results().getFirst().outcome();
    } finally {
      for (var connection : connections.values()) {
        connection.close();
      }
    }
  }

  private void send(Waiting reply, NodeUnderTest node) {
    try {
      if (!connections.containsKey(reply.to())) {
        connections.put(reply.to(), new TestConnection(reply.to(), node, new Transcript()));
      }
      connections.get(reply.to()).send(Codec.encode(new Frame(node.address(), reply.message())));
    } catch (IOException e) {
      // The case has ended.
    }
  }
}
