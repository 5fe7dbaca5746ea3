package hearsay.journal.steps;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Settling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Turns the user's pauses into `pause` and `play` steps, so that a copy of the run holds the same
/// messages, and each request that has timed out by itself into a `timeout`. A pause that has held
/// nothing is left out, and so is a single step of time.
public final class ExplicitPauses {
  private final Journal journal;
  private final List<TakenStep> all = new ArrayList<>();
  private ClusterSnapshot moment = ClusterSnapshot.EMPTY;
  private boolean isPaused;

  private ExplicitPauses(Journal journal, boolean isPaused) {
    this.journal = journal;
    this.isPaused = isPaused;
  }

  /// Returns consecutive steps of a journal, with the pauses among and after them.
  ///
  /// @param isPaused whether the steps before these end in a `pause`
  /// @param end the position up to which pauses count
  public static List<TakenStep> among(
      List<TakenStep> steps, boolean isPaused, Journal journal, long end) {
    var pauses = new ExplicitPauses(journal, isPaused);
    for (int i = 0; i < steps.size(); i++) {
      pauses.add(steps.get(i));
      long next = i + 1 < steps.size() ? steps.get(i + 1).begin() : end;
      int known = pauses.all.size();
      pauses.addBetween(steps.get(i).end(), next, i + 1 < steps.size());
      pauses.addTimeouts(steps.get(i), next);
      pauses.all.subList(known, pauses.all.size()).sort(Comparator.comparingLong(TakenStep::begin));
    }
    return pauses.all;
  }

  private void add(TakenStep taken) {
    if (taken.step() instanceof Step.OnTime it) {
      isPaused = it instanceof Step.Pause;
    } else {
      var after = at(taken.end());
      if (!after.isManual() || !after.isPaused()) { // manual mode holds the messages by itself
        setPaused(after.isPaused(), taken.begin());
      }
    }
    all.add(taken);
  }

  /// A request also ends without an answer if its node stops, or the number of nodes changes.
  private void addTimeouts(TakenStep after, long to) {
    if (at(after.end()).requests().open().isEmpty()
        || after.step() instanceof Step.Join
        || after.step() instanceof Step.Leave) {
      return;
    }
    for (var entry :
        JournalPages.forward(journal, after.end(), Math.max(after.end(), to)).toList()) {
      if (entry.event() instanceof JournalEvent.RequestEnded(var request)
          && request.state() == null
          && request.answers() > 0
          && at(entry.position())
              .node(request.node())
              .filter(NodeSnapshot::isRunning)
              .isPresent()) {
        all.add(new TakenStep(new Step.Timeout(), entry.position(), entry.position() + 1));
      }
    }
  }

  private void addBetween(long from, long to, boolean endsInStep) {
    var changes =
        JournalPages.forward(journal, from, Math.max(from, to))
            .filter(it ->
                it.event() instanceof JournalEvent.Paused
                    || it.event() instanceof JournalEvent.Resumed)
            .toList();
    if (changes.isEmpty() || (!isPaused && endsInStep && releasesStep(changes.getLast(), to))) {
      return;
    }
    long first = changes.getFirst().position();
    if (changes.getFirst().event() instanceof JournalEvent.Paused
        && !Settling.isSettled(at(first))) {
      setPaused(true, first);
    }
    changes.stream()
        .filter(it -> it.event() instanceof JournalEvent.Resumed)
        .findFirst()
        .filter(_ -> !at(to).isPaused() || Settling.isSettled(at(to)))
        .ifPresent(it -> setPaused(false, it.position()));
  }

  private void setPaused(boolean isOn, long position) {
    if (isOn != isPaused) {
      isPaused = isOn;
      all.add(new TakenStep(isOn ? new Step.Pause() : new Step.Play(), position, position));
    }
  }

  private ClusterSnapshot at(long position) {
    moment = journal.snapshotAt(position, moment);
    return moment;
  }

  /// Whether time runs again only with the step at `begin`, as it does for a story's early step.
  private boolean releasesStep(JournalEntry change, long begin) {
    return change.event() instanceof JournalEvent.Resumed
        && journal.entry(begin).atNanos() == change.atNanos();
  }
}
