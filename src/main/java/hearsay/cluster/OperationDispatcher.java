package hearsay.cluster;

import hearsay.base.contract.Unfinished;
import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.engine.crdt.Operation;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/// Dispatcher that journals each user operation and submits it to its node. Thread-safe.
final class OperationDispatcher {
  /// Maximum time that a batch of concurrent operations may delay message delivery.
  private static final long BATCH_TIMEOUT_MILLIS = 2_000;

  private final Members members;
  private final ClusterClock clock;
  private final Journal journal;
  private final QuorumClient client;
  private final AtomicLong batches = new AtomicLong();

  OperationDispatcher(Members members, ClusterClock clock, Journal journal, QuorumClient client) {
    this.members = members;
    this.clock = clock;
    this.journal = journal;
    this.client = client;
  }

  CompletableFuture<Outcome> operate(String node, Operation operation) {

    return operate(members.get(node), operation, batches.incrementAndGet());
  }

  /// Applies operations while the cluster clock is frozen, so that no message is delivered between
  /// the first operation and the last.
  CompletableFuture<Map<String, Outcome>> operateConcurrently(Map<String, Operation> operations) {
    var chosen = new LinkedHashMap<Member, Operation>();
    operations.forEach(
        (node, operation) -> {
          chosen.put(members.get(node), operation);
        });
    var batch = batches.incrementAndGet();
    var outcomes = new LinkedHashMap<String, CompletableFuture<Outcome>>();
    clock.freeze();
    try {
      members.awaitFramesHandled(TimeControl.HANDLED_LIMIT_NANOS);
      chosen.forEach(
          (member, operation) -> outcomes.put(member.name(), operate(member, operation, batch)));
    } catch (RuntimeException e) {
      clock.unfreeze();
      throw e;
    }
    return CompletableFuture.allOf(outcomes.values().toArray(CompletableFuture<?>[]::new))
        .orTimeout(BATCH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .whenComplete((done, late) -> clock.unfreeze())
        .thenApply(done -> answers(outcomes));
  }

  private CompletableFuture<Outcome> operate(Member member, Operation operation, long batch) {
    journal.append(new JournalEvent.OperationClicked(member.name(), operation, batch));
    return switch (operation) {
      case Operation.OnCounter counted -> client.write(member, counted);
      case Operation.OnCart _ -> throw Unfinished.cart();
    };
  }

  private static Map<String, Outcome> answers(Map<String, CompletableFuture<Outcome>> outcomes) {
    return outcomes.entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, entry -> entry.getValue().join()));
  }
}
