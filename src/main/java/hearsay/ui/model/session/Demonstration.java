package hearsay.ui.model.session;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.analysis.StepSize;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.history.Playback;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.verify.simulation.Counterexample;
import hearsay.verify.simulation.Simulation;
import hearsay.verify.simulation.Violation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Demonstrates an injected bug by showing a minimal simulated counterexample as a recording. The
/// user can then repeat the counterexample on real nodes. Application thread only.
public final class Demonstration {
  private static final Texts TEXTS = Texts.of(Demonstration.class);

  private final Timeline timeline;
  private final Sessions sessions;
  private final Captions captions;

  private Supplier<String> shownTitle = () -> "";

  /// The playback speed to restore when the recording closes; null if unchanged.
  private @Nullable Double savedSpeed;

  private StepSize savedStep = StepSize.VISIBLE;

  private boolean isUnplayed;

  public Demonstration(Timeline timeline, Sessions sessions, Captions captions) {
    this.timeline = timeline;
    this.sessions = sessions;
    this.captions = captions;
    sessions.recordingProperty().subscribe(any -> offer());
    captions.currentProperty().subscribe(any -> offer());
    sessions.recordingProperty().subscribe(this::adjustPlayback);

    timeline.playingProperty().subscribe(this::rewind);
  }

  /// Rewinds a counterexample the first time it is played. A counterexample opens at the invariant
  /// violation, so playback would otherwise skip the events that caused the violation.
  private void rewind(boolean isPlaying) {
    if (!isPlaying || !isUnplayed) {
      return;
    }
    isUnplayed = false;
    var at = timeline.positionProperty().get();
    if (timeline.bookmarks().stream().anyMatch(mark -> mark.position() == at)) {
      timeline.toStart();
      timeline.play();
    }
  }

  /// Plays counterexamples one state change at a time. In real time they would be hard to follow,
  /// because each change takes microseconds and the changes are seconds apart.
  private void adjustPlayback(String title) {
    var speed = timeline.speedProperty();
    if (title.isEmpty() && savedSpeed != null) {
      speed.set(savedSpeed);
      timeline.stepSizeProperty().set(savedStep);
      savedSpeed = null;
    } else if (!title.isEmpty() && title.equals(shownTitle.get()) && savedSpeed == null) {
      savedSpeed = speed.get();
      speed.set(Playback.ONE_BY_ONE);
      savedStep = timeline.stepSizeProperty().get();
      timeline.stepSizeProperty().set(StepSize.STATE);
    }
    isUnplayed = savedSpeed != null;
  }

  /// Offers to repeat the counterexample on real nodes whenever no other caption is shown.
  private void offer() {
    var simulated = TEXTS.get("simulation");
    var title = sessions.recordingProperty().get();
    var isShown = !title.isEmpty() && title.equals(shownTitle.get());
    if (!isShown) {
      captions.withdraw(simulated);
    } else if (!captions.currentProperty().get().isShown()) {
      captions.offer(simulated, new Caption.RepeatOnRealNodes());
    }
  }

  /// Finds and shows a minimal counterexample. The background search takes a few seconds.
  public void show(InjectedBug bug) {
    show(() -> InjectedBugText.name(bug), () -> Counterexample.find(bug));
  }

  public void showVersioned() {
    show(() -> ClusterChoice.name(Rule.VERSIONED), Counterexample::ofVersioned);
  }

  private void show(Supplier<String> name, Supplier<Optional<Counterexample>> search) {
    shownTitle = name;
    var broken = new AtomicLong();
    sessions.make(
        TEXTS.get("simulation.search"),
        progress -> {
          var found =
              search.get().orElseThrow(() -> new IOException(TEXTS.get("simulation.reason")));
          // Only a recorded run has journal positions.
          var violation = Simulation.record(found.schedule()).violation();
          broken.set(violation.map(Violation::position).orElse(Long.MAX_VALUE));
          return Journal.recorded(ClusterSnapshot.EMPTY, Simulation.demonstrate(found.schedule()));
        },
        journal -> {
          var isSeenLate = broken.get() >= journal.end();
          var breach =
              new ViolationPoint(journal, isSeenLate ? lastVerdict(journal) : broken.get());
          sessions.showEnd(name, journal, List.of(breach.mark()));
          if (isSeenLate || breach.isFarFromEnd()) {
            timeline.seek(breach.position());
          }
        },
        TEXTS.get("simulation.failed"));
  }

  /// Returns the journal position after which the convergence status no longer changes. This is
  /// much earlier than the point where the simulator detects non-convergence. By that point,
  /// routine traffic has filled the diagram.
  private static long lastVerdict(Journal journal) {
    var last = Verdict.of(journal.latest()).text();
    var from = journal.end();
    while (from > journal.begin() && Verdict.of(journal.snapshotAt(from - 1)).text().equals(last)) {
      from--;
    }
    return from;
  }
}
