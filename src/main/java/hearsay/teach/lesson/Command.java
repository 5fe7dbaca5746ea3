package hearsay.teach.lesson;

import static java.util.stream.Collectors.joining;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.syntax.SyntaxException;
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

  /// An update, such as `add 3 at n1` or `subtract 1 at n2`.
  record Operate(String node, int amount) implements Command {
    @Override
    public String toString() {
      return (amount < 0 ? "subtract " : "add ") + Math.abs(amount) + " at " + node;
    }
  }

  /// Concurrent updates, all applied before any message is delivered: `together n1 +1, n4 -2`.
  record Together(Map<String, Integer> amounts) implements Command {
    public Together {
      amounts = Map.copyOf(amounts);
    }

    @Override
    public String toString() {
      return "together "
          + NodeNames.sorted(amounts.keySet()).stream()
              .map(node -> node + " %+d".formatted(amounts.get(node)))
              .collect(joining(", "));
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
  /// counter type also stays the same.
  record StartOver(@Nullable Rule rule) implements Command {
    /// The rule names that lesson files accept. `part0` is an alias of `versioned`.
    public static final List<String> RULE_NAMES = List.of("pn", "versioned", "part0");

    @Override
    public String toString() {
      return "start over" + (rule == null ? "" : " with " + rule.keyword());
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

  /// Waits until every update has been delivered to all reachable nodes and every request has
  /// ended.
  record Wait() implements Command {
    @Override
    public String toString() {
      return "wait";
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
