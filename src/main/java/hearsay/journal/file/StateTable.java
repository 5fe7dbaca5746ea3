package hearsay.journal.file;

import hearsay.engine.crdt.PnCounter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.DatabindContext;

/// The table of PN-counter states in one recording. Each distinct state is written once, as a
/// delta, and then referenced by number. Equal states share one instance after loading.
public final class StateTable {
  /// The number of recently used states that are tried as the base of a delta.
  private static final int MAX_RECENT = 8;

  private static final long STATE_BYTES = 80;

  private static final int MAX_INTERNED = 100_000;

  private final Map<Object, Object> kept = new HashMap<>();
  private final Map<PnCounter, Integer> numbers = new HashMap<>();
  private final List<PnCounter> states = new ArrayList<>();
  private final Deque<PnCounter> recent = new ArrayDeque<>();
  private final List<StateLine> unwritten = new ArrayList<>();
  private long internMisses;

  static StateTable of(DatabindContext context) {
    return (StateTable) context.getAttribute(StateTable.class);
  }

  @SuppressWarnings("unchecked")
  <T> T intern(T value) {
    var known = kept.size() < MAX_INTERNED ? kept.putIfAbsent(value, value) : kept.get(value);
    internMisses += known == null ? 1 : 0;
    return known == null ? value : (T) known;
  }

  /// Returns the number of values not found in the intern pool. Each of them uses extra memory.
  long internMisses() {
    return internMisses;
  }

  PnCounter get(int number) {
    if (number < 0 || number >= states.size()) {
      throw new MalformedValueException("state %d is used before it is defined".formatted(number));
    }
    return states.get(number);
  }

  /// Removes and returns the queued state definitions. The caller must write each definition before
  /// any line that refers to it.
  List<StateLine> takeUnwritten() {
    var lines = List.copyOf(unwritten);
    unwritten.clear();
    return lines;
  }

  /// Returns the state's index in this table. A new state is added and queued for writing.
  int number(PnCounter state) {
    var known = numbers.get(state);
    int number = known == null ? numbers.size() : known;
    if (known == null) {
      unwritten.add(line(number, state));
      numbers.put(state, number);
    }
    recent.removeIf(other -> other.equals(state));
    recent.addFirst(state);
    if (recent.size() > MAX_RECENT) {
      recent.removeLast();
    }
    return number;
  }

  private StateLine line(int number, PnCounter state) {
    for (var earlier : recent) {
      if (!earlier.isEmpty() && state.covers(earlier)) {
        return StateLine.of(number, numbers.get(earlier), state.deltaSince(earlier));
      }
    }
    return StateLine.of(number, null, state);
  }

  void add(StateLine line, MemoryBudget budget) {
    if (line.state() != states.size()) {
      throw new MalformedValueException(
          "found state %d where state %d was expected".formatted(line.state(), states.size()));
    }
    var since = line.since();
    var entries = line.toCounter();
    var state = since == null ? entries : get(since).merge(entries);
    budget.charge(bytes(state));
    states.add(state);
  }

  public static long bytes(PnCounter state) {
    return STATE_BYTES + state.bytes();
  }
}
