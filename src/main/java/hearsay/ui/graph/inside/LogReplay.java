package hearsay.ui.graph.inside;

import hearsay.cluster.clock.Pace;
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

/// The replay of a log at a restart, in steps that a viewer can follow. It lasts as long as the
/// cluster keeps the node unlinked; see [Pace#replayNanos].
///
/// @param file the file that was read, with one step for each of its latest records
/// @param states the state after each step
record LogReplay(LogFile file, List<CounterState> states, long stepNanos) {
  /// The first step includes all earlier records.
  private static final int MAX_STEPS = 6;

  /// The shortest message delay at whose pace a replay can be followed.
  private static final long MIN_HOP_NANOS = Pace.LECTURE_HOP_NANOS / 2;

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
    var pace =
        new Pace(
            cluster.waitsForUser()
                ? Pace.LECTURE_HOP_NANOS
                : Math.clamp(cluster.hopNanos(), MIN_HOP_NANOS, Pace.MAX_HOP_NANOS));
    var replay =
        new LogReplay(
            new LogFile(older, written.subList(older, count)),
            List.copyOf(states),
            pace.replayNanos(count) / states.size());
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
