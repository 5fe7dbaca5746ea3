package hearsay.run;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.steps.TakenStep;
import hearsay.story.Renaming;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The past of a run, told again under other names. Names change no result, so its events are
/// replayed instead of its steps, which works in a run of any length and size.
final class RenamedPast implements Supplier<Journal> {
  private final Journal original;
  private final List<String> names;

  /// The steps that have become other splits, by the position at which they begin.
  private final NavigableMap<Long, TakenStep> splits = new TreeMap<>();

  RenamedPast(Run run, Renaming renaming) {
    original = run.journal();
    names = renaming.names().list();
    var taken = run.steps();
    var renamed = renaming.steps().apply(taken.stream().map(TakenStep::step).toList());
    for (int i = 0; i < taken.size(); i++) {
      var old = taken.get(i);
      if (!renamed.get(i).equals(old.step())) {
        splits.put(old.begin(), new TakenStep(renamed.get(i), old.begin(), old.end()));
      }
    }
  }

  /// Builds a new journal, in which each entry has its old position. Any thread may call it.
  @Override
  public Journal get() {
    var base = original.base();
    var entries =
        original.read(base.position(), Integer.MAX_VALUE).stream()
            .map(it -> new JournalEntry(it.position(), it.atNanos(), it.wallMillis(), event(it)))
            .toList();
    return Journal.recorded(
        base.position() == 0 ? base : base.withNames(names), entries, original.originMillis());
  }

  private JournalEvent event(JournalEntry entry) {
    var latest = splits.floorEntry(entry.position());
    var split =
        latest != null && entry.position() < latest.getValue().end()
            ? (Step.Split) latest.getValue().step()
            : null;
    return switch (entry.event()) {
      case JournalEvent.ClusterStarted it -> it.withNames(names);
      case JournalEvent.SidesNamed _ when split != null -> JournalEvent.SidesNamed.of(split);
      case JournalEvent.Stepped(_, long begin) when split != null && splits.containsKey(begin) ->
          new JournalEvent.Stepped(split, begin);
      case JournalEvent other -> other;
    };
  }
}
