package hearsay.journal.fold;

import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.BroadcastLedger;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import java.util.function.Predicate;

/// The part of [ClusterFold] that updates the [BroadcastLedger].
///
/// It counts the sends that a node still owes after an update. Otherwise, an operation would look
/// lost between its update and its send.
record BroadcastFold(BroadcastLedger ledger, ClusterSnapshot before) {
  BroadcastLedger after(JournalEvent event) {
    return switch (event) {
      case JournalEvent.Moved(Step.Update move) ->
          owing(ledger.withNextName(move.message()), move.node(), move.receivers()::contains);
      case JournalEvent.OperationsApplied applied when applied.broadcast() != null ->
          owing(ledger.made(applied.broadcast()), applied.node(), _ -> !before.isManual());
      case JournalEvent.OperationsRefused refused when before.isManual() ->
          forgetting(link -> link.from().equals(refused.node())).withNextName(null);
      case JournalEvent.FrameSent sent -> sent(sent.link(), sent.message().kind());
      case JournalEvent.FrameUnsent unsent -> sent(unsent.link(), unsent.kind());
      case JournalEvent.FrameHeld held -> named(held);
      case JournalEvent.FrameDelivered delivered -> handled(delivered);
      case JournalEvent.NodeStarted started ->
          forgetting(
              link -> link.from().equals(started.node()) || link.to().equals(started.node()));
      case JournalEvent.LinkFaultsChanged(var link, var faults) when faults.isSevered() ->
          forgetting(link::equals);
      case JournalEvent.DeliveryChanged _,
          JournalEvent.TopologyChanged _,
          JournalEvent.Continued _ ->
          forgetting(_ -> true);
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          ledger;
    };
  }

  private BroadcastLedger owing(BroadcastLedger base, String sender, Predicate<String> isReceiver) {
    var unsent = base.unsent();
    for (var receiver : before.running()) {
      var link = new Link(sender, receiver.name());
      if (isReceiver.test(link.to())
          && before.link(link).filter(LinkSnapshot::isPassable).isPresent()) {
        unsent = unsent.plus(link, unsent.getOrDefault(link, 0) + 1);
      }
    }
    return base.withUnsent(unsent);
  }

  private BroadcastLedger sent(Link link, MessageKind kind) {
    var unsent = ledger.unsent();
    int left = unsent.getOrDefault(link, 0) - 1;
    return kind != MessageKind.OPERATION
        ? ledger
        : ledger.withUnsent(left > 0 ? unsent.plus(link, left) : unsent.minus(link));
  }

  private BroadcastLedger forgetting(Predicate<Link> isEnded) {
    var unsent = ledger.unsent();
    return ledger.withUnsent(unsent.minusAll(unsent.keySet().stream().filter(isEnded).toList()));
  }

  private BroadcastLedger named(JournalEvent.FrameHeld held) {
    var flight = before.flights().get(held.frame());
    return held.name() != null
            && flight != null
            && flight.message() instanceof Message.Broadcast(var operation)
        ? ledger.named(operation, held.name())
        : ledger;
  }

  private BroadcastLedger handled(JournalEvent.FrameDelivered delivered) {
    var receiver = before.nodes().get(delivered.link().to());
    var after = ledger;
    for (var handling : delivered.handlings()) {
      after = receiver == null ? after : after.handled(receiver.actor(), handling);
    }
    return after;
  }
}
