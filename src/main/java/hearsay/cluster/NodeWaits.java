package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.engine.crdt.Rule;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The waits of commands for a cluster's nodes, and their limits. A wait ends as soon as the nodes
/// are done, which normally takes microseconds. Thread-safe.
record NodeWaits(Rule rule, ClusterClock clock, Members members) {
  /// The longest wait for nodes and sockets. It exceeds the time limit of a custom rule.
  static final Duration LIMIT = Duration.ofSeconds(60);

  /// The longest time for which a custom rule may hold up the whole cluster. The rule may be in an
  /// endless loop, and the user must then be able to crash its node or open another rule.
  static final Duration CUSTOM_RULE_LIMIT = Duration.ofSeconds(5);

  /// Starts a wait for one node's answer to a move.
  Deadline forMove() {
    return new Deadline(LIMIT, clock.scheduler());
  }

  /// Starts a wait during which the clock is stopped or the `CommandLock` is held.
  Deadline forCluster() {
    return new Deadline(rule.isCustom() ? CUSTOM_RULE_LIMIT : LIMIT, clock.scheduler());
  }

  /// Waits until the nodes have handled all messages that arrived before the clock stopped. Returns
  /// the nodes that are still busy at the deadline.
  List<String> drain(Deadline deadline) {
    boolean isClockQuiet = clock.awaitTask(deadline.remainingNanos());
    var receiving =
        members.all().stream()
            .filter(member -> !member.transport().awaitDeliveries(deadline.remainingNanos()))
            .map(Member::name)
            .toList();
    var busy =
        Stream.concat(receiving.stream(), awaitHandled(deadline).stream()).distinct().toList();
    return isClockQuiet || !busy.isEmpty() ? busy : members.names();
  }

  /// Waits until the nodes have handled the events in their mailboxes, but not for their disks.
  /// Returns the nodes that are still busy at the deadline.
  List<String> awaitHandled(Deadline deadline) {
    return members.all().stream()
        .filter(member -> !member.runner().awaitHandled(deadline.remainingNanos()))
        .map(Member::name)
        .toList();
  }
}
