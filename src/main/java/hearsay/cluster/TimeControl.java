package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.CommandLock;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.verdict.PendingTie;
import hearsay.journal.verdict.Settling;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Commands that pause, step and slow the cluster clock. Each change is journalled. Thread-safe.
///
/// A command that pauses a running cluster throws [ClusterTimeout] if a node stays busy. The
/// cluster is then paused, and no step has begun.
public final class TimeControl {
  private final CommandLock commands;
  private final ClusterClock clock;
  private final Journal journal;
  private final NodeWaits waits;
  private final StepCondition stepCondition;

  /// Supplies the links that can currently carry messages. It may be called on the clock thread.
  private final Supplier<Stream<Link>> passable;

  /// See [Cluster#isJoining].
  private final BooleanSupplier isJoining;

  TimeControl(
      CommandLock commands,
      ClusterClock clock,
      Journal journal,
      NodeWaits waits,
      StepCondition stepCondition,
      Supplier<Stream<Link>> passable,
      BooleanSupplier isJoining) {
    this.commands = commands;
    this.clock = clock;
    this.journal = journal;
    this.waits = waits;
    this.stepCondition = stepCondition;
    this.passable = passable;
    this.isJoining = isJoining;
  }

  /// Sets the message delay (0 to 5 s of real time). Pending timers and deliveries are rescaled.
  public void setHopNanos(long hopNanos) {
    commands.run(() -> {
      var pace = new Pace(hopNanos);
      clock.setPace(pace);
      journal.append(new JournalEvent.PaceChanged(hopNanos, pace.rate()));
    });
  }

  /// Suspends message delivery and timers. Nodes still accept operations while paused.
  public void pause() {
    commands.run(this::pauseAndDrain);
  }

  /// Pauses the clock, waits for nodes to handle delivered messages, then journals the pause. The
  /// caller must hold the `CommandLock`, so that no other thread resumes the clock meanwhile.
  private void pauseAndDrain() {
    var deadline = waits.forCluster();
    boolean wasRunning = clock.pause();
    // A cluster that was already paused can be stepped even if one of its nodes is stuck.
    if (!wasRunning && clock.awaitTask(deadline.remainingNanos())) {
      return;
    }
    var busy = waits.drain(deadline);
    if (wasRunning) {
      journal.append(new JournalEvent.Paused());
    }
    if (!busy.isEmpty()) {
      throw deadline.missed("timeout.pause", busy);
    }
  }

  /// Journals a `Resumed` event, resumes the cluster clock and cancels any time step in progress.
  public void resume() {
    commands.run(() -> clock.resume(() -> journal.append(new JournalEvent.Resumed())));
  }

  /// Lets the clock run until a condition holds, and then pauses it. It does not wait for that.
  ///
  /// @param isReached tested on the clock thread, after the nodes have handled each message
  public void pauseWhen(BooleanSupplier isReached) {
    if (isReached.getAsBoolean()) {
      pause();
    } else {
      resume();
      clock.resumeUntil(
          () -> !stepCondition.awaitNodes(_ -> {}) || isReached.getAsBoolean(),
          () -> journal.append(new JournalEvent.Paused()));
    }
  }

  /// Runs the clock until a message changes a replica or a request progresses, then pauses.
  ///
  /// @param onTimeout called on the clock thread if the step ends because a node stays busy
  /// @return false if the clock was not started because no update can spread and no request waits
  public boolean step(Consumer<ClusterTimeout> onTimeout) {
    return commands.call(() ->
        runIf(canPropagate(), () -> stepCondition.untilStateChange(this::canPropagate, onTimeout)));
  }

  /// Runs this cluster's clock for as long as the other clusters that share `together` run theirs.
  ///
  /// @return false if no update can spread in any of the clusters
  public boolean step(Lockstep together, Consumer<ClusterTimeout> onTimeout) {
    return commands.call(() ->
        runIf(
            together.shouldRun(),
            () ->
                together.stopCondition(
                    clock, stepCondition.untilStateChange(together::canPropagate, onTimeout))));
  }

  private boolean runIf(boolean shouldRun, Supplier<BooleanSupplier> end) {
    if (shouldRun) {
      pauseAndDrain();
      var isOver = end.get();
      journal.append(new JournalEvent.Resumed());
      clock.resumeUntil(isOver, () -> journal.append(new JournalEvent.Paused()));
    }
    return shouldRun;
  }

  boolean canPropagate() {
    if (isJoining.getAsBoolean()) {
      return true;
    }
    if (journal.latest().rounds().isOn()) {
      return !Settling.isSettled(journal.latest());
    }
    return stepCondition.hasUpdatesToSend(passable.get().filter(this::sendsWhatIsMissing))
        || isUpdateInFlight()
        || PendingTie.of(journal.latest()).exists()
        || !journal.latest().requests().open().isEmpty();
  }

  /// Without anti-entropy, a link will carry only the operations that have yet to be sent.
  private boolean sendsWhatIsMissing(Link link) {
    var now = journal.latest();
    return now.rule().hasAntiEntropy()
        || now.broadcasts().orElseThrow().ledger().unsent().getOrDefault(link, 0) > 0;
  }

  /// Returns whether any message in flight would change its receiver's state. Messages from crashed
  /// nodes are included.
  private boolean isUpdateInFlight() {
    var now = journal.latest();
    return now.flights().values().stream()
        .anyMatch(flight -> now.canArrive(flight) && now.wouldChangeReceiver(flight));
  }

  /// Adds 1 ns to the clock, even if it is paused, so that the next operation has a later
  /// timestamp.
  public void advanceOneNano() {
    clock.advanceOneNano();
  }
}
