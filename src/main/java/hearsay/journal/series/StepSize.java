package hearsay.journal.series;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEvent;

/// The events at which charts, playback and exported animations stop.
public enum StepSize {
  /// Stops at each change to a node's state, buffer or lifecycle.
  STATE;

  public boolean stopsAt(JournalEvent event) {
    return event instanceof JournalEvent.OperationsApplied
        || event instanceof JournalEvent.NodeStarted
        || event instanceof JournalEvent.NodeCrashed
        || event instanceof JournalEvent.NodeFailed
        || event instanceof JournalEvent.NodeRemoved
        || (event instanceof JournalEvent.FrameDelivered delivered
            && (delivered.reception() == Reception.CHANGED
                || delivered.reception() == Reception.BUFFERED));
  }

  /// Returns the journal position one step forward, or the journal's end if no step remains.
  public long after(Journal journal, long position) {
    long end = journal.end();
    return JournalPages.forward(journal, position, end)
        .filter(entry -> stopsAt(entry.event()))
        .findFirst()
        .map(entry -> entry.position() + 1)
        .orElse(end);
  }

  /// Returns the journal position one step back, or the journal's start if no step remains.
  public long before(Journal journal, long position) {
    return JournalPages.backward(journal, position - 1)
        .filter(entry -> stopsAt(entry.event()))
        .findFirst()
        .map(entry -> entry.position() + 1)
        .orElseGet(journal::begin);
  }
}
