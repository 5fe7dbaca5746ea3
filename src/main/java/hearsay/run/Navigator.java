package hearsay.run;

import hearsay.base.text.Texts;
import hearsay.journal.verdict.Settling;
import hearsay.story.Press;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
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
    if (script.unwrittenPress().isPresent()) {
      script.setUnwrittenPress(null);
    } else if (script.said() > run.saidAtOnce(place.taken())) {
      run.slot.setSaid(place.taken(), script.said() - 1);
    } else if (run.slot.isEntry(place.taken())
        && run.isBareVariation()
        && script.previous().isPresent()) {
      discardVariation();
    } else if (run.stepsBefore(place.position()) > 0) {
      int taken = run.pressBefore(place.taken());
      if (taken < run.planned()) { // an improvised step returns to the words that it interrupted
        run.slot.setSaid(taken, script.wordsAfter(taken));
      }
      var replaced = run.replaced.get(taken);
      if (replaced != null) {
        show(replaced, taken);
      } else {
        show(taken == run.planned() && script.hasPlanLeft() ? run.withoutImprovised() : run, taken);
      }
    } else if (script.previous().filter(this::mayShow).isPresent()) {
      returnTo(script.previous().get());
    } else {
      listener.get().say(TEXTS.phrase(run.journal().begin() > 0 ? "back.forgotten" : "back.none"));
    }
  }

  private boolean mayShow(Slot earlier) {
    return !listener.get().hasAudience()
        || earlier.story().equals(script.story())
        || earlier.story().scenes().isEmpty();
  }

  /// Returns to the place at which the user changed the setup.
  void discardVariation() {
    script.place().run().slot.setDetour(true);
    script.previous().ifPresent(this::returnTo);
  }

  /// Shows an earlier scene where the user left it for another, or else at its end.
  private void returnTo(Slot slot) {
    var run = runToShow(slot).orElse(null);
    boolean isAsPlanned =
        run == null
            ? slot.exit().isEmpty() && slot.replay().improvised().isEmpty()
            : run.exit().isEmpty() && !run.isImprovised();
    if (isAsPlanned && slot.scene().isStory()) {
      jump(slot, sceneOf(slot).presses().getLast());
    } else if (run != null) {
      showExit(run);
      script.endDetour();
    } else {
      start(slot, slot.replay(), script::endDetour);
    }
  }

  private void showExit(Run run) {
    run.exit()
        .filter(it -> it.taken() <= run.planned())
        .ifPresent(it -> run.slot.setSaid(it.taken(), it.said()));
    show(run, run.takenAtExit());
  }

  /// Discards the open recordings, and shows the place from which they were opened.
  void closeRecordings() {
    var closed = script.openRecordings();
    var behind = closed.stream().findFirst().map(script::before).flatMap(this::runToShow);
    behind.ifPresentOrElse(this::showExit, () -> show(script.live(), Integer.MAX_VALUE));
    script.discard(closed);
  }

  /// Plays a scene again from its own setup, if the comparison that has just ended had changed it.
  void restoreScene() {
    var shown = script.place();
    var place = shown.run().scene().isStory() ? shown : new Run.Place(script.live(), Script.END);
    var run = place.run();
    if (run.isAdapted() || script.live().isAdapted()) {
      run.slot.keepStepsOf(run);
      start(run.slot, Replay.of(run, place.taken()).orElseThrow().in(run.slot.scene()), () -> {});
    }
  }

  /// Discards what the user has improvised in an unfinished story, and then runs `then`.
  void returnToStory(Runnable then) {
    script.outline().left().ifPresent(this::returnTo);
    queue.submit(() -> {
      var run = script.place().run();
      var outline = script.outline();
      if (outline.isAside() && outline.left().isEmpty()) {
        var replaced =
            Optional.ofNullable(run.replaced.get(run.planned())).filter(it -> !it.isImprovised());
        show(replaced.orElseGet(run::withoutImprovised), run.planned());
      }
      then.run();
    });
  }

  /// Tells the class of a [#returnToStory], unless it has failed.
  void announce(UnwrittenPress.Return undone) {
    if (!script.outline().returnsAtNext()) {
      finishGossip(script.place());
      queue.submit(() -> script.setUnwrittenPress(undone));
    }
  }

  /// Shows a press of a scene. If no run of it has come that far, it plays the steps up to there
  /// without the message delay.
  void jump(Slot slot, Press press) {
    var run = runToJumpIn(slot);
    if (run.filter(
            it ->
                press.taken() <= Math.min(it.planned(), it.taken())
                    && (press.taken() >= it.forgotten() || !it.scene().isStory()))
        .isPresent()) {
      slot.setSaid(press.taken(), press.said());
      show(run.get(), press.taken());
    } else {
      var scene = sceneOf(slot);
      run.ifPresent(slot::keepStepsOf);
      start(slot, Replay.upTo(scene, press), () -> {});
    }
  }

  private Optional<Run> runToJumpIn(Slot slot) {
    var shown = script.place().run();
    return shown.slot.equals(slot) ? Optional.of(shown) : runToShow(slot);
  }

  /// The scene whose presses a [#jump] counts. A comparison or a refusal may have left out steps.
  private Scene sceneOf(Slot slot) {
    return runToJumpIn(slot).map(Run::scene).orElse(slot.scene());
  }

  /// Returns a scene's run, unless the scene must be played again: because the run is gone, because
  /// it lacks the other side of a comparison, or because it was changed for one that has ended.
  private Optional<Run> runToShow(Slot slot) {
    var run = script.runOf(slot).orElse(null);
    if (run == null || run.counterpart().isPresent()) {
      return Optional.ofNullable(run);
    }
    return (slot.comparison().isPresent() || run.isAdapted()) && slot.keepStepsOf(run)
        ? Optional.empty()
        : Optional.of(run);
  }

  private void start(Slot slot, Replay replay, Runnable then) {
    int taken = Math.max(slot.replay().planned(), replay.steps().size());
    var exit = slot.exit().map(it -> new Exit(taken, it.said(), it.dropsRest())).orElse(null);
    launcher
        .pastObstacle()
        .ifPresentOrElse(
            listener.get()::refuse,
            () ->
                launcher.startAgain(launcher.launch(slot, replay, run -> run.setExit(exit)), then));
  }

  /// Returns false if no step or scene follows.
  boolean next() {
    var place = script.place();
    var run = place.run();
    if (script.outline().refusal().isPresent()) {
      run.skipRefused();
    }
    int taken = place.taken();
    var scene = script.next(taken).orElse(null);
    boolean endsScene = script.outline().endsSceneAtNext();
    script.setUnwrittenPress(null);
    if (endsScene) {
      script.setUnwrittenPress(UnwrittenPress.End.OF_SCENE);
    } else if (script.said() < script.wordsAfter(taken)) {
      run.slot.setSaid(taken, script.said() + 1);
      finishGossip(place);
    } else if (scene != null) {
      jump(scene, scene.scene().presses().getFirst());
    } else if (taken < run.taken() && (taken >= run.hurried() || run.isImprovised())) {
      int target = run.pressAfter(taken);
      if (taken < run.planned()) {
        run.slot.setSaid(target, 0);
      }
      script.moveBefore(run, target);
      listener.get().passed(target - 1 - run.forgotten());
    } else if (!run.isImprovised() && taken < run.scene().steps().size()) {
      launcher.continueHere(/* isReplacing= */ false, () -> queue.submit(this::playPlanned));
    } else {
      return false;
    }
    return true;
  }

  /// Words are about the outcome of the step before them, however soon they follow it.
  private void finishGossip(Run.Place place) {
    boolean isHeld = place.run().isHeld(place.taken());
    if (!script.isLive()) {
      show(place.run(), place.taken());
      // A discarded improvisation leaves a run that ends in the middle of the gossip.
      if (place.taken() == place.run().taken()
          && !isHeld
          && !Settling.isPlayedOut(script.place().snapshot())
          && launcher.obstacle().isEmpty()) {
        launcher.continueHere(/* isReplacing= */ false, () -> queue.submit(this::settle));
      }
    } else if (!isHeld && !clusters.engines().stream().allMatch(GossipWait::isPlayedOut)) {
      settle();
    }
  }

  private void settle() {
    play(script.live().planned(), queue.laterPress());
  }

  /// Plays the steps of the scene's next press.
  private void playPlanned() {
    var run = script.live();
    var press = run.presses().get(Press.indexAt(run.presses(), run.planned() + 1, 0));
    playUpTo(press.taken(), queue.laterPress());
  }

  /// Plays the scene's steps until `count` of them are taken.
  ///
  /// @param isUrgent whether gossip must go on at full speed
  void playUpTo(int count, BooleanSupplier isUrgent) {
    var run = script.live();
    if (run.planned() > run.taken()) {
      listener.get().say(TEXTS.phrase("story.stuck"));
      return;
    }
    run.slot.setSaid(run.planned(), script.said());
    play(count, isUrgent);
  }

  private void play(int wanted, BooleanSupplier isUrgent) {
    var run = script.live();
    var steps = run.scene().steps();
    int played = run.planned();
    var timing = new StoryTiming(clusters.engines());
    var wait = timing.longestWait(steps, played, wanted);
    run.setPlanned(wanted);
    queue.start(
        new Job<>(
            Job.Kind.ALONE,
            TEXTS.get("story.playing"),
            () -> clusters.patience().plus(wait),
            () -> {
              timing.playPress(steps, played, wanted, isUrgent);
              return CompletableFuture.completedFuture(steps);
            },
            new Callback<>(
                _ -> {},
                cause -> {
                  launcher.stopPlaying(run, wanted, cause);
                })));
  }

  /// Returns to the replaced run if the action that was to replace it has been refused.
  ///
  /// @param unwrittenPress the one that was shown before the action, after `taken` steps
  void returnIfRefused(Run run, Optional<UnwrittenPress> unwrittenPress, int taken) {
    var replaced = run.replaced.remove(run.taken());
    if (replaced != null && script.isLive()) {
      show(replaced, run.taken());
    }
    if (run.taken() == taken) {
      unwrittenPress.ifPresent(script::setUnwrittenPress);
    }
  }

  void show(Run run, int taken) {
    script.moveBefore(run, taken);
    listener.get().moved();
  }
}
