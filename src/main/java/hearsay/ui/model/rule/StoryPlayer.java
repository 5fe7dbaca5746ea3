package hearsay.ui.model.rule;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.verify.rule.Story;
import hearsay.verify.rule.StoryException;
import hearsay.verify.rule.StoryStepper;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Plays a story on the window's cluster and on any comparison cluster, with a caption for each
/// step. Application thread only, except for [#close].
public final class StoryPlayer implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(StoryPlayer.class);

  /// The pause before and after each step, in message delays.
  private static final int PAUSE_HOPS = 2;

  private static final long POLL_MILLIS = 2;

  private final RunningCluster running;
  private final PaceControl pace;

  private final Captions captions;

  /// The story of the running cluster, until the user changes or replaces that cluster.
  private volatile @Nullable Playback playback;

  private String shownCaption = "";

  public StoryPlayer(RunningCluster running, PaceControl pace, Captions captions) {

    this.running = running;
    this.pace = pace;
    this.captions = captions;
  }

  /// Starts a story on the next frame. The cluster must be a new, full mesh with the story's nodes.
  public void play(Story story) {
    close();
    playback = new Playback(story);
  }

  public boolean isPlaying() {
    var current = playback;
    return current != null && !current.hasEnded;
  }

  /// Whether everything that has happened in the running cluster belongs to a story.
  boolean ownsRun() {
    return playback != null;
  }

  /// Stops the story because the user is changing the cluster, which the story cannot allow for.
  public void interrupt() {
    if (isPlaying()) {
      captions.showText(TEXTS.phrase("story.interrupted"));
    }
    close();
  }

  /// Shows the player's latest caption. It is withdrawn when a message arrives, so that the message
  /// bar can explain the merge.
  public void onFrame(ShownMoment showing) {
    var current = playback;
    if (current == null) {
      return;
    }
    if (!current.hasStarted) {
      start(current);
    }
    if (showing.fresh().stream().anyMatch(it -> it.event() instanceof FrameDelivered)) {
      captions.withdraw(shownCaption);
    }
    // A replacement stops the nodes first, which must not be reported as the story's failure.
    var next = running.isBusy() ? null : current.caption.getAndSet(null);
    if (next != null) {
      shownCaption = next.toString();
      if (next.equals(TEXTS.phrase("story.end"))) {
        // A broken law often gives a wrong value only once the nodes have merged.
        captions.offer(next, new Caption.Run(TEXTS.phrase("story.resume"), this::release));
      } else {
        captions.showText(next);
      }
    }
  }

  private void release() {
    var engines = running.engines();
    try (var thread = new SerialExecutor("hearsay-story")) {
      var _ =
          thread.submit(
              () -> {
                engines.forEach(engine -> engine.asCluster().manual().setOn(false));
                return engines;
              });
    }
  }

  private void start(Playback next) {
    next.hasStarted = true;
    if (pace.hopNanos() == PaceScale.REAL_TIME_NANOS) {
      pace.setHopNanos(PaceScale.LECTURE_NANOS);
    }
    var engines = running.engines();
    next.start(engines.getFirst().asCluster(), pace.hopNanos(), true);
    engines.stream().skip(1).forEach(twin -> next.start(twin.asCluster(), pace.hopNanos(), false));
  }

  /// Stops the story without a caption.
  @Override
  public void close() {
    var current = playback;
    if (current != null) {
      current.isCancelled = true;
      playback = null;
    }
  }

  /// One playing of a story, with a thread for each cluster.
  private static final class Playback {
    final Story story;
    final AtomicReference<@Nullable Phrase> caption = new AtomicReference<>();
    boolean hasStarted;
    volatile boolean hasEnded;
    volatile boolean isCancelled;

    Playback(Story story) {
      this.story = story;
    }

    void start(Cluster cluster, long hopNanos, boolean isMain) {
      try (var thread = new SerialExecutor("hearsay-story")) {
        var _ =
            thread.submit(
                () -> {
                  play(cluster, hopNanos, isMain ? caption::set : _ -> {});
                  if (isMain) {
                    hasEnded = true;
                  }
                  return story;
                });
      }
    }

    private void play(Cluster cluster, long hopNanos, Consumer<Phrase> captions)
        throws InterruptedException {
      var steps = story.steps();
      captions.accept(TEXTS.phrase("story.start"));
      try {
        // The slider's command may still be queued, and the first step must already be slow.
        cluster.time().setHopNanos(hopNanos);
        cluster.manual().setOn(true);
        var player = new StoryStepper(cluster, story);
        while (player.hasNext()) {
          var step = steps.get(player.played());
          captions.accept(
              TEXTS.phrase("story.step", player.played() + 1, steps.size(), step.toString()));
          pause(cluster);
          player.next();
          pause(cluster);
        }
        captions.accept(TEXTS.phrase("story.end"));
      } catch (CancellationException e) {
        // Nobody reads the captions of a cancelled story.
      } catch (StoryException | RuntimeException e) {
        captions.accept(TEXTS.phrase("story.stopped", String.valueOf(e.getMessage())));
      }
    }

    /// Waits in cluster time, so that pausing or slowing the cluster does the same to the story.
    private void pause(Cluster cluster) throws InterruptedException {
      long endNanos = cluster.nowNanos() + PAUSE_HOPS * cluster.clock().hopClusterNanos();
      do {
        Thread.sleep(POLL_MILLIS);
        if (isCancelled) {
          throw new CancellationException();
        }
      } while (cluster.nowNanos() < endNanos);
    }
  }
}
