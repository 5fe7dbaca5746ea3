package hearsay.verify.simulation;

import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// An operation or fault applied to a simulated cluster. An inapplicable action, such as crashing a
/// stopped node, does nothing. A schedule therefore stays valid when any action is removed.
public sealed interface ScheduledAction {
  default String text() {
    return switch (this) {
      case Operate(var node, long increments, long decrements) ->
          "%s applies +%d −%d".formatted(node, increments, decrements);
      case Write(var node, int amount, var level) ->
          "%s writes %+d with W = %s".formatted(node, amount, level);
      case Read(var node, var level) -> "%s reads with R = %s".formatted(node, level);
      case Sever(var link) -> link + " is cut";
      case Heal(var link) -> link + " is healed";
      case Disturb(var link, var faults) -> "%s: %s".formatted(link, text(faults));
      case DisturbAll(var faults) -> "all links: " + text(faults);
      case Split(var apart) ->
          String.join(", ", NodeNames.sorted(apart)) + " partitioned from the other nodes";
      case HealAll _ -> "all links are healed";
      case Crash(var node) -> node + " crashes";
      case LosePower(var node) -> node + " loses power";
      case Restart(var node) -> node + " restarts";
      case Stall(var node, long nanos) -> "%s stalls for %d ms".formatted(node, nanos / 1_000_000);
      case Join _ -> "a node joins";
      case Leave(var node) -> node + " leaves permanently";
      case InjectDiskFault(var node, var fault) -> "disk of %s: %s".formatted(node, fault.text);
      case Replay(var node, var forgedSender) ->
          "a message is replayed to %s with the forged sender %s".formatted(node, forgedSender);
    };
  }

  default ScheduledAction renamed(UnaryOperator<String> name) {
    UnaryOperator<Link> way = link -> new Link(name.apply(link.from()), name.apply(link.to()));
    return switch (this) {
      case Operate(var node, long increments, long decrements) ->
          new Operate(name.apply(node), increments, decrements);
      case Write(var node, int amount, var level) -> new Write(name.apply(node), amount, level);
      case Read(var node, var level) -> new Read(name.apply(node), level);
      case Sever(var link) -> new Sever(way.apply(link));
      case Heal(var link) -> new Heal(way.apply(link));
      case Disturb(var link, var faults) -> new Disturb(way.apply(link), faults);
      case Split(var apart) -> new Split(apart.stream().map(name).collect(Collectors.toSet()));
      case Crash(var node) -> new Crash(name.apply(node));
      case LosePower(var node) -> new LosePower(name.apply(node));
      case Restart(var node) -> new Restart(name.apply(node));
      case Stall(var node, long nanos) -> new Stall(name.apply(node), nanos);
      case Leave(var node) -> new Leave(name.apply(node));
      case InjectDiskFault(var node, var fault) -> new InjectDiskFault(name.apply(node), fault);
      case Replay(var node, var as) -> new Replay(name.apply(node), name.apply(as));
      case DisturbAll _, HealAll _, Join _ -> this;
    };
  }

  private static String text(LinkFaults faults) {
    return String.format(
        Locale.ROOT,
        "latency %.0f to %.0f ms; %.0f %% lost, %.0f %% duplicated, %.0f %% reordered",
        faults.latencyNanos() / 1e6,
        (faults.latencyNanos() + faults.jitterNanos()) / 1e6,
        100 * faults.loss(),
        100 * faults.duplication(),
        100 * faults.reordering());
  }

  record Operate(String node, long increments, long decrements) implements ScheduledAction {}

  /// Adds a signed power of two, which no other write may use, and waits for a quorum. A schedule
  /// with writes or reads must start at zero and contain no [Operate], [Join] or [Leave].
  record Write(String node, int amount, ConsistencyLevel level) implements ScheduledAction {}

  record Read(String node, ConsistencyLevel level) implements ScheduledAction {}

  record Sever(Link link) implements ScheduledAction {}

  record Heal(Link link) implements ScheduledAction {}

  record Disturb(Link link, LinkFaults faults) implements ScheduledAction {}

  /// Sets the same faults on all links. Cut links stay cut.
  record DisturbAll(LinkFaults faults) implements ScheduledAction {}

  /// Partitions the nodes in `apart` from the other nodes, and heals the cut links within each
  /// side.
  record Split(Set<String> apart) implements ScheduledAction {
    public Split {
      apart = Set.copyOf(apart);
    }
  }

  record HealAll() implements ScheduledAction {}

  /// Kills the node's process, possibly during a write.
  record Crash(String node) implements ScheduledAction {}

  /// Crashes the machine, which may lose writes that were not forced to disk.
  record LosePower(String node) implements ScheduledAction {}

  record Restart(String node) implements ScheduledAction {}

  /// Suspends a node temporarily. Input that arrives in the meantime is queued.
  record Stall(String node, long nanos) implements ScheduledAction {}

  record Join() implements ScheduledAction {}

  /// Removes a node permanently and notifies its peers.
  record Leave(String node) implements ScheduledAction {}

  record InjectDiskFault(String node, DiskFault fault) implements ScheduledAction {}

  /// Sends an earlier message to `node`, pretending that the message comes from `forgedSender`.
  record Replay(String node, String forgedSender) implements ScheduledAction {}

  /// A disk fault. `ROT`, `LOSS` and `RESTORED` apply only while the node is down.
  enum DiskFault {
    FULL("no space is left"),
    FREED("space is freed"),
    FAILURE("the next write is cut short"),
    ROT("a bit flips in the log"),
    LOSS("the log is deleted"),
    BACKUP("the log is backed up"),
    RESTORED("the log is restored from the backup");

    private final String text;

    DiskFault(String text) {
      this.text = text;
    }
  }
}
