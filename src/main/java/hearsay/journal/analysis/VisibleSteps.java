package hearsay.journal.analysis;

import hearsay.engine.crdt.Handling;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step.Drop;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Divides a journal into the steps that an audience would notice: updates, results of requests,
/// changes of state and faults. Events of one kind that happen together are one step, and so is a
/// manual move with all its effects. A release from a buffer is a step of its own, so that the
/// buffer is seen before it empties.
public final class VisibleSteps {
  /// Events of one kind that follow each other within this time happen together.
  private static final long TOGETHER_MILLIS = 100;

  private static final int FIRST_SEARCH_ENTRIES = 1_024;

  private record Step(JournalEntry first, JournalEntry last) {
    long end() {
      return last.position() + 1;
    }
  }

  private VisibleSteps() {}

  /// Returns the position after the next step, or empty if there is none.
  public static OptionalLong after(Journal journal, long position) {
    return steps(journal, position, journal.end(), 1).stream().mapToLong(Step::end).findFirst();
  }

  /// Returns the position that takes back the latest step: the end of the step before it, or else
  /// the journal's start.
  public static long before(Journal journal, long position) {
    for (long entries = FIRST_SEARCH_ENTRIES; ; entries *= 4) {
      long from = position - entries;
      var steps = steps(journal, from, position, Integer.MAX_VALUE);
      if (steps.size() > 1) {
        return steps.get(steps.size() - 2).end();
      } else if (from <= journal.begin()) {
        return journal.begin();
      }
    }
  }

  private static List<Step> steps(Journal journal, long from, long to, int limit) {
    var steps = new ArrayList<Step>();
    var isManual = journal.snapshotAt(Math.clamp(from, journal.begin(), journal.end())).isManual();
    for (var entries = JournalPages.forward(journal, from, to).iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      var event = entry.event();
      var isVisible =
          ManualStep.isSetting(event) || (isManual ? ManualStep.isMove(event) : isChange(event));
      if (!steps.isEmpty()
          && (isVisible
              ? areTogether(steps.getLast(), entry)
              : isManual && isEffect(event, steps.getLast().first().event()))) {
        steps.add(new Step(steps.removeLast().first(), entry));
      } else if (isVisible && steps.size() == limit) {
        break;
      } else if (isVisible) {
        steps.add(new Step(entry, entry));
      }
      isManual = event instanceof JournalEvent.DeliveryChanged(var isOn) ? isOn : isManual;
    }
    return steps;
  }

  private static boolean areTogether(Step step, JournalEntry next) {
    return !ManualStep.isMove(next.event())
        && !isRelease(next.event())
        && !isRelease(step.first().event())
        && step.first().event().getClass() == next.event().getClass()
        && next.wallMillis() - step.last().wallMillis() < TOGETHER_MILLIS;
  }

  private static boolean isRelease(JournalEvent event) {
    return event instanceof JournalEvent.FrameDelivered it
        && !Handlings.of(it, Handling.Outcome.RELEASED).isEmpty();
  }

  private static boolean isChange(JournalEvent event) {
    return StepSize.STATE.stopsAt(event)
        || StepSize.OPERATION.stopsAt(event)
        || (event instanceof JournalEvent.FrameHeld held && held.name() != null);
  }

  /// A cut can lose its messages before it is journalled, so only a drop causes a loss among moves.
  private static boolean isEffect(JournalEvent event, JournalEvent cause) {
    return event instanceof JournalEvent.FrameLost
        ? !ManualStep.isMove(cause) || cause instanceof JournalEvent.Moved(Drop _)
        : event instanceof JournalEvent.FrameEvent
            || event instanceof JournalEvent.OperationEvent
            || event instanceof JournalEvent.NodeEvent;
  }
}
