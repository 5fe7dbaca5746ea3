package hearsay.node;

import hearsay.crdt.ActorId;
import hearsay.crdt.CounterRule;
import hearsay.crdt.PnCounter;
import hearsay.crdt.PnCounterBuilder;
import hearsay.crdt.Tally;
import hearsay.protocol.Message;
import hearsay.protocol.Summary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The PN rule with a [Mistake], apart from the right one so that neither makes the other harder to
/// read. It gossips in the simplest way there is: whole states, pushed on while they are news, and
/// compared in each round. But for [#meet] and [#told] it would be right.
///
/// Its frames are those of the PN rule.
final class MistakenReplication implements Replication {
  /// Who stands for the time at which a state was written: there is no other room for it in a
  /// frame. As many increments as decrements, so that it adds nothing to the value.
  private static final ActorId CLOCK = new ActorId("clock", 0);

  private static final PnCounter ANY_TIME = PnCounter.of(CLOCK, new Tally(Tally.MAX, Tally.MAX));

  private final Mistake mistake;
  private final PeerView view;
  private final GossipRound round;
  private final Outbox outbox;
  private final ActorId actor;
  private PnCounter state;

  /// When the state was written, by the clock of the node that did; only with [Mistake#CLOCK].
  private long writtenNanos;

  MistakenReplication(NodeSettings settings, PeerView view, GossipRound round, Outbox outbox) {
    this.mistake = settings.mistake();
    this.view = view;
    this.round = round;
    this.outbox = outbox;
    this.actor = settings.actor();
    this.state = (PnCounter) settings.recovered().state();
  }

  @Override
  public PnCounter state() {
    return state;
  }

  @Override
  public ActorId actor() {
    return actor;
  }

  @Override
  public PnCounter outcome(Event.Operate operation) {
    return PnCounter.of(actor, after(operation).tally(actor));
  }

  private PnCounter after(Event.Operate operation) {
    return state.plus(actor, operation.increments(), operation.decrements());
  }

  @Override
  public void apply(Event.Operate operation, long nowNanos) {
    var before = state;
    state = after(operation);
    if (!operation.isNothing()) {
      writtenNanos = Math.max(nowNanos, writtenNanos + 1);
      push(null);
      disturbRound(nowNanos);
    }
    outbox.acknowledge();
    outbox.publish(
        new Fact.OperationsApplied(operation.increments(), operation.decrements(), before, state));
  }

  @Override
  public Handling receive(Peer from, Message message, long nowNanos) {
    return switch (message) {
      case Message.Digest(var theirs) -> {
        boolean isEqual = theirs.hash().equals(state.hash());
        outbox.send(
            from.address(),
            isEqual ? new Message.DigestAck(summary()) : new Message.Request(null, null, told()));
        yield isEqual ? Handling.KNEW : differed(nowNanos);
      }
      case Message.DigestAck(var theirs) ->
          theirs.hash().equals(state.hash()) ? Handling.KNEW : differed(nowNanos);
      case Message.Request(_, _, var entries) -> {
        outbox.send(from.address(), new Message.State(told()));
        yield hear(entries, from, nowNanos);
      }
      case Message.Delta(var entries) -> hear(entries, from, nowNanos);
      case Message.State(var entries) -> hear(entries, from, nowNanos);
      case Message.Prune _, Message.Graft _ -> Handling.KNEW;
      case Message.Pull _, Message.Push _ -> Handling.otherRule(message.kind(), CounterRule.PN);
    };
  }

  /// What is pushed on is news to this node, or even a mistake that adds up would not come to rest
  /// before an entry is full.
  private Handling hear(PnCounter sent, Peer from, long nowNanos) {
    var theirs = ActorLimit.admitted(state, sent.deltaSince(ANY_TIME));
    boolean isNews = !state.covers(theirs);
    var met = meet(theirs, sent.tally(CLOCK).increments());
    if (met.equals(state)) {
      return Handling.KNEW;
    }
    state = met;
    if (isNews && mistake != Mistake.SILENCE) {
      push(from);
    }
    disturbRound(nowNanos);
    return Handling.TAUGHT;
  }

  /// Right is `state.merge(theirs)`: of each actor the higher totals.
  private PnCounter meet(PnCounter theirs, long theirsWrittenNanos) {
    return switch (mistake) {
      case ADDITION -> sum(state, theirs);
      case SUMS -> later(theirs, theirs.version().compareTo(state.version()));
      case CLOCK -> {
        var kept = later(theirs, Long.compare(theirsWrittenNanos, writtenNanos));
        writtenNanos = Math.max(writtenNanos, theirsWrittenNanos);
        yield kept;
      }
      case SILENCE, NONE, HASTE, AMNESIA -> state.merge(theirs);
    };
  }

  /// One state or the other, and the same one on all nodes.
  private PnCounter later(PnCounter theirs, int order) {
    int tieBreak = theirs.hash().toString().compareTo(state.hash().toString());
    return order > 0 || (order == 0 && tieBreak > 0) ? theirs : state;
  }

  private static PnCounter sum(PnCounter one, PnCounter other) {
    var all = one.merge(other);
    var sum = new PnCounterBuilder(all.size());
    all.forEach(
        (actor, _) -> {
          var left = one.tally(actor);
          var right = other.tally(actor);
          sum.add(
              actor,
              sum(left.increments(), right.increments()),
              sum(left.decrements(), right.decrements()));
        });
    return sum.build();
  }

  /// An entry that is full stays full.
  private static long sum(long left, long right) {
    return left > Tally.MAX - right ? Tally.MAX : left + right;
  }

  /// Right is all of the state.
  private PnCounter told() {
    return switch (mistake) {
      case SILENCE -> state.only(List.of(actor));
      case CLOCK -> writtenNanos > 0 ? state.plus(CLOCK, writtenNanos, writtenNanos) : state;
      case ADDITION, SUMS, NONE, HASTE, AMNESIA -> state;
    };
  }

  private void push(@Nullable Peer source) {
    var news = new Message.Delta(told());
    for (var peer : view.members()) {
      if (peer != source && peer.isReachable) {
        outbox.send(peer.address(), news);
      }
    }
  }

  @Override
  public void greet(Peer peer, long nowNanos) {
    outbox.send(peer.address(), new Message.Digest(summary()));
  }

  private Summary summary() {
    return Summary.of(actor, state);
  }

  private Handling differed(long nowNanos) {
    disturbRound(nowNanos);
    return Handling.DIFFERED;
  }

  private void disturbRound(long nowNanos) {
    if (round.disturb(nowNanos)) {
      outbox.publish(new Fact.RoundRescheduled(round.nextNanos()));
    }
  }
}
