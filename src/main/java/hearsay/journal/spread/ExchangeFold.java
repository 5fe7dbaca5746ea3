package hearsay.journal.spread;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Exchange.Cause;
import hearsay.journal.spread.Exchange.Leg;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Joins the messages between local counter nodes into [Exchange]s. A message does not say what it
/// answers, but a node answers at once, so the answer is the next fitting message on the way back.
/// Not thread-safe.
public final class ExchangeFold {
  private static final Set<MessageKind> OPENINGS =
      EnumSet.of(
          MessageKind.PULL,
          MessageKind.PUSH,
          MessageKind.DIGEST,
          MessageKind.DELTA,
          MessageKind.STATE);

  private static final Map<MessageKind, Set<MessageKind>> ANSWERS =
      Map.of(
          MessageKind.PULL, Set.of(MessageKind.PUSH),
          MessageKind.DIGEST,
              Set.of(MessageKind.DIGEST_ACK, MessageKind.REQUEST, MessageKind.STATE),
          MessageKind.REQUEST, Set.of(MessageKind.STATE),
          MessageKind.STATE, Set.of(MessageKind.STATE));

  private record Origin(Cause cause, long position) {}

  private final Map<String, ReplicaState> states = new HashMap<>();
  private final Map<String, Origin> changes = new HashMap<>();
  private final Map<Link, Origin> rounds = new HashMap<>();
  private final Map<FrameKey, Exchange> inFlight = new HashMap<>();

  /// By the link on which the answer would travel.
  private final Map<Link, Exchange> unanswered = new HashMap<>();

  public ExchangeFold(ClusterSnapshot start) {
    start.running().forEach(node -> states.put(node.name(), node.state()));
  }

  /// Returns the exchange that the entry begins or continues, or null.
  public @Nullable Exchange accept(JournalEntry entry) {
    var event = entry.event();
    if (event instanceof JournalEvent.FrameSent sent) {
      return sent(sent, entry.position());
    } else if (event instanceof JournalEvent.FrameHeld held) {
      return inFlight.get(held.frame());
    } else if (event instanceof JournalEvent.FrameDelivered delivery) {
      return delivered(delivery, entry.position());
    } else if (event instanceof JournalEvent.FrameLost lost) {
      var exchange = inFlight.remove(lost.frame());
      return exchange == null ? null : exchange.ended(null);
    } else if (event instanceof JournalEvent.FrameUnsent unsent) {
      unanswered.remove(unsent.link());
      rounds.remove(unsent.link());
    } else if (event instanceof JournalEvent.RoundStarted(var node, var targets, _)) {
      var timer = new Origin(Cause.TIMER, entry.position());
      targets.forEach(target -> rounds.put(new Link(node, target), timer));
    } else if (event instanceof JournalEvent.OperationsApplied update) {
      states.replace(update.node(), update.after());
      changes.put(update.node(), new Origin(Cause.UPDATE, entry.position()));
    } else if (event instanceof JournalEvent.NodeStarted start && start.isLocal()) {
      states.put(start.node(), start.state());
      changes.remove(start.node());
    } else if (event instanceof JournalEvent.Moved) {
      changes.clear();
      unanswered.clear();
    }
    return null;
  }

  private @Nullable Exchange sent(JournalEvent.FrameSent sent, long position) {
    var link = sent.link();
    var own = states.get(link.from());
    var theirs = states.get(link.to());
    if (own == null || theirs == null || sent.frame().copy() != 0) {
      return null;
    }
    var kind = sent.message().kind();
    var leg = new Leg(sent.frame(), link, sent.message(), position, null, false);
    var asked = unanswered.get(link);
    Exchange exchange;
    if (asked != null && answersTo(asked).contains(kind)) {
      unanswered.remove(link);
      exchange = asked.answeredBy(leg);
    } else if (OPENINGS.contains(kind)) {
      var known =
          Exchange.isQuestion(kind)
              ? rounds.remove(link)
              : kind == MessageKind.STATE ? null : changes.get(link.from());
      var origin = known == null ? new Origin(Cause.OTHER, position) : known;
      exchange = new Exchange(origin.cause(), origin.position(), !own.equals(theirs), List.of(leg));
    } else {
      return null;
    }
    inFlight.put(sent.frame(), exchange);
    return exchange;
  }

  private @Nullable Exchange delivered(JournalEvent.FrameDelivered delivery, long position) {
    var receiver = delivery.link().to();
    states.replace(receiver, delivery.after());
    if (delivery.reception() == Reception.CHANGED) {
      changes.put(receiver, new Origin(Cause.FORWARD, position));
    }
    var sent = inFlight.remove(delivery.frame());
    if (sent == null) {
      return null;
    }
    var exchange = sent.ended(delivery);
    if (!answersTo(exchange).isEmpty()) {
      unanswered.put(delivery.link().reversed(), exchange);
    }
    return exchange;
  }

  /// Each node sends its entries once, so an exchange has at most three messages.
  private static Set<MessageKind> answersTo(Exchange exchange) {
    return exchange.isPull() && exchange.legs().size() < 3
        ? ANSWERS.getOrDefault(exchange.last().message().kind(), Set.of())
        : Set.of();
  }
}
