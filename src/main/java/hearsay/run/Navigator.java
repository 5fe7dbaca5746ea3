package hearsay.run;

import hearsay.base.text.Texts;
import hearsay.story.Story;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// *Back* and *Next*. Over steps that have happened, both only move through a journal. Its methods
/// belong in a press.
record Navigator(
    Script script,
    LiveClusters clusters,
    Launcher launcher,
    RunQueue queue,
    Supplier<RunListener> listener) {
  private static final Texts TEXTS = Texts.of(Navigator.class);

  void back() {
    var place = script.place();
    var run = place.run();
    if (run.stepsBefore(place.position()) > 0) {
      int taken = place.taken() - 1;
      var replaced = run.replaced.get(taken);
      if (replaced != null) {
        show(replaced, taken);
      } else {
        show(taken == run.planned() && script.hasPlanLeft() ? run.withoutImprovised() : run, taken);
      }
    } else if (script.previous().isPresent()) {
      returnTo(script.previous().get());
    } else {
      listener.get().say(TEXTS.phrase(run.journal().begin() > 0 ? "back.forgotten" : "back.none"));
    }
  }

  /// Shows an earlier scene where it was left.
  private void returnTo(Slot slot) {
    var run = runToShow(slot).orElse(null);
    if (run != null) {
      script.moveBefore(run, run.exit < 0 ? run.taken() : run.exit);
      script.endDetour();
      listener.get().moved();
    } else {
      start(slot, slot.replay, script::endDetour);
    }
  }

  /// Returns a scene's run, unless the scene must be played again: because the run is gone, or
  /// because a story is being compared and the run has no other side.
  private Optional<Run> runToShow(Slot slot) {
    var run = script.runOf(slot);
    var alone =
        run.filter(it -> it.counterpart().isEmpty() && it.scene().isStory() && !it.isImprovised());
    if (alone.isPresent() && launcher.keepsComparison(alone.get().scene().setup())) {
      slot.keepStepsOf(alone.get());
      return Optional.empty();
    }
    return run;
  }

  private void start(Slot slot, Replay replay, Runnable then) {
    int exit = slot.isLeft ? Math.max(slot.replay.planned(), replay.steps().size()) : -1;
    launcher
        .pastObstacle()
        .ifPresentOrElse(
            listener.get()::refuse,
            () -> launcher.startAgain(launcher.launch(slot, replay, run -> run.exit = exit), then));
  }

  /// Returns false if no step or scene follows.
  boolean next() {
    var place = script.place();
    var run = place.run();
    int taken = place.taken();
    var scene = script.next(taken).orElse(null);
    if (scene != null) {
      runToShow(scene)
          .ifPresentOrElse(
              later -> show(later, 0),
              () -> start(scene, Replay.startOf(scene.replay.scene()), () -> {}));
    } else if (taken < run.taken() && (taken >= run.hurried || run.isImprovised())) {
      script.moveBefore(run, taken + 1);
      listener.get().passed(run.stepsBefore(place.position()));
    } else if (!run.isImprovised() && taken < run.scene().steps().size()) {
      launcher.continueHere(/* isReplacing= */ false, () -> queue.submit(this::playPlanned));
    } else {
      return false;
    }
    return true;
  }

  /// Plays the scene's next step, together with those that are concurrent with it.
  private void playPlanned() {
    var run = script.live();
    var steps = run.scene().steps();
    if (run.planned() > run.taken()) {
      listener.get().say(TEXTS.phrase("story.stuck"));
      return;
    }
    var group = Story.firstGroup(steps.subList(run.planned(), steps.size()));
    var timing = new StoryTiming(clusters.engines());
    var wait = timing.longestWait(group);
    run.setPlanned(run.planned() + group.size());
    queue.start(
        new Job<>(
            Job.Kind.ALONE,
            TEXTS.get("story.playing"),
            () -> clusters.patience().plus(wait),
            () -> {
              timing.hurry();
              timing.play(group);
              return CompletableFuture.completedFuture(group);
            },
            new Callback<>(
                _ -> {},
                cause -> {
                  run.setPlanned(Math.min(run.planned(), run.taken())); // the rest stays unplayed
                  listener.get().failed(RunListener.Failure.STEP, cause);
                })));
  }

  /// Returns to the replaced run if the action that was to replace it has been refused.
  void returnIfRefused(Run run) {
    var replaced = run.replaced.remove(run.taken());
    if (replaced != null && script.isLive()) {
      show(replaced, run.taken());
    }
  }

  private void show(Run run, int taken) {
    script.moveBefore(run, taken);
    listener.get().moved();
  }
}
