package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.ClusterTimeout;
import hearsay.cluster.Engine;
import hearsay.cluster.Lockstep;
import hearsay.cluster.settings.Capability;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.journal.verdict.Verdict;
import hearsay.run.StepTargets;
import hearsay.ui.model.format.LocalizedProperty;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.SimpleDoubleProperty;
import org.jspecify.annotations.Nullable;

/// View model of the message delay slider and the pause button. Application thread only.
public final class PaceControl {
  private static final Texts TEXTS = Texts.of(PaceControl.class);

  private final CommandGate gate;
  private final Captions captions;
  private final DoubleProperty position = new SimpleDoubleProperty();
  private final LocalizedProperty text = new LocalizedProperty();
  private final ReadOnlyBooleanWrapper paused = new ReadOnlyBooleanWrapper();
  private final DoubleProperty replaySpeed;

  /// Why a time step has ended early. The clock thread sets it.
  private final AtomicReference<@Nullable ClusterTimeout> stepTimeout = new AtomicReference<>();

  private long hopNanos;
  private long shownNanos = -1;

  /// The delay at the past moment shown; 0 in the live view.
  private long recordedNanos;

  /// Whether the user has chosen a delay in history. Replays then run at the chosen delay, until
  /// the user chooses a speed on the timeline.
  private boolean pacesReplays;

  /// Whether the slider is being moved programmatically. Such a move must not issue a command.
  private boolean isFollowing;

  /// @param replaySpeed the speed of history as a multiple of real time
  public PaceControl(
      CommandGate gate, Captions captions, long hopNanos, DoubleProperty replaySpeed) {
    this.replaySpeed = replaySpeed;
    replaySpeed.subscribe(speed -> pacesReplays &= speed.doubleValue() == chosenSpeed());
    this.gate = gate;
    this.captions = captions;
    this.hopNanos = hopNanos;
    show(hopNanos);
    position.addListener((property, before, now) -> moved());
  }

  /// The message delay slider's position on [PaceScale]. Setting the position changes the delay.
  public DoubleProperty positionProperty() {
    return position;
  }

  public ReadOnlyStringProperty textProperty() {
    return text.property();
  }

  public ReadOnlyBooleanProperty pausedProperty() {
    return paused.getReadOnlyProperty();
  }

  /// The message delay in real time.
  public long hopNanos() {
    return hopNanos;
  }

  public void setHopNanos(long wanted) {
    change(PaceScale.hopNanos(PaceScale.position(wanted)));
  }

  /// Pauses or resumes the cluster together with its comparison cluster, if any.
  public void togglePause() {
    var wasPaused = new CompletableFuture<Boolean>();
    gate.command(TEXTS.get("pace.pausing"), cluster -> togglePause(cluster, wasPaused));
  }

  private static void togglePause(Engine cluster, CompletableFuture<Boolean> wasPaused) {
    wasPaused.complete(cluster.journal().latest().isPaused());
    if (wasPaused.join()) {
      cluster.asCluster().time().resume();
    } else {
      cluster.asCluster().time().pause();
    }
  }

  /// Runs the cluster until a node's state changes or a gossip round ends, then pauses. A
  /// comparison cluster advances by the same amount of time, or by one round.
  public void step() {
    gate.act(
        TEXTS.get("pace.stepping"),
        this::runUntilChange,
        hasRun -> {
          if (!hasRun) {
            captions.showText(TEXTS.phrase("pace.nothing"));
          }
        });
  }

  private boolean runUntilChange(StepTargets sides) {
    var together = new Lockstep(sides.all());
    boolean isInLockstep = sides.all().size() > 1 && !sides.latest().rounds().isOn();
    Consumer<ClusterTimeout> report = stepTimeout::set;
    boolean hasRun = false;
    for (var side : sides.all()) {
      var time = side.asCluster().time();
      hasRun |= isInLockstep ? time.step(together, report) : time.step(report);
    }
    return hasRun;
  }

  /// Plays the next gossip round, unless the gossip is over on all sides. A paused cluster runs
  /// until the round ends.
  public void playRound() {
    gate.act(
        TEXTS.get("pace.stepping"),
        sides -> {
          if (sides.latest().isPaused() && sides.latest().rounds().isOpen()) {
            return runUntilChange(sides);
          }
          sides.all().forEach(side -> side.asCluster().rounds().finishRound());
          if (sides.all().stream()
              .allMatch(side -> Settling.isGossipOver(side.journal().latest()))) {
            return false;
          }
          var _ = sides.take(new Step.Round(null));
          return !sides.latest().isPaused() || runUntilChange(sides);
        },
        hasRun -> {
          // A caption would cover the bar's offer to repair the nodes that were missed.
          if (!hasRun && !(Verdict.of(gate.latest()) instanceof Verdict.Stalled)) {
            captions.showText(TEXTS.phrase("pace.no_round"));
          }
        });
  }

  public void clusterChanged(long present) {
    if (pacesReplays) {
      pacesReplays = false;
      replaySpeed.set(1);
    }
    if (!gate.can(Capability.TIME)) {
      hopNanos = present;
    }
    show(hopNanos);
  }

  public void onFrame(ClusterSnapshot snapshot) {
    paused.set(snapshot.isPaused());
    var timeout = stepTimeout.getAndSet(null);
    if (timeout != null) {
      captions.showText(String.valueOf(timeout.getMessage()));
    }
  }

  /// Shows the message delay at which the displayed time runs.
  public void shown(ShownMoment showing) {
    recordedNanos = showing.isLive() ? 0 : showing.snapshot().hopNanos();
    var isPaced = pacesReplays && recordedNanos > 0;
    if (pacesReplays) {
      replaySpeed.set(chosenSpeed());
    }
    show(showing.isLive() || isPaced ? hopNanos : recordedNanos);
  }

  private double chosenSpeed() {
    return recordedNanos == 0
        ? 1
        : (double) recordedNanos / Math.max(hopNanos, PaceScale.QUICKEST_DELAY_NANOS);
  }

  private void show(long nanos) {
    if (nanos != shownNanos) {
      shownNanos = nanos;
      text.set(() -> PaceScale.text(nanos));
      // Do not snap the slider during a drag. Clamp, because a recording may contain any delay.
      if (PaceScale.hopNanos(position.get()) != nanos) {
        isFollowing = true;
        position.set(PaceScale.position(Math.clamp(nanos, 0, PaceScale.SLOWEST_NANOS)));
        isFollowing = false;
      }
    }
  }

  private void moved() {
    if (!isFollowing) {
      change(PaceScale.hopNanos(position.get()));
    }
  }

  /// Sets the delay, even to a value between two positions of the slider.
  public void change(long wanted) {
    pacesReplays |= recordedNanos > 0;
    if (wanted != hopNanos) {
      hopNanos = wanted;
      show(wanted);
      if (gate.can(Capability.TIME)) {
        gate.configure(
            TEXTS.get("pace.changing"), cluster -> cluster.asCluster().time().setHopNanos(wanted));
      }
    }
  }
}
