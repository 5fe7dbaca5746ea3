package hearsay.teach.lesson;

import static java.util.stream.Collectors.joining;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.syntax.SyntaxException;
import hearsay.verify.rule.Step;
import hearsay.verify.rule.Story;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A scripted action on the cluster, equivalent to a user action in the window. `toString` returns
/// the syntax used in lesson files.
public sealed interface Command {
  /// Parses a command, or throws a [SyntaxException] that explains the error.
  static Command parse(String text) {
    return new CommandParser(text).parse();
  }

  /// Parses a command, or a line of story steps such as `n1+1>m1 m1>n2` with one command each.
  static List<Command> parseLine(String text) {
    return CommandParser.parseLine(text);
  }

  /// Counts the moves that a user needs for this command during manual delivery. Settings are free.
  default int moves() {
    return switch (this) {
      case StoryStep it -> it.story().moves(it.index());
      case Operate _, Together _ -> updates().size();
      case Join(int count) -> count;
      case Drop _, Duplicate _, Read _, Crash _, Restart _, Leave _ -> 1;
      case Cut _, Split _, Isolate _, Heal _ -> 1;
      case Command _ -> 0;
    };
  }

  /// Returns the updates that this command makes.
  default List<Operate> updates() {
    return switch (this) {
      case Operate update -> List.of(update);
      case Together(var operations) ->
          operations.entrySet().stream()
              .map(each -> new Operate(each.getKey(), each.getValue()))
              .toList();
      case StoryStep it when it.step() instanceof Step.Apply update ->
          List.of(new Operate(Step.nodeName(update.node()), update.operation()));
      case Command _ -> List.of();
    };
  }

  /// Turns manual delivery on or off.
  record SetManual(boolean isOn) implements Command {
    @Override
    public String toString() {
      return "manual " + (isOn ? "on" : "off");
    }
  }

  /// The step at `index` of a line of story steps. The rest of the line decides who gets its
  /// message.
  record StoryStep(Story story, int index) implements Command {
    public StoryStep(Step only) {
      this(new Story(List.of(only)), 0);
    }

    public Step step() {
      return story.steps().get(index);
    }

    /// Returns the nodes that the step names.
    public List<String> nodes() {
      return step() instanceof Step.Merge(int from, int node)
          ? List.of(Step.nodeName(from), Step.nodeName(node))
          : List.of(Step.nodeName(step().node()));
    }

    @Override
    public String toString() {
      return step().toString();
    }
  }

  /// Drops a waiting message: `drop m1 to n2`.
  record Drop(String message, String to) implements Command {
    @Override
    public String toString() {
      return "drop " + message + " to " + to;
    }
  }

  /// Duplicates a waiting message: `duplicate m1 to n2`.
  record Duplicate(String message, String to) implements Command {
    @Override
    public String toString() {
      return "duplicate " + message + " to " + to;
    }
  }

  /// An update, such as `add 3 at n1`, `subtract 1 at n2` or `remove milk at n3`.
  record Operate(String node, Operation operation) implements Command {
    /// Creates an increment for a positive amount and a decrement for a negative one.
    public Operate(String node, int amount) {
      this(node, Operation.of(amount));
    }

    @Override
    public String toString() {
      var action =
          switch (operation) {
            case Operation.Increment(long amount) -> "add " + amount;
            case Operation.Decrement(long amount) -> "subtract " + amount;
            case Operation.Add(var item) -> "add " + item.keyword();
            case Operation.Remove(var item) -> "remove " + item.keyword();
          };
      return action + " at " + node;
    }
  }

  /// Concurrent updates, all applied before any message is delivered: `together n1 +1, n4 -2` or
  /// `together n1 +milk, n2 -eggs`.
  record Together(Map<String, Operation> operations) implements Command {
    public Together {
      operations = Map.copyOf(operations);
    }

    @Override
    public String toString() {
      return "together "
          + NodeNames.sorted(operations.keySet()).stream()
              .map(node -> node + " " + operations.get(node))
              .collect(joining(", "));
    }
  }

  /// Sets a node's clock: `clock n1 30 s fast`, `clock n1 5 min slow` or `clock n1 correct`.
  record SetClock(String node, long offsetMillis) implements Command {
    @Override
    public String toString() {
      long millis = Math.abs(offsetMillis);
      var span =
          millis % 60_000 == 0
              ? millis / 60_000 + " min"
              : BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + " s";
      return "clock "
          + node
          + " "
          + (millis == 0 ? "correct" : span + (offsetMillis > 0 ? " fast" : " slow"));
    }
  }

  /// Starts a read at the current consistency level, without waiting for its result.
  record Read(String node) implements Command {
    @Override
    public String toString() {
      return "read at " + node;
    }
  }

  /// Sets the consistency levels of later writes and reads.
  record SetConsistency(Consistency consistency) implements Command {
    @Override
    public String toString() {
      if (consistency.isEventual()) {
        return "consistency eventual";
      }
      return consistency.equals(Consistency.MAJORITY)
          ? "consistency majority"
          : "consistency write " + consistency.write() + " read " + consistency.read();
    }
  }

  /// Cuts links in both directions (`cut n1-n4`) or in one direction (`cut n2->n5`).
  record Cut(Set<Link> links) implements Command {
    public Cut {
      links = Set.copyOf(links);
    }

    @Override
    public String toString() {
      return "cut " + notation(links);
    }
  }

  /// Partitions the network into groups, as in `split n1 n2 | n3 n4 n5`.
  record Split(List<Set<String>> groups) implements Command {
    public Split {
      groups = groups.stream().map(Set::copyOf).toList();
    }

    @Override
    public String toString() {
      return "split "
          + groups.stream()
              .map(group -> String.join(" ", NodeNames.sorted(group)))
              .collect(joining(" | "));
    }
  }

  record Isolate(String node) implements Command {
    @Override
    public String toString() {
      return "isolate " + node;
    }
  }

  /// Clears all faults on the given links, or on every link if `links` is empty.
  record Heal(Set<Link> links) implements Command {
    public Heal {
      links = Set.copyOf(links);
    }

    @Override
    public String toString() {
      return "heal " + (links.isEmpty() ? "everything" : notation(links));
    }
  }

  /// Sets the message loss probability (0 to 1) on `links`, or on all links if `links` is empty.
  record Lose(double loss, Set<Link> links) implements Command {
    public Lose {
      links = Set.copyOf(links);
    }

    @Override
    public String toString() {
      var percent = BigDecimal.valueOf(loss).movePointRight(2).stripTrailingZeros();
      return "lose "
          + percent.toPlainString()
          + " % "
          + (links.isEmpty() ? "everywhere" : "on " + notation(links));
    }
  }

  record Crash(String node) implements Command {
    @Override
    public String toString() {
      return "crash " + node;
    }
  }

  record Restart(String node) implements Command {
    @Override
    public String toString() {
      return "restart " + node;
    }
  }

  /// Adds `count` automatically named nodes to the cluster.
  record Join(int count) implements Command {
    @Override
    public String toString() {
      return count == 1 ? "join" : "join " + count;
    }
  }

  /// Starts an external node that joins a versioned-counter cluster through the discovery server.
  record StartExternalNode() implements Command {
    @Override
    public String toString() {
      return "visit";
    }
  }

  record Leave(String node) implements Command {
    @Override
    public String toString() {
      return "leave " + node;
    }
  }

  /// Sets whether nodes that restart without a log reuse their replica ID.
  record Amnesia(boolean isOn) implements Command {
    @Override
    public String toString() {
      return "amnesia " + (isOn ? "on" : "off");
    }
  }

  record Rewire(Topology topology) implements Command {
    @Override
    public String toString() {
      return "topology " + topology.text();
    }
  }

  /// Starts a fresh cluster with the current cluster's size and topology. If `rule` is null, the
  /// rule also stays the same.
  record StartOver(@Nullable Rule rule) implements Command {
    /// The rule names that lesson files accept. `part0` is an alias of `versioned`.
    public static final List<String> RULE_NAMES =
        List.of("pn", "versioned", "part0", "lww", "siblings", "or-set", "operations");

    @Override
    public String toString() {
      return rule == null
          ? "start over"
          : "start over with "
              + rule.deliveryOrder().map(it -> "operations " + it.keyword()).orElse(rule.keyword());
    }
  }

  record Pause() implements Command {
    @Override
    public String toString() {
      return "pause";
    }
  }

  record Play() implements Command {
    @Override
    public String toString() {
      return "play";
    }
  }

  /// Waits for a condition: `wait until has(n2, milk)`.
  record Wait(Expression condition) implements Command {
    /// Creates a plain `wait`, which lasts until every update has been delivered to all reachable
    /// nodes and every request has ended.
    public Wait() {
      this(Expression.SETTLED);
    }

    @Override
    public String toString() {
      return condition.equals(Expression.SETTLED) ? "wait" : "wait until " + condition.text();
    }
  }

  /// Saves a snapshot under a name. For example, the expression `value(n1) at before` refers to the
  /// snapshot named `before`.
  record Remember(String moment) implements Command {
    @Override
    public String toString() {
      return "remember " + moment;
    }
  }

  private static String notation(Set<Link> links) {
    return links.stream()
        .filter(link -> !links.contains(link.reversed()) || isForward(link))
        .sorted(NodeNames.LINK_ORDER)
        .map(link -> link.from() + (links.contains(link.reversed()) ? "-" : "->") + link.to())
        .collect(joining(", "));
  }

  private static boolean isForward(Link link) {
    return NodeNames.ORDER.compare(link.from(), link.to()) <= 0;
  }
}
