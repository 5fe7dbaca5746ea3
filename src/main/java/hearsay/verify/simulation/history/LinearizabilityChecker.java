package hearsay.verify.simulation.history;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides whether a counter's history is linearizable: whether some sequential order of the calls
/// respects real time and explains every returned value.
///
/// A read must follow the writes that its value contains (see [Amounts]) and precede all others. A
/// call must also follow every call that ended before it started. An order exists if and only if
/// these constraints form no cycle, so the check takes polynomial time.
public final class LinearizabilityChecker {
  private final Map<Call.Read, Set<Long>> observed = new HashMap<>();

  private LinearizabilityChecker() {}

  /// Returns an empty list if the history is linearizable. Otherwise, returns either one read whose
  /// value is impossible, or a cycle of calls, each of which must precede the next.
  public static List<Call> findConflict(List<Call> history) {
    var amounts = new ArrayList<Long>();
    for (var call : history) {
      if (call instanceof Call.Write write) {
        amounts.add(write.amount());
      }
    }
    var checker = new LinearizabilityChecker();
    for (var call : history) {
      if (call instanceof Call.Read read) {
        var subset = Amounts.summingTo(read.value(), amounts);
        if (subset.isEmpty()) {
          return List.of(read);
        }
        checker.observed.put(read, subset.get());
      }
    }
    return checker.findCycle(history);
  }

  /// Searches backwards, depth first, and removes each call once it has no predecessor left.
  private List<Call> findCycle(List<Call> history) {
    var remaining = new ArrayList<>(history);
    var path = new ArrayList<Call>();
    while (!remaining.isEmpty()) {
      if (path.isEmpty()) {
        path.add(remaining.getFirst());
      }
      var earlier = remaining.stream().filter(call -> precedes(call, path.getFirst())).findFirst();
      if (earlier.isEmpty()) {
        remaining.remove(path.removeFirst());
      } else if (path.contains(earlier.get())) {
        return List.copyOf(path.subList(0, path.indexOf(earlier.get()) + 1));
      } else {
        path.addFirst(earlier.get());
      }
    }
    return List.of();
  }

  private boolean precedes(Call first, Call second) {
    return first.end() < second.start()
        || switch (first) {
          case Call.Write write -> second instanceof Call.Read read && contains(read, write);
          case Call.Read read -> second instanceof Call.Write write && !contains(read, write);
        };
  }

  private boolean contains(Call.Read read, Call.Write write) {
    return requireNonNull(observed.get(read)).contains(write.amount());
  }
}
