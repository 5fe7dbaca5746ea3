package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.pulse.ShownMoment;

/// The displayed point in time, with the journal data needed to describe it.
///
/// @param isRecording whether the run is a recording, in which someone else may have acted
/// @param canAct whether a step can be taken at the moment shown
record InspectionContext(
    ShownMoment showing,
    JournalTimes times,
    StartTimeIndex startTimes,
    boolean isRecording,
    boolean canAct) {
  private static final Texts TEXTS = Texts.of(InspectionContext.class);

  private static final long MILLI_NANOS = 1_000_000;

  Journal journal() {
    return times.journal();
  }

  ClusterSnapshot snapshot() {
    return showing.snapshot();
  }

  long now() {
    return showing.clusterNanos();
  }

  /// Formats the wall-clock time from the start of the run to a journal entry, such as "0:42".
  String timeText(JournalEntry entry) {
    return times.text(entry.wallMillis());
  }

  /// Converts a cluster timestamp to wall-clock time since the run began, and formats it.
  String timeText(long nanos) {
    return times.textOf(nanos);
  }

  /// Converts a duration from cluster time to real time at the current clock rate and formats it.
  String realSpanText(long nanos) {
    return TimeFormat.tenths((long) (nanos / snapshot().clockRate()));
  }

  /// Returns the journal position after the last entry included in the snapshot.
  long end() {
    return snapshot().position();
  }

  /// Describes a cut link, including how long ago it was cut if that is known.
  String cutText(Link link) {
    var since = startTimes.severedSince(link, end());
    if (since.isEmpty()) {
      return TEXTS.get(isRecording ? "severed" : "severed.you");
    }
    var ago =
        TimeFormat.since(Math.max(0, showing.wallNanos() / MILLI_NANOS - since.getAsLong()), 1_000);
    return TEXTS.get(isRecording ? "severed.since" : "severed.you.since", ago);
  }
}
