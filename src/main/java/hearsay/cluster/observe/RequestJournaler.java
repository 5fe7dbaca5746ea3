package hearsay.cluster.observe;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Journals a cluster's consistency levels, reads and quorum writes, and detects stale reads.
/// Thread-safe.
public final class RequestJournaler {
  private final Journal journal;
  private final AtomicLong lastId = new AtomicLong();
  private final AtomicLong changes = new AtomicLong();
  private volatile Consistency consistency = Consistency.EVENTUAL;

  public RequestJournaler(Journal journal) {
    this.journal = journal;
  }

  public Consistency consistency() {
    return consistency;
  }

  public synchronized void setConsistency(Consistency next) {
    if (!next.equals(consistency)) {
      journal.append(new JournalEvent.ConsistencyChanged(next));
      consistency = next;
    }
  }

  /// Takes over the levels and request IDs of a run that this cluster continues.
  public void continueAfter(long lastRequestId, Consistency levels) {
    lastId.set(lastRequestId);
    consistency = levels;
  }

  /// Takes over a request that the journal shows as waiting.
  ///
  /// @param expected the writes that were confirmed when a read began, or null
  public Pending resume(ClientRequest request, @Nullable CounterState expected) {
    return new Pending(request, expected);
  }

  /// Counts how often a request has progressed or ended.
  public long changes() {
    return changes.get();
  }

  /// Journals the start of a write or a read.
  public Pending start(String node, ClientRequest.Call call, int required) {
    var expected = call instanceof ClientRequest.Read ? journal.latest().confirmedState() : null;
    var request =
        new ClientRequest(lastId.incrementAndGet(), node, call, Status.WAITING, 1, required, null);
    journal.append(new JournalEvent.RequestStarted(request));
    return new Pending(request, expected);
  }

  /// A request that has started. Once it has ended, further reports are ignored.
  public final class Pending {
    /// The writes that were confirmed when a read began, or null for a write.
    private final @Nullable CounterState expected;

    private ClientRequest request;

    private Pending(ClientRequest request, @Nullable CounterState expected) {
      this.request = request;
      this.expected = expected;
    }

    public synchronized void progress(int answers, int required) {
      // A node reports 0 until its own log is synced; the request already counts that answer.
      if (answers > 0
          && answers < required
          && (answers != request.answers() || required != request.required())) {
        change(Status.WAITING, answers, required, null);
      }
    }

    /// Ends the request with the result of a read, or with the writer's state just after a write.
    public synchronized ClientRequest succeed(CounterState state) {
      var status = isStale(state) ? Status.STALE : Status.CONFIRMED;
      return change(status, request.required(), request.required(), state);
    }

    /// Ends the request after a timeout or because its node has stopped.
    public synchronized ClientRequest timeOut() {
      var status = request.isRead() ? Status.FAILED : Status.UNKNOWN;
      return change(status, request.answers(), request.required(), null);
    }

    /// Ends a request that the node did not accept.
    public synchronized ClientRequest refuse() {
      return change(Status.FAILED, 0, request.required(), null);
    }

    private boolean isStale(CounterState result) {
      return switch (expected) {
        case null -> false;
        case PnCounter writes -> !result.history().covers(writes);
        case VersionedCounter newest -> result.version().compareTo(newest.version()) < 0;
        case CustomCounterState _ -> throw Feature.QUORUMS.refused();
      };
    }

    private ClientRequest change(
        Status status, int answers, int required, @Nullable CounterState state) {
      if (request.isWaiting()) {
        request =
            new ClientRequest(
                request.id(), request.node(), request.call(), status, answers, required, state);
        journal.append(
            request.isWaiting()
                ? new JournalEvent.RequestProgressed(request)
                : new JournalEvent.RequestEnded(request));
        changes.incrementAndGet();
      }
      return request;
    }
  }
}
