package hearsay.story;

import hearsay.journal.Journal;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.verdict.Settling;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives the steps of a journal the timing with which a story repeats them. Each is a press of its
/// own, unless the user has made updates concurrent. One that came before the gossip had settled
/// comes after the same number of [Arrivals].
public final class ClickTiming {
  private final Journal journal;
  private final List<Story.Entry> entries = new ArrayList<>();
  private ClusterSnapshot before = ClusterSnapshot.EMPTY;
  private boolean isPaused;

  /// How many of the last entries only repeat an update on the node that began their gossip.
  private int repeats;

  private ClickTiming(Journal journal, boolean isPaused) {
    this.journal = journal;
    this.isPaused = isPaused;
  }

  /// Returns one entry for each step.
  ///
  /// @param steps consecutive ones, with their pauses and timeouts
  /// @param isPaused whether the steps before these end in a `pause`
  public static List<Story.Entry> of(List<TakenStep> steps, boolean isPaused, Journal journal) {
    var timing = new ClickTiming(journal, isPaused);
    for (int i = 0; i < steps.size(); i++) {
      timing.add(steps.get(i), i == 0 ? null : steps.get(i - 1));
    }
    timing.letRepeatsWait();
    return timing.entries;
  }

  private void add(TakenStep taken, @Nullable TakenStep previous) {
    before = journal.snapshotAt(taken.begin(), before);
    var step =
        taken.step() instanceof Step.Intercept(var action, var link, _)
            ? new Step.Intercept(action, link, null)
            : taken.step();
    int arrivals = Arrivals.between(journal, previous == null ? 0 : previous.end(), taken.begin());
    boolean isEarly = isEarly(step, arrivals);
    boolean isConcurrent =
        !isPaused
            && (isImpliedRound(step, isEarly)
                || (arrivals == 0 && joinsPress(taken, previous, isEarly)));
    if (!isEarly) {
      letRepeatsWait();
    }
    repeats = isEarly && isRepeat(step) ? repeats + 1 : 0;
    int count = arrivals == 0 && Arrivals.nextNanos(before).isEmpty() ? Arrivals.AT_ONCE : arrivals;
    entries.add(
        new Story.Entry(step, isConcurrent, taken.name(), isEarly && !isConcurrent ? count : null));
    isPaused = step instanceof Step.OnTime ? step instanceof Step.Pause : isPaused;
  }

  private boolean isEarly(Step step, int arrivals) {
    if (before.isManual()) {
      return false;
    } else if (isPaused) {
      return arrivals > 0; // the user has let time run to the next change
    }
    return switch (step) {
      case Step.Intercept _ -> true;
      case Step.Timeout _ -> !Settling.awaitsOnlyTimeouts(before);
      case Step.Play _ -> false;
      case Step _ -> !Settling.isSettled(before);
    };
  }

  /// Apart from concurrent updates, only steps that were no clicks share a press.
  private boolean joinsPress(TakenStep taken, @Nullable TakenStep previous, boolean isEarly) {
    return switch (taken.step()) {
      case Step.Timeout _ -> // one that came by itself is a single event
          previous != null
              && previous.step() instanceof Step.Timeout
              && taken.end() == taken.begin() + 1;
      case Step.Pause _ -> isEarly;
      case Step step ->
          isEarly
              && previous != null
              && !step.updates().isEmpty()
              && !previous.step().updates().isEmpty()
              && Collections.disjoint(step.nodes(), previous.step().nodes())
              && !Settling.awaitsOnlyTimeouts(before);
    };
  }

  /// See [hearsay.journal.steps.ExplicitRounds]. Such a step first lets the round before it end.
  private boolean isImpliedRound(Step step, boolean isEarly) {
    return isEarly
        && before.rounds().isOn()
        && (step instanceof Step.Round || step.equals(new Step.SetManual(false)));
  }

  private boolean isRepeat(Step step) {
    return !entries.isEmpty()
        && !isPaused
        && before.consistency().isEventual()
        && step instanceof Step.Operate update
        && entries.getLast().command() instanceof Step.Operate last
        && update.node().equals(last.node())
        && (repeats > 0 || entries.getLast().prefix().isEmpty());
  }

  /// Quick clicks on one node end as slow ones do, so the text need not say that they were early.
  private void letRepeatsWait() {
    entries
        .subList(entries.size() - repeats, entries.size())
        .replaceAll(it -> new Story.Entry(it.command(), false, it.name(), null));
    repeats = 0;
  }
}
