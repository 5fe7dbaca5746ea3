package hearsay.teach.practice;

import hearsay.teach.practice.TopicSolver.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Draws stories until one is a good problem.
///
/// A seed must give the same problem in every release. The result depends on every draw here and on
/// the solvers' `kinds`, `updates`, `isIdle` and `isProblem`, so none of them may change. [Random]
/// is used because its algorithm is specified.
final class Generator<S> {
  /// The most messages that are on their way to their first receiver.
  private static final int MAX_IN_FLIGHT = 3;

  /// How many events after its send a message arrives at the latest, so that it is easy to trace.
  private static final int MAX_FLIGHT = 6;

  /// The number of events that are drawn for one step before the story is given up.
  private static final int MAX_DRAWS = 12;

  /// The weight of a receive beside the solver's kinds, each of which has the weight 1.
  private static final int RECEIVE_WEIGHT = 4;

  private final TopicSolver<S> solver;
  private final int nodes;
  private final Random random;

  private Generator(TopicSolver<S> solver, int nodes, long seed) {
    this.solver = solver;
    this.nodes = nodes;
    random = new Random(seed);
  }

  static <S> Moves<S> draw(TopicSolver<S> solver, Difficulty difficulty, long seed) {
    var generator = new Generator<>(solver, difficulty.nodes(), seed);
    int events = difficulty.leastEvents() + generator.random.nextInt(2);
    while (true) {
      var story = generator.story(events);
      if (story.isPresent() && generator.isProblem(story.get().all())) {
        return story.get();
      }
    }
  }

  private Optional<Moves<S>> story(int events) {
    var moves = new Moves<>(solver);
    var inFlight = new ArrayList<Integer>();
    for (int draws = 0; moves.all().size() < events; draws++) {
      if (draws == MAX_DRAWS) {
        return Optional.empty();
      }
      var move =
          event(moves, inFlight, events - moves.all().size())
              .map(moves::next)
              .filter(it -> !isSecondLocalEvent(it) && !solver.isIdle(it, moves.all()))
              .orElse(null);
      if (move != null) {
        moves.add(move);
        inFlight.removeIf(send -> send == move.event().source());
        if (move.event().sends()) {
          inFlight.add(move.index());
        }
        draws = -1;
      }
    }
    return Optional.of(moves);
  }

  /// Draws an event that leaves enough of the remaining ones for every message to arrive.
  private Optional<Event> event(Moves<S> moves, List<Integer> inFlight, int remaining) {
    int index = moves.all().size();
    var name = Character.toString('a' + index);
    int node = random.nextInt(nodes);
    int spare = remaining - inFlight.size();
    int drawn = random.nextInt(solver.kinds().size() + RECEIVE_WEIGHT);
    boolean isOldestDue = inFlight.contains(index - MAX_FLIGHT);
    if (isOldestDue || spare <= 1 || drawn >= solver.kinds().size()) {
      var messages =
          moves.all().stream()
              .skip(Math.max(0, index - MAX_FLIGHT))
              .limit(isOldestDue ? 1 : MAX_FLIGHT)
              .filter(it -> it.event().sends() && it.node() != node)
              .filter(it -> spare > 0 || inFlight.contains(it.index()))
              .toList();
      return pick(messages).map(send -> new Event(name, node, null, false, send.index()));
    }
    var kind = solver.kinds().get(drawn);
    boolean sends = kind == Kind.SEND || kind == Kind.SENT_UPDATE;
    boolean updates = kind == Kind.UPDATE || kind == Kind.SENT_UPDATE;
    var update = updates ? pick(solver.updates(moves.state(node))).orElseThrow() : null;
    return Optional.of(new Event(name, node, update, sends, Event.NONE))
        .filter(_ -> !sends || inFlight.size() < MAX_IN_FLIGHT);
  }

  private <T> Optional<T> pick(List<T> options) {
    return options.isEmpty()
        ? Optional.empty()
        : Optional.of(options.get(random.nextInt(options.size())));
  }

  private static boolean isSecondLocalEvent(Move<?> move) {
    var previous = move.previous();
    return move.event().isLocal() && previous != null && previous.event().isLocal();
  }

  /// Messages must join all nodes, and no line may end with an event that nothing depends on.
  private boolean isProblem(List<Move<S>> moves) {
    var endsLocally = new HashSet<Integer>();
    var groups = IntStream.range(0, nodes).boxed().collect(Collectors.toCollection(ArrayList::new));
    for (var move : moves) {
      if (move.event().isLocal()) {
        endsLocally.add(move.node());
      } else {
        endsLocally.remove(move.node());
      }
      if (move.source() != null) {
        Collections.replaceAll(groups, groups.get(move.source().node()), groups.get(move.node()));
      }
    }
    return endsLocally.isEmpty() && Set.copyOf(groups).size() == 1 && solver.isProblem(moves);
  }
}
