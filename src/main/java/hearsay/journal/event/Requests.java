package hearsay.journal.event;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// An immutable summary of a cluster's reads and quorum writes.
///
/// @param confirmedState the merge of all confirmed writes, including those with W = 1
/// @param open the waiting requests by ID
/// @param current each node's newest request, until the node stops or takes a write with W = 1. A
///   finished request is also dropped when the network or the consistency level changes.
/// @param confirmed the number of confirmed quorum writes
/// @param unknown the number of quorum writes whose outcome is unknown
/// @param atLevelChange the totals when the consistency level last changed; null if it never has
public record Requests(
    Consistency consistency,
    CounterState confirmedState,
    PMap<Long, ClientRequest> open,
    PMap<String, ClientRequest> current,
    PMap<String, ClientRequest> lastReads,
    PMap<String, ClientRequest> lastWrites,
    long confirmed,
    long unknown,
    long staleReads,
    long failedReads,
    @Nullable Outcomes atLevelChange) {
  public static final Requests NONE = startingFrom(PnCounter.empty());

  /// Returns a summary without requests, in which the writes in `confirmedState` are confirmed.
  public static Requests startingFrom(CounterState confirmedState) {
    PMap<String, ClientRequest> none = HashTreePMap.empty();
    return new Requests(
        Consistency.EVENTUAL,
        confirmedState,
        HashTreePMap.empty(),
        none,
        none,
        none,
        0,
        0,
        0,
        0,
        null);
  }

  /// The number of requests that ended in each way.
  public record Outcomes(long confirmed, long unknown, long staleReads, long failedReads) {}

  public Outcomes outcomes() {
    return new Outcomes(confirmed, unknown, staleReads, failedReads);
  }

  /// Counts the requests that have ended since the consistency level last changed.
  public Outcomes sinceLevelChange() {
    var earlier = atLevelChange == null ? new Outcomes(0, 0, 0, 0) : atLevelChange;
    return new Outcomes(
        confirmed - earlier.confirmed(),
        unknown - earlier.unknown(),
        staleReads - earlier.staleReads(),
        failedReads - earlier.failedReads());
  }

  public Optional<ClientRequest> latest(String node) {
    return Optional.ofNullable(current.get(node));
  }

  public Optional<ClientRequest> lastRead(String node) {
    return Optional.ofNullable(lastReads.get(node));
  }

  public Optional<ClientRequest> lastWrite(String node) {
    return Optional.ofNullable(lastWrites.get(node));
  }

  /// Returns the waiting reads and writes, oldest first.
  public List<ClientRequest> waiting() {
    return open.values().stream().sorted(Comparator.comparingLong(ClientRequest::id)).toList();
  }

  /// Counts the waiting writes.
  public long pending() {
    return open.values().stream().filter(request -> !request.isRead()).count();
  }
}
