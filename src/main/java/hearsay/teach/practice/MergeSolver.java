package hearsay.teach.practice;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.causality.Timestamp;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The values of a PN-counter.
record MergeSolver(Vectors nodes) implements TopicSolver<MergeSolver.State> {
  private static final List<Operation> UPDATES =
      IntStream.rangeClosed(1, 9).<Operation>mapToObj(Operation::of).toList();

  /// A problem may have one message that changes nothing for this many events.
  private static final int EVENTS_PER_REDUNDANT = 5;

  /// A node's entries, and those that a message from this event carries.
  record State(PnCounter entries, PnCounter sent) {}

  @Override
  public State start() {
    return new State(PnCounter.empty(), PnCounter.empty());
  }

  @Override
  public State next(Event event, State own, @Nullable State message) {
    return next(event, own, message, Operation::tally);
  }

  /// @param weight what an update adds to its node's entry
  State next(Event event, State own, @Nullable State message, Function<Operation, Tally> weight) {
    var update = event.update();
    if (message != null) {
      return holding(own.entries.merge(carried(event, message)));
    } else if (update == null) {
      return holding(own.entries);
    }
    var replica = nodes.replica(event);
    var tally = weight.apply(update);
    var entries = own.entries.plus(replica, tally.increments(), tally.decrements());
    return new State(entries, PnCounter.of(replica, entries.tally(replica)));
  }

  private static PnCounter carried(Event receive, State sender) {
    var kind = receive.message().quorumKind();
    if (kind == MessageKind.READ || kind == MessageKind.WRITE_ACK) {
      return PnCounter.empty();
    }
    return sender.sent;
  }

  @Override
  public Value answer(State state) {
    return new Value.Count(state.entries.value());
  }

  @Override
  public void rules(List<Event> events, Consumer<String> keys) {
    boolean hasDecrement =
        events.stream().anyMatch(it -> it.update() instanceof Operation.Decrement);
    keys.accept(hasDecrement ? "merge_pn" : "merge");
    messageRules(events, keys);
  }

  /// States what the messages carry.
  static void messageRules(List<Event> events, Consumer<String> keys) {
    var plain = events.stream().filter(it -> it.message().quorumKind() == null).toList();
    var exceptions = new ArrayList<String>();
    if (plain.size() < events.size()) {
      exceptions.add("merge_quorum");
    }
    if (plain.stream().anyMatch(Event::sendsUpdate)) {
      exceptions.add("merge_own");
    }
    exceptions.forEach(keys);
    keys.accept(exceptions.isEmpty() ? "merge_all" : "merge_other");
  }

  @Override
  public List<WrongRule<State>> wrongRules() {
    var adding = merging(Slip.ADDED, Vectors::sum);
    return List.of(
        adding.where(it -> it.firstArrival().isEmpty()),
        adding.variant(),
        // To add a message that has arrived before is to count it twice.
        merging(Slip.DUPLICATE_COUNTED, Vectors::sum).where(it -> it.firstArrival().isPresent()),
        WrongRule.atReceive(Slip.DUPLICATE_COUNTED, this::repeatedChange).variant(),
        merging(
            Slip.OUTDATED_BELIEVED,
            (own, message) ->
                message.merge(
                    own.only(own.actorsWhere(message, (_, theirs) -> theirs.equals(Tally.ZERO))))),
        merging(Slip.OUTDATED_BELIEVED, (_, message) -> message),
        merging(
            Slip.LARGER_TOTAL,
            (own, message) -> message.value().compareTo(own.value()) > 0 ? message : own),
        WrongRule.atReceive(
            Slip.SENDER_ONLY,
            (move, send) ->
                holding(
                    move.before()
                        .entries
                        .merge(move.after().entries.only(List.of(nodes.replica(send.event())))))));
  }

  private static WrongRule<State> merging(Slip slip, BinaryOperator<PnCounter> merge) {
    return WrongRule.atReceive(
        slip,
        (move, send) ->
            holding(merge.apply(move.before().entries, carried(move.event(), send.after()))));
  }

  /// Lets a duplicate change the value as much as the message did the first time.
  private State repeatedChange(Move<State> move, Move<State> send) {
    long change = move.firstArrival().map(it -> change(it).longValue()).orElse(0L);
    return change == 0
        ? move.after()
        : holding(
            move.after()
                .entries
                .plus(nodes.replica(send.event()), Math.max(0, change), Math.max(0, -change)));
  }

  private static State holding(PnCounter entries) {
    return new State(entries, entries);
  }

  private static BigInteger change(Move<State> move) {
    return move.after().entries.value().subtract(move.before().entries.value());
  }

  @Override
  public String working(Move<State> move, Value typed) {
    var source = move.source();
    var kind = source != null ? "receive" : move.event().update() != null ? "update" : "send";
    return TEXTS.get(
        "working.merge." + kind,
        nodes.title(move.node()),
        text(move.before().entries),
        text(move.after().entries),
        source == null ? "" : text(carried(move.event(), source.after())),
        answer(move.after()).text());
  }

  private String text(PnCounter entries) {
    return Timestamp.text(
        IntStream.range(0, nodes.size())
            .mapToObj(node -> entries.tally(nodes.replica(node)))
            .map(it -> it.increments() + (it.decrements() == 0 ? "" : "−" + it.decrements()))
            .toList());
  }

  /// A value does not tell which entry is wrong, so a receive may keep either error or both.
  @Override
  public boolean follows(Move<State> move, Boxes typed) {
    var own = error(move.previous(), typed);
    var message = error(move.source(), typed);
    return List.of(own, message, own.add(message)).contains(error(move, typed));
  }

  private static BigInteger error(@Nullable Move<State> move, Boxes typed) {
    return move == null
        ? BigInteger.ZERO
        : ((Value.Count) typed.at(move)).number().subtract(move.after().entries.value());
  }

  /// No update is sent, so that every message carries all entries.
  @Override
  public List<Kind> kinds() {
    return List.of(Kind.UPDATE, Kind.SEND, Kind.SEND);
  }

  @Override
  public List<Operation> updates(State state) {
    return UPDATES;
  }

  @Override
  public boolean isIdle(Move<State> move, List<Move<State>> earlier) {
    var entries = move.after().entries;
    if (move.source() == null) {
      return move.event().sends()
          && (entries.isEmpty()
              || move.earlier()
                  .anyMatch(it -> it.event().sends() && it.after().entries.equals(entries)));
    }
    boolean isDuplicate = move.firstArrival().isPresent();
    boolean isOutdated = !move.source().after().sent.equals(entries);
    long redundant = earlier.stream().filter(MergeSolver::isRedundant).count();
    return isRedundant(move)
        && (!(isDuplicate || isOutdated)
            || (redundant + 1) * EVENTS_PER_REDUNDANT > move.index() + 1);
  }

  private static boolean isRedundant(Move<State> move) {
    return move.event().receives() && change(move).signum() == 0;
  }

  /// Apart from a message that changes nothing, two nodes must count, or no maximum is needed.
  @Override
  public boolean isProblem(List<Move<State>> moves) {
    return moves.stream().anyMatch(MergeSolver::isRedundant)
        && moves.stream().anyMatch(it -> it.after().entries.size() > 1);
  }
}
