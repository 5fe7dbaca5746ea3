package hearsay.verify.simulation;

import hearsay.verify.simulation.history.Amounts;
import hearsay.verify.simulation.history.Call;
import hearsay.verify.simulation.history.LinearizabilityChecker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the quorum guarantees from the clients' point of view, without inspecting any node. Every
/// replica that loses its state weakens the guarantees by one copy.
final class QuorumChecker {
  /// A write, and the number of replicas that confirmed it: 0 while its outcome is unknown.
  private record Written(Call.Write call, int quorum) {}

  private final int replicas;
  private final InvariantChecker invariants;
  private final Map<Long, Written> writesByAmount = new LinkedHashMap<>();
  private final List<Call> reads = new ArrayList<>();
  private final List<Call> linearizableReads = new ArrayList<>();
  private final Set<String> destroyed = new HashSet<>();
  private long time;

  QuorumChecker(int replicas, InvariantChecker invariants) {
    this.replicas = replicas;
    this.invariants = invariants;
  }

  /// Returns the next logical time. Unlike virtual time, it orders simultaneous events.
  long tick() {
    return ++time;
  }

  void writeStarted(long start, long amount) {
    writesByAmount.put(amount, new Written(new Call.Write(start, Call.NEVER, amount), 0));
  }

  void writeConfirmed(long start, long amount, int quorum) {
    writesByAmount.put(amount, new Written(new Call.Write(start, tick(), amount), quorum));
  }

  void writeRefused(long amount) {
    writesByAmount.remove(amount);
  }

  void stateLost(String node) {
    destroyed.add(node);
  }

  /// Checks a read's value and returns whether it is stale, which a small quorum permits.
  boolean checkRead(long start, long value, int quorum, boolean isLinearizable) {
    var read = new Call.Read(start, tick(), value);
    reads.add(read);
    var missed = missingFrom(value).filter(write -> write.call.end() < start).toList();
    for (var write : missed) {
      invariants.check(
          Invariant.QUORUM_READ,
          quorum + write.quorum <= replicas + destroyed.size(),
          "a read with R = %d returned %d, without the %+d confirmed earlier with W = %d",
          quorum,
          value,
          write.call.amount(),
          write.quorum);
    }
    if (isLinearizable && destroyed.isEmpty()) {
      linearizableReads.add(read);
      var conflict = LinearizabilityChecker.findConflict(withWrites(linearizableReads));
      invariants.check(
          Invariant.LINEARIZABILITY,
          conflict.isEmpty(),
          "each of these calls must precede the next, and the last must precede the first: %s",
          conflict.stream().map(QuorumChecker::text).collect(Collectors.joining(", ")));
    }
    return !missed.isEmpty();
  }

  void checkConverged(long value) {
    if (writesByAmount.isEmpty()) {
      return;
    }
    for (var write : missingFrom(value).toList()) {
      invariants.check(
          Invariant.QUORUM_WRITE,
          write.quorum <= destroyed.size(),
          "the nodes converged on %d, without the %+d confirmed with W = %d",
          value,
          write.call.amount(),
          write.quorum);
    }
  }

  /// Returns all writes and the reads of every consistency level.
  List<Call> history() {
    return withWrites(reads);
  }

  /// Adds the writes to a history. A write that a majority can miss may take effect at any time,
  /// and so may one with W = 1, whose confirmation no hold can delay.
  private List<Call> withWrites(List<Call> chosenReads) {
    var history = new ArrayList<>(chosenReads);
    for (var write : writesByAmount.values()) {
      var call = write.call;
      boolean overlapsMajority =
          write.quorum >= Math.min(2, replicas) && 2 * write.quorum >= replicas;
      history.add(
          overlapsMajority ? call : new Call.Write(call.start(), Call.NEVER, call.amount()));
    }
    return history;
  }

  private Stream<Written> missingFrom(long value) {
    var contained = Amounts.summingTo(value, writesByAmount.keySet());
    invariants.check(
        Invariant.HONESTY, contained.isPresent(), "no set of writes adds up to %d", value);
    return writesByAmount.values().stream()
        .filter(write -> !contained.orElse(Set.of()).contains(write.call.amount()));
  }

  private static String text(Call call) {
    return switch (call) {
      case Call.Write write -> "write %+d".formatted(write.amount());
      case Call.Read read -> "read " + read.value();
    };
  }
}
