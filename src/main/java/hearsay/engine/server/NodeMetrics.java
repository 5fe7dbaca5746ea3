package hearsay.engine.server;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.net.tls.TlsRejection;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.MalformedFrameException;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeObserver;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Monotonic counters for a node and its transport. Also logs rejected connections. Thread-safe.
public final class NodeMetrics implements NodeObserver, TransportObserver {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);

  final LongAdder increments = new LongAdder();
  final LongAdder decrements = new LongAdder();
  final LongAdder refusals = new LongAdder();
  final LongAdder unknownOutcomes = new LongAdder();
  final LongAdder bytesSent = new LongAdder();
  final LongAdder bytesReceived = new LongAdder();
  final LongAdder rounds = new LongAdder();

  /// The number of anti-entropy messages that delivered missing updates.
  final LongAdder repairs = new LongAdder();

  /// The number of protocol violations for each validation rule.
  final Map<String, LongAdder> rejections = new ConcurrentSkipListMap<>();

  final LongAdder failedDials = new LongAdder();
  final Map<TlsRejection.Reason, LongAdder> refused = counters(TlsRejection.Reason.class);

  /// Whether the node has rejected a counter entry because of the limit on replica IDs.
  volatile boolean isStateFull;

  final Map<MessageKind, LongAdder> sent = counters(MessageKind.class);
  final Map<MessageKind, LongAdder> received = counters(MessageKind.class);
  final Map<Reception, LongAdder> handled = counters(Reception.class);
  final Map<LossReason, LongAdder> lost = counters(LossReason.class);
  final Map<Phase, LongAdder> quorumWrites = quorumOutcomes();
  final Map<Phase, LongAdder> quorumReads = quorumOutcomes();

  /// The discovery status: `ok` while registered, an error message, or null if no server is set.
  volatile @Nullable String discovery;

  /// Initializes every protocol violation counter to 0. Prometheus would miss the first violation
  /// if the counter did not exist beforehand.
  public NodeMetrics() {
    for (var rule : MalformedFrameException.Rule.values()) {
      rejections.put(rule.name(), new LongAdder());
    }
  }

  @Override
  public void stepped(@Nullable FrameId cause, List<NodeObservation> observations, long nowNanos) {
    for (var observation : observations) {
      switch (observation) {
        case NodeObservation.OperationsApplied applied -> {
          increments.add(applied.increments());
          decrements.add(applied.decrements());
        }
        case NodeObservation.OperationsRefused _ -> refusals.increment();
        case NodeObservation.OperationsInDoubt _ -> unknownOutcomes.increment();
        case NodeObservation.FrameHandled frame -> {
          count(handled, frame.reception());
          if (frame.reception() == Reception.CHANGED
              && frame.kind() != MessageKind.DELTA
              && !frame.kind().isQuorum()) {
            repairs.increment();
          }
        }
        case NodeObservation.RoundStarted _ -> rounds.increment();
        case NodeObservation.UselessRounds _ -> {}
        case NodeObservation.StateFilled _ -> isStateFull = true;
        case NodeObservation.QuorumChanged(var status) ->
            count(status.isWrite() ? quorumWrites : quorumReads, status.phase());
        case NodeObservation.PeerChanged _,
            NodeObservation.PeerRemoved _,
            NodeObservation.RoundRescheduled _,
            NodeObservation.TreeChanged _,
            NodeObservation.RuleFailed _,
            NodeObservation.ActorRenewed _ -> {}
      }
    }
  }

  @Override
  public void frameDropped(FrameId id, PeerAddress from, LossReason reason) {
    count(lost, reason);
  }

  @Override
  public void sent(FrameId id, PeerAddress to, Message message, int bytes) {
    count(sent, message.kind());
    bytesSent.add(bytes);
  }

  @Override
  public void unsent(PeerAddress to, Message message, LossReason reason) {
    count(lost, reason);
  }

  @Override
  public void received(FrameId id, Frame frame, int bytes) {
    count(received, frame.message().kind());
    bytesReceived.add(bytes);
  }

  @Override
  public void lost(FrameId id, PeerAddress from, LossReason reason) {
    count(lost, reason);
  }

  @Override
  public void dialFailed(PeerAddress to, String reason) {
    failedDials.increment();
  }

  @Override
  public void outgoingRejected(PeerAddress to, Detail reason) {
    LOG.warn("cannot connect to peer {}: {}", to, Printable.line(reason.toString()));
  }

  @Override
  public void tlsRejected(TlsRejection.Reason reason) {
    count(refused, reason);
  }

  @Override
  public void protocolViolated(String rule) {
    rejections.computeIfAbsent(rule, first -> new LongAdder()).increment();
  }

  @Override
  public void rejected(String remote, String rule, Detail text, long count) {
    LOG.warn(
        "rejected {} for violating protocol rule {}: {} ({} times)",
        remote,
        rule,
        Printable.line(text.toString()),
        count);
  }

  private static <E extends Enum<E>> void count(Map<E, LongAdder> counters, E kind) {
    var counter = counters.get(kind);
    if (counter != null) {
      counter.increment();
    }
  }

  private static Map<Phase, LongAdder> quorumOutcomes() {
    var outcomes = new EnumMap<>(counters(Phase.class));
    outcomes.keySet().retainAll(List.of(Phase.CONFIRMED, Phase.TIMED_OUT, Phase.ABORTED));
    return outcomes;
  }

  /// Creates all counters up front. The map never changes afterwards, so it needs no locking.
  private static <E extends Enum<E>> Map<E, LongAdder> counters(Class<E> kinds) {
    var counters = new EnumMap<E, LongAdder>(kinds);
    for (var kind : kinds.getEnumConstants()) {
      counters.put(kind, new LongAdder());
    }
    return Collections.unmodifiableMap(counters);
  }
}
