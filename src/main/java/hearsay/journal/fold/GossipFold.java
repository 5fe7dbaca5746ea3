package hearsay.journal.fold;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.GossipCall;
import hearsay.journal.snapshot.GossipCall.Progress;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.SpreadCurve;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The part of [ClusterFold] that updates [GossipRounds].
final class GossipFold {
  private static final int MAX_CURVES = 4;

  private GossipMode mode;
  private boolean isManual;
  private long seed;
  private int round;
  private boolean isOpen;
  private int sinceStep;
  private PMap<String, Integer> uselessRounds;
  private PMap<Link, GossipCall> calls;
  private PVector<SpreadCurve> curves;

  GossipFold(GossipRounds start) {
    mode = start.mode();
    isManual = start.isManual();
    seed = start.seed();
    round = start.round();
    isOpen = start.isOpen();
    sinceStep = start.sinceStep();
    uselessRounds = start.uselessRounds();
    calls = start.calls();
    curves = start.curves();
  }

  GossipRounds rounds() {
    return new GossipRounds(
        mode, isManual, seed, round, isOpen, sinceStep, uselessRounds, calls, curves);
  }

  /// Applies an entry that `nodes` has already applied.
  void accept(JournalEntry entry, NodeFold nodes) {
    switch (entry.event()) {
      case JournalEvent.GossipChanged it -> {
        boolean wasTree = !mode.hasRounds();
        mode = it.mode();
        isManual = it.isManual();
        seed = it.seed();
        if (wasTree && nodes.nodes().values().stream().anyMatch(node -> node.state().hasUpdate())) {
          beginCurve(entry, nodes);
        }
      }
      case JournalEvent.GossipRoundBegan it -> {
        round = it.round();
        isOpen = true;
        sinceStep++;
        calls = HashTreePMap.empty();
      }
      case JournalEvent.GossipRoundEnded _ -> {
        isOpen = false;
        extendCurve(entry, nodes);
      }
      case JournalEvent.UselessRounds(var node, int count) ->
          uselessRounds = count == 0 ? uselessRounds.minus(node) : uselessRounds.plus(node, count);
      case JournalEvent.Stepped _ -> {
        sinceStep = 0;
        calls = isOpen ? calls : HashTreePMap.empty();
      }
      case JournalEvent.NodeStarted it -> startAgain(it.node());
      case JournalEvent.OperationsApplied it -> {
        startAgain(it.node());
        beginCurve(entry, nodes);
      }
      case JournalEvent.FrameSent it -> advance(it.link(), it.message().kind(), Progress.MOVING);
      case JournalEvent.FrameUnsent it -> advance(it.link(), it.kind(), Progress.LOST);
      case JournalEvent.FrameDelivered it when it.reception() == Reception.CHANGED -> {
        startAgain(it.link().to());
        advance(it.link(), it.kind(), Progress.USEFUL);
      }
      case JournalEvent.FrameDelivered it -> advance(it.link(), it.kind(), Progress.ARRIVED);
      case JournalEvent _ -> {}
    }
  }

  void lost(InFlightMessage flight) {
    advance(flight.link(), flight.message().kind(), Progress.LOST);
  }

  private void startAgain(String node) {
    uselessRounds = uselessRounds.minus(node);
  }

  private void advance(Link link, MessageKind kind, Progress progress) {
    if (isOpen && !NodeNames.isAddress(link.from())) {
      boolean isReply = mode.isReply(kind);
      var key = isReply ? link.reversed() : link;
      var call = calls.getOrDefault(key, GossipCall.NONE).advanced(isReply, progress);
      calls =
          calls.plus(
              key,
              kind == MessageKind.FEEDBACK
                  ? call.advanced(/* isReply= */ false, Progress.USEFUL)
                  : call);
    }
  }

  /// Updates with no round between them share one curve.
  private void beginCurve(JournalEntry entry, NodeFold nodes) {
    if (!mode.hasRounds()) {
      return;
    }
    if (!curves.isEmpty() && curves.getLast().rounds() == 0) {
      curves = curves.minus(curves.size() - 1);
    } else if (curves.size() >= MAX_CURVES) {
      curves = curves.minus(0);
    }
    curves =
        curves.plus(
            new SpreadCurve(entry.position(), TreePVector.singleton(point(nodes, 0, 0, 0))));
  }

  private void extendCurve(JournalEntry entry, NodeFold nodes) {
    if (curves.isEmpty()) {
      return;
    }
    var curve = curves.getLast();
    var last = curve.last();
    var points =
        curve
            .points()
            .plus(
                point(
                    nodes,
                    last.calls() + calls.size(),
                    last.usefulCalls()
                        + (int) calls.values().stream().filter(GossipCall::isUseful).count(),
                    last.messages()
                        + calls.values().stream().mapToInt(GossipCall::messages).sum()));
    curves = curves.with(curves.size() - 1, new SpreadCurve(curve.position(), points));
    if (points.size() >= SpreadCurve.MAX_POINTS) {
      beginCurve(entry, nodes);
    }
  }

  private SpreadCurve.Point point(NodeFold nodes, int allCalls, int usefulCalls, int messages) {
    var running = nodes.nodes().values().stream().filter(NodeSnapshot::isRunning).toList();
    return new SpreadCurve.Point(
        mode,
        GossipRounds.upToDate(running).size(),
        running.size(),
        allCalls,
        usefulCalls,
        messages);
  }
}
