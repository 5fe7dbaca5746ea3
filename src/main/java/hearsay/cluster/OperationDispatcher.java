package hearsay.cluster;

import hearsay.base.text.Detail;
import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Dispatcher that journals each user operation and submits it to its node. Thread-safe.
final class OperationDispatcher {
  private final Rule rule;
  private final Members members;
  private final ClusterClock clock;
  private final NodeWaits waits;
  private final NodeClocks clocks;
  private final Journal journal;
  private final QuorumClient client;
  private final AtomicLong batches = new AtomicLong();

  OperationDispatcher(NodeWaits waits, NodeClocks clocks, Journal journal, QuorumClient client) {
    this.rule = waits.rule();
    this.members = waits.members();
    this.clock = waits.clock();
    this.waits = waits;
    this.clocks = clocks;
    this.journal = journal;
    this.client = client;
  }

  /// Skips the batch numbers of a run that this cluster continues.
  void continueAfter(long lastBatch) {
    batches.set(lastBatch);
  }

  CompletableFuture<Outcome> operate(String node, Operation operation, long timeMillis) {
    var member = target(node, operation);
    return inBatch(timeMillis, batch -> operate(member, operation, batch));
  }

  /// Applies operations while the cluster clock is frozen, so that no message is delivered between
  /// the first operation and the last. The future fails with a [ClusterTimeout] if the clock had to
  /// resume before a node answered.
  ///
  /// @throws ClusterTimeout if a node stays busy with earlier work; no operation is then submitted
  CompletableFuture<Map<String, Outcome>> operateConcurrently(
      Map<String, Operation> operations, long timeMillis) {
    var chosen = new LinkedHashMap<Member, Operation>();
    operations.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(NodeNames.ORDER))
        .forEach(it -> chosen.put(target(it.getKey(), it.getValue()), it.getValue()));
    Map<String, CompletableFuture<Outcome>> outcomes;
    var deadline = waits.forCluster();
    clock.freeze();
    try {
      var busy = waits.drain(deadline);
      if (!busy.isEmpty()) {
        throw deadline.missed("timeout.batch.refused", busy);
      }
      outcomes = inBatch(timeMillis, batch -> operateAll(chosen, batch));
    } catch (RuntimeException e) {
      clock.unfreeze();
      throw e;
    }
    return deadline
        .bound(CompletableFuture.allOf(outcomes.values().toArray(CompletableFuture<?>[]::new)))
        .whenComplete((_, _) -> clock.unfreeze())
        .thenApply(_ -> answers(outcomes, deadline));
  }

  /// Applies an operation with a given timestamp, whatever the node's clock shows.
  CompletableFuture<Outcome> operateAt(String node, Operation operation, long timestampMillis) {
    return operate(node, operation, timestampMillis - clocks.offsetMillis(node));
  }

  /// Journals an operation as requested and refused, without passing it to the node.
  Outcome refuse(String node, Operation operation, Detail reason) {
    var tally = operation.tally();
    journal.append(new JournalEvent.OperationClicked(node, operation, batches.incrementAndGet()));
    journal.append(
        new JournalEvent.OperationsRefused(
            node,
            tally.increments(),
            tally.decrements(),
            reason,
            rule.type().isCounter() ? null : operation));
    return new Outcome.Refused(Outcome.Cause.COUNTER, reason);
  }

  /// Returns the node, after checking that it exists and that the rule allows the operation.
  Member target(String node, Operation operation) {
    ClusterSettings.checkUpdate(rule, operation);
    return members.get(node);
  }

  /// Operations that are made together. `timeMillis` is the correct time, or 0 without timestamps.
  private record Batch(long number, long timeMillis) {}

  private <T> T inBatch(long timeMillis, Function<Batch, T> submit) {
    if (!rule.type().isReplicatedWhole()) {
      return submit.apply(new Batch(batches.incrementAndGet(), 0));
    }
    synchronized (this) { // so that a node gets its updates in the order of their times
      clocks.reach(timeMillis);
      return submit.apply(new Batch(batches.incrementAndGet(), timeMillis));
    }
  }

  private Map<String, CompletableFuture<Outcome>> operateAll(
      Map<Member, Operation> chosen, Batch batch) {
    var outcomes = new LinkedHashMap<String, CompletableFuture<Outcome>>();
    chosen.forEach(
        (member, operation) -> outcomes.put(member.name(), operate(member, operation, batch)));
    return outcomes;
  }

  private CompletableFuture<Outcome> operate(Member member, Operation operation, Batch batch) {
    journal.append(new JournalEvent.OperationClicked(member.name(), operation, batch.number()));
    return switch (operation) {
      case Operation.OnCounter counted when rule.isStateBasedCounter() ->
          client.write(member, counted);
      case Operation.OnCounter _, Operation.OnCart _ ->
          member
              .runner()
              .operate(operation, batch.timeMillis() + clocks.offsetMillis(member.name()));
    };
  }

  private static Map<String, Outcome> answers(
      Map<String, CompletableFuture<Outcome>> outcomes, Deadline deadline) {
    var late =
        outcomes.entrySet().stream()
            .filter(entry -> !entry.getValue().isDone())
            .map(Map.Entry::getKey)
            .toList();
    if (!late.isEmpty()) {
      throw deadline.missed("timeout.batch.late", late);
    }
    return outcomes.entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, entry -> entry.getValue().join()));
  }
}
