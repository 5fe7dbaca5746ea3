package hearsay.cli.rule;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.cli.window.LabLauncher;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.PulseListener;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.verify.rule.LiveStory;
import hearsay.verify.rule.Story;
import hearsay.verify.rule.StoryException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Plays a story in the window at lecture speed, with a caption for each step.
final class StoryWindow {
  private static final Texts TEXTS = Texts.of(StoryWindow.class);

  private StoryWindow() {}

  /// Blocks until the window is closed.
  static void open(Rule rule, Story story, PrintWriter out, PrintWriter err)
      throws IOException, InterruptedException {
    new LabLauncher(LabOptions.of(rule, story.nodes()), out, err)
        .run(window -> start(window.viewModel(), story));
  }

  /// Starts the story on another thread. Must be called on the JavaFX thread.
  private static void start(LabViewModel lab, Story story) {
    var caption = new AtomicReference<@Nullable Phrase>();
    lab.pulses().add(new StepCaptions(lab.captions(), caption));
    var firstFrame = new CountDownLatch(1);
    lab.pulses().add(_ -> firstFrame.countDown());
    lab.pace().setHopNanos(PaceScale.LECTURE_NANOS);
    var cluster = lab.cluster();
    try (var thread = new SerialExecutor("hearsay-story")) {
      var _ =
          thread.submit(
              () -> {
                firstFrame.await();
                // The slider's command is only queued, and the first step must already be slow.
                cluster.time().setHopNanos(PaceScale.LECTURE_NANOS);
                play(new LiveStory(cluster, story), story, caption::set);
                return story;
              });
    }
  }

  private static void play(LiveStory player, Story story, Consumer<Phrase> captions)
      throws InterruptedException {
    var steps = story.steps();
    captions.accept(TEXTS.phrase("window.start"));
    try {
      player.play(
          position ->
              captions.accept(
                  TEXTS.phrase(
                      "window.step", position, steps.size(), steps.get(position - 1).toString())));
      captions.accept(TEXTS.phrase("window.end"));
    } catch (StoryException | RuntimeException e) { // usually the user has changed the cluster
      captions.accept(TEXTS.phrase("window.stopped", String.valueOf(e.getMessage())));
    }
  }

  /// Shows the player's captions, and withdraws one when a message arrives, so that the message bar
  /// can explain the merge.
  private static final class StepCaptions implements PulseListener {
    private final Captions captions;
    private final AtomicReference<@Nullable Phrase> pending;
    private String shown = "";

    StepCaptions(Captions captions, AtomicReference<@Nullable Phrase> pending) {
      this.captions = captions;
      this.pending = pending;
    }

    @Override
    public void onFrame(ShownMoment showing) {
      if (showing.fresh().stream().anyMatch(it -> it.event() instanceof FrameDelivered)) {
        captions.withdraw(shown);
      }
      var next = pending.getAndSet(null);
      if (next != null) {
        shown = next.toString();
        captions.showText(next);
      }
    }
  }
}
