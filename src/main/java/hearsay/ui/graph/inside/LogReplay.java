package hearsay.ui.graph.inside;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.inside.LogFile.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// The replay of a log at a restart, in steps that a viewer can follow. The real replay takes no
/// visible time.
///
/// @param file the file that was read, with one step for each of its latest records
/// @param states the state after each step
record LogReplay(LogFile file, List<CounterState> states, long stepNanos) {
  /// The first step includes all earlier records.
  private static final int MAX_STEPS = 6;

  private static final long MAX_STEP_NANOS = 600_000_000L;

  /// The duration at a message delay that is too short to follow.
  private static final long MIN_NANOS = 1_200_000_000L;

  /// The duration while no message moves by itself. The playback of a step lasts a little longer.
  private static final long UNHURRIED_NANOS = 2_400_000_000L;

  /// Returns the replay, unless the records written do not explain its result, as after a rollback.
  ///
  /// @param written all records of the file, from its snapshot on
  /// @param cluster the moment of the restart
  static Optional<LogReplay> of(
      List<Stored> written, JournalEvent.LogRecovered found, ClusterSnapshot cluster) {
    if (found.records() < 1 || found.records() > written.size()) {
      return Optional.empty();
    }
    int count = (int) found.records();
    int older = Math.max(0, count - MAX_STEPS);
    var states = new ArrayList<CounterState>();
    var state = written.getFirst().content();
    for (int i = 0; i < count; i++) {
      state = applied(state, written.get(i).content());
      if (i >= older) {
        states.add(state);
      }
    }
    long nanos =
        cluster.waitsForUser() || cluster.isPaused()
            ? UNHURRIED_NANOS
            : Math.max(MIN_NANOS, cluster.hopNanos());
    var replay =
        new LogReplay(
            new LogFile(older, written.subList(older, count)),
            List.copyOf(states),
            Math.min(MAX_STEP_NANOS, nanos / states.size()));
    return cluster
        .node(found.node())
        .filter(node -> node.state().equals(states.getLast()))
        .map(_ -> replay);
  }

  private static CounterState applied(CounterState state, CounterState record) {
    return switch (record) {
      case PnCounter entries -> state.history().merge(entries);
      case VersionedCounter _, CustomCounterState _ -> record;
    };
  }

  /// Returns the index of the step at a time since the restart, or -1 if the replay is over.
  int stepAt(long nanos) {
    return nanos / stepNanos < states.size() ? (int) (nanos / stepNanos) : -1;
  }

  /// Returns when each step begins, and when the last one ends.
  List<Long> changeNanos() {
    return LongStream.rangeClosed(0, states.size()).map(i -> i * stepNanos).boxed().toList();
  }
}
