package hearsay.verify.maelstrom;

import hearsay.engine.net.http.Json;
import hearsay.engine.net.transport.Clock;
import hearsay.verify.maelstrom.Operation.Kind;
import hearsay.verify.maelstrom.Operation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/// One test in Maelstrom's manner: clients add and read while a fault comes and goes; then all
/// heals, ten seconds pass, and every node is read once more.
final class Trial {
  /// What Maelstrom grants before the last reads.
  private static final Duration RECOVERY = Duration.ofSeconds(10);

  private static final Duration STRIKE_EVERY = Duration.ofSeconds(10);
  private static final Set<Integer> DEFINITE = Set.of(10, 11, 12, 14);

  /// @param isGrowing whether nothing is taken away
  record Plan(
      int nodes,
      boolean isGrowing,
      Duration latency,
      int perSecond,
      Duration length,
      Fault fault) {}

  enum Fault {
    NONE,
    /// Two halves that can't hear each other.
    PARTITION,
    /// Some links are cut, and the way back may be open.
    ONE_WAY,
    /// Three messages of ten are lost.
    LOSS,
    /// Nodes are killed, and come back.
    KILL
  }

  private record Question(String session, Kind kind, long delta, boolean isFinal) {}

  private final Plan plan;
  private final Clock clock;
  private final Consumer<Duration> pass;
  private final Program.Launcher launcher;
  private final Random random;
  private final Set<String> nodes = new LinkedHashSet<>();
  private final Map<String, Integer> lives = new HashMap<>();
  private final Set<String> down = new LinkedHashSet<>();
  private final Map<Integer, Question> open = new HashMap<>();
  private final List<Operation> history = new ArrayList<>();
  private final Spread spread = new Spread(nodes);
  private final Network network;
  private int asked;

  /// @param pass lets time pass on the clock
  Trial(Plan plan, Clock clock, Consumer<Duration> pass, Program.Launcher launcher, long seed) {
    this.plan = plan;
    this.clock = clock;
    this.pass = pass;
    this.launcher = launcher;
    this.random = new Random(seed);
    this.network =
        new Network(clock, new Random(seed), plan.latency.toNanos(), this::answered, spread);
    IntStream.range(0, plan.nodes).forEach(i -> nodes.add("n" + i));
  }

  /// Plays it.
  ///
  /// @return what the checker found
  List<String> run() {
    nodes.forEach(this::start);
    while (!areAllAnswered()) {
      pass.accept(Duration.ofMillis(100));
    }
    var beginNanos = clock.nowNanos();
    for (long i = 0; i < plan.length.toSeconds() * plan.perSecond; i++) {
      var atNanos = beginNanos + i * Duration.ofSeconds(1).toNanos() / plan.perSecond;
      clock.at(atNanos, this::askSomebody);
    }
    for (var left = plan.length; left.isPositive(); left = left.minus(STRIKE_EVERY)) {
      strike();
      pass.accept(STRIKE_EVERY.dividedBy(2));
      heal();
      pass.accept(STRIKE_EVERY.dividedBy(2));
    }
    strike();
    pass.accept(STRIKE_EVERY);
    heal();
    pass.accept(RECOVERY);
    nodes.forEach(node -> ask(node, Kind.READ, 0, true));
    pass.accept(Duration.ofSeconds(1));
    nodes.forEach(network::leave);
    return CounterChecker.problems(history());
  }

  double messagesPerOperation() {
    return (double) network.messages() / (plan.length.toSeconds() * plan.perSecond);
  }

  Spread spread() {
    return spread;
  }

  /// With what nobody has answered.
  synchronized List<Operation> history() {
    var all = new ArrayList<>(history);
    open.values()
        .forEach(question ->
            all.add(
                new Operation(
                    question.session,
                    question.kind,
                    question.delta,
                    Outcome.UNKNOWN,
                    question.isFinal)));
    return all;
  }

  private void start(String node) {
    lives.merge(node, 1, Integer::sum);
    network.join(node, launcher.start(node, network::carry));
    var init = Json.object().put("type", "init").put("node_id", node);
    nodes.forEach(init.putArray("node_ids")::add);
    ask(node, init, new Question(node, Kind.READ, 0, false));
  }

  private void strike() {
    var shuffled = new ArrayList<>(nodes);
    Collections.shuffle(shuffled, random);
    var some = shuffled.subList(0, 1 + random.nextInt(nodes.size() - 1));
    switch (plan.fault) {
      case NONE -> {}
      case LOSS -> network.lose(0.3);
      case KILL ->
          some.forEach(node -> {
            network.leave(node);
            down.add(node);
          });
      case PARTITION, ONE_WAY -> {
        for (var from : nodes) {
          for (var to : nodes) {
            if (plan.fault == Fault.ONE_WAY
                ? random.nextBoolean()
                : some.contains(from) != some.contains(to)) {
              network.cut(new Network.Cut(from, to));
            }
          }
        }
      }
    }
  }

  private void heal() {
    network.heal();
    down.forEach(this::start);
    down.clear();
  }

  private void askSomebody() {
    var node = "n" + random.nextInt(nodes.size());
    if (random.nextBoolean()) {
      ask(node, Kind.READ, 0, false);
    } else {
      ask(node, Kind.ADD, plan.isGrowing ? random.nextInt(5) : random.nextInt(10) - 5, false);
    }
  }

  private void ask(String node, Kind kind, long delta, boolean isFinal) {
    var body = Json.object().put("type", kind == Kind.ADD ? "add" : "read");
    if (kind == Kind.ADD) {
      body.put("delta", delta);
    }
    ask(node, body, new Question(node + " #" + lives.get(node), kind, delta, isFinal));
  }

  private void ask(String node, ObjectNode body, Question question) {
    int id;
    synchronized (this) {
      id = ++asked;
      open.put(id, question);
    }
    network.ask(new Envelope("c" + id, node, body.put("msg_id", id)));
  }

  private synchronized boolean areAllAnswered() {
    return open.isEmpty();
  }

  private synchronized void answered(Envelope answer) {
    var body = answer.body();
    var question = open.remove(body.path("in_reply_to").asInt());
    if (question == null) {
      return;
    }
    switch (answer.type()) {
      case "init_ok" -> {}
      case "add_ok" -> {
        spread.added(answer.source(), question.delta, clock.nowNanos());
        note(question, question.delta, Outcome.DONE);
      }
      case "read_ok" -> note(question, body.path("value").asLong(), Outcome.DONE);
      default -> {
        var isDefinite = DEFINITE.contains(body.path("code").asInt());
        note(question, question.delta, isDefinite ? Outcome.NOT_DONE : Outcome.UNKNOWN);
      }
    }
  }

  private void note(Question question, long amount, Outcome outcome) {
    history.add(new Operation(question.session, question.kind, amount, outcome, question.isFinal));
  }
}
