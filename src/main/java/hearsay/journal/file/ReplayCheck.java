package hearsay.journal.file;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;

/// A validator that replays a recording during loading, so that an inconsistent entry is reported
/// with its line number instead of breaking a view later.
final class ReplayCheck {
  private static final Texts TEXTS = Texts.of(ReplayCheck.class);

  /// The number of entries replayed per batch. If a batch fails, its entries are replayed one at a
  /// time to find the invalid line.
  private static final int CHUNK = 1_024;

  /// The maximum number of nodes in a recording: enough for 1,000 local nodes plus external nodes.
  static final int MAX_NODES = 4_000;

  private final List<JournalEntry> entries = new ArrayList<>(CHUNK);
  private final List<Long> lines = new ArrayList<>(CHUNK);
  private ClusterSnapshot snapshot;
  private Rule rule;

  ReplayCheck(ClusterSnapshot base, long line) throws RecordingException {
    snapshot = base;
    rule = base.rule();
    StoredRules.check(base);
    check(base, line);
    explain(line);
  }

  void accept(JournalEntry entry, long line) throws RecordingException {
    if (entry.event() instanceof JournalEvent.ClusterStarted started) {
      rule = started.rule();
    }
    StoredRules.check(entry.event(), rule);
    StoredSteps.check(entry, rule);
    entries.add(entry);
    lines.add(line);
    if (entries.size() == CHUNK) {
      finish();
    }
  }

  void finish() throws RecordingException {
    try {
      var next = ClusterFold.apply(snapshot, entries);
      if (!entries.isEmpty()) {
        check(next, lines.getLast());
      }
      snapshot = next;
    } catch (RuntimeException e) {
      throw findFault();
    }
    entries.clear();
    lines.clear();
  }

  /// Checks that an `Explanation` of the current snapshot can be built. This check is slow.
  void explain(long line) throws RecordingException {
    try {
      Explanation.of(snapshot);
    } catch (RuntimeException e) {
      throw impossible(line, e);
    }
  }

  private RecordingException findFault() {
    var before = snapshot;
    for (int i = 0; i < entries.size(); i++) {
      try {
        before = ClusterFold.apply(before, entries.get(i));
      } catch (RuntimeException e) {
        return impossible(lines.get(i), e);
      }
    }
    throw new IllegalStateException("the entries replay individually but not as a batch");
  }

  private static void check(ClusterSnapshot snapshot, long line) throws RecordingException {
    if (snapshot.nodes().size() > MAX_NODES) {
      throw RecordingException.atLine(line, TEXTS.get("nodes.many"));
    }
    try {
      Verdict.of(snapshot);
    } catch (RuntimeException e) {
      throw impossible(line, e);
    }
  }

  private static RecordingException impossible(long line, RuntimeException e) {
    return RecordingException.atLine(
        line, TEXTS.get("impossible", String.valueOf(MalformedValueException.of(e).getMessage())));
  }
}
