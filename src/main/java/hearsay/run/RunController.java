package hearsay.run;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Cue;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.Renaming;
import hearsay.story.Story;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The one owner of a run. The window, stories, lessons, comparisons and reruns all submit to it,
/// and every press happens once, in the order in which it was made.
///
/// Each command is a press of [RunQueue]. A caller whose command depends on the state of the run
/// reads that state inside [#submit], where all earlier presses have finished.
///
/// A controller is confined to one thread, which must call [#poll]. No method blocks except
/// [#close], unless the controller is [#headless].
public final class RunController implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(RunController.class);

  private final boolean isHeadless;
  private final RunQueue queue;
  private final Script script;
  private final LiveClusters clusters;
  private final Launcher launcher;
  private final Navigator navigator;
  private RunListener listener = new RunListener() {};

  /// Takes steps, or changes a setting. It runs on another thread, and may block.
  public interface Action<T> {
    T run(StepTargets sides) throws Exception;
  }

  private RunController(List<Engine> running, ClusterSettings setup, boolean isHeadless) {
    this.isHeadless = isHeadless;
    Executor executor = isHeadless ? Runnable::run : setup.host().scheduler();
    queue =
        new RunQueue(
            executor, setup.host().scheduler()::nanoTime, message -> listener.say(message));
    clusters = new LiveClusters(running, setup, queue, executor);
    var journal = running.isEmpty() ? new Journal(() -> 0) : running.getFirst().journal();
    script = new Script(Run.of(setup, journal, null));
    launcher = new Launcher(script, clusters, () -> listener);
    navigator = new Navigator(script, clusters, launcher, queue, () -> listener);
  }

  /// Takes over a running cluster, and becomes responsible for closing it.
  public RunController(Engine cluster) {
    this(List.of(cluster), cluster.settings(), false);
  }

  /// Creates a controller without a cluster, whose [#setup] is `defaults` until one starts.
  public RunController(ClusterSettings defaults) {
    this(List.of(), defaults, false);
  }

  /// Creates a controller that works on its caller's thread. Each press is over when it returns.
  public static RunController headless(Engine cluster) {
    return new RunController(List.of(cluster), cluster.settings(), true);
  }

  public static RunController headless(ClusterSettings defaults) {
    return new RunController(List.of(), defaults, true);
  }

  public void setListener(RunListener next) {
    listener = next;
  }

  // The state

  public Script script() {
    return script;
  }

  /// The running cluster, if there is one, and then that of a comparison.
  public List<Engine> engines() {
    return clusters.engines();
  }

  /// The features that all running clusters support.
  public Capabilities abilities() {
    return clusters.abilities();
  }

  /// The settings with which the main cluster started, or the defaults.
  public ClusterSettings settings() {
    return clusters.settings();
  }

  /// The setup that the steps up to the [#basis] have led to.
  public ClusterSettings setup() {
    return settings().at(basis());
  }

  /// The main cluster's present state, which is empty if none is running.
  public ClusterSnapshot latest() {
    return script.live().journal().latest();
  }

  /// The state from which a step would start: the one shown, unless it has an [#obstacle].
  public ClusterSnapshot basis() {
    return isInPast() ? script.place().snapshot() : latest();
  }

  /// The [#basis] of a comparison's other side.
  public Optional<ClusterSnapshot> otherBasis() {
    var place = script.place();
    return isInPast()
        ? place.run().counterpartAt(place.position()).map(Run.Place::snapshot)
        : script.live().counterpart().map(other -> other.journal().latest());
  }

  private boolean isInPast() {
    return !script.isLive() && obstacle().isEmpty();
  }

  /// Returns why no step can be taken at the place shown; empty if one can.
  public Optional<String> obstacle() {
    return launcher.obstacle();
  }

  public Optional<Variant> comparison() {
    return Optional.ofNullable(launcher.variant());
  }

  /// Whether a scene with this setup would end the comparison.
  public boolean endsComparison(ClusterSettings setup) {
    return comparison().isPresent() && !launcher.keepsComparison(setup);
  }

  /// Whether any press is unfinished.
  public boolean isBusy() {
    return queue.isBusy();
  }

  public boolean isStarting() {
    return clusters.isStarting();
  }

  /// The label of a slow press; empty if there is none.
  public String progress() {
    return queue.progress();
  }

  // The order

  /// Runs the callbacks of finished presses, and the presses whose turn has come.
  public void poll() {
    queue.poll();
  }

  /// Runs `press` once all earlier presses have finished, which may be at once. The commands that
  /// it issues come before all later presses.
  public void submit(Runnable press) {
    queue.submit(press);
    finishIfHeadless();
  }

  /// Like [#submit], but earlier steps may still be in progress. The press must therefore leave
  /// reading the cluster to its [Action].
  public void submitStep(Runnable press) {
    queue.submitStep(press);
    finishIfHeadless();
  }

  private void finishIfHeadless() {
    if (isHeadless) {
      poll();
    }
  }

  /// Makes later presses wait for something that is being loaded, such as a file.
  public <T> void await(CompletableFuture<T> loading, Callback<T> callback) {
    submit(() ->
        queue.start(
            new Job<>(Job.Kind.ALONE, "", () -> LiveClusters.STEP_LIMIT, () -> loading, callback)));
  }

  // Steps

  /// Takes steps at the place shown. In the past, the run first continues from there on new nodes.
  ///
  /// @param label the [#progress] text
  public <T> void act(String label, Action<T> action, Callback<T> callback) {
    actHere(label, sides -> CompletableFuture.completedFuture(action.run(sides)), callback);
  }

  /// Takes an update or a read. Later steps do not wait for a slow node's answer, but *Back* does.
  public void update(Step step, Callback<Optional<Detail>> callback) {
    actHere("", sides -> sides.start(step), callback);
  }

  private <T> void actHere(String label, Action<CompletableFuture<T>> steps, Callback<T> callback) {
    Action<CompletableFuture<T>> action =
        sides -> {
          sides.holdLateLogs(false);
          return steps.run(sides);
        };
    submitStep(() -> {
      if (script.isLive()) {
        script.live().beginAction();
        start(Job.Kind.STEP, label, action, callback);
      } else {
        submit(() -> actInPast(label, action, callback));
      }
    });
  }

  private <T> void actInPast(
      String label, Action<CompletableFuture<T>> action, Callback<T> callback) {
    var unwrittenPress = script.unwrittenPress();
    int taken = script.place().taken();
    launcher.continueHere(
        /* isReplacing= */ true,
        () -> {
          var run = script.live();
          run.beginAction();
          var restoring =
              callback.after(() -> navigator.returnIfRefused(run, unwrittenPress, taken));
          start(Job.Kind.ALONE, label, action, restoring);
        });
  }

  /// Runs an action on the running clusters, if there are any, whatever place is shown.
  public <T> void actLive(String label, Action<T> action, Callback<T> callback) {
    submitStep(() -> {
      if (!engines().isEmpty()) {
        start(
            Job.Kind.STEP,
            label,
            sides -> CompletableFuture.completedFuture(action.run(sides)),
            callback);
      }
    });
  }

  private <T> void start(
      Job.Kind kind, String label, Action<CompletableFuture<T>> action, Callback<T> callback) {
    var sides = new StepTargets(engines());
    noteStage();
    queue.start(new Job<>(kind, label, clusters::patience, () -> action.run(sides), callback));
  }

  /// Takes back the latest words or step, or else shows the end of the previous scene.
  public void back() {
    submit(navigator::back);
  }

  /// Goes on to the next words, step or scene. If there is none, it runs `atEnd`. After an
  /// improvisation, it does what [#returnToStory] does instead, and says what it has undone.
  public void next(Runnable atEnd) {
    submit(() -> {
      var outline = script.outline();
      if (outline.returnsAtNext()) {
        var undone =
            outline.left().isPresent()
                ? new UnwrittenPress.Return(0, List.of(), isComparingStory())
                : UnwrittenPress.Return.from(script.place().run(), isComparingStory());
        returnToStory();
        submit(() -> navigator.announce(undone));
      } else if (!navigator.next()) {
        atEnd.run();
      }
    });
  }

  /// Plays the next planned steps of the running cluster, even if they are only a part of a press.
  void play(int steps, boolean isUrgent) {
    submit(() -> navigator.playUpTo(script.live().planned() + steps, () -> isUrgent));
  }

  /// Shows that the story has ended, until the next move or step.
  public void showEnd() {
    submit(() -> script.setUnwrittenPress(UnwrittenPress.End.OF_STORY));
  }

  /// Makes *Next* show the end of the scene that is now shown, before it goes on to the next one.
  /// *Back* leads from its start to what the user had before the story.
  public void giveSceneAlone() {
    submit(script::giveSceneAlone);
  }

  /// Whether [#returnToStory] would change anything.
  public boolean canReturnToStory() {
    return script.outline().isAside() || isComparingStory();
  }

  private boolean isComparingStory() {
    var run = script.place().run();
    return run.counterpart().isPresent() && (run.scene().isStory() || script.outline().isAside());
  }

  /// Discards the improvised steps and scenes, ends a comparison, and shows where the user left the
  /// story.
  public void returnToStory() {
    submit(() -> {
      if (isComparingStory()) {
        launcher.endComparison();
        navigator.returnToStory(navigator::restoreScene);
      } else {
        navigator.returnToStory(() -> {});
      }
    });
  }

  /// Shows the start of one of the [Outline#scenes] as they are now, and discards what was
  /// improvised.
  public void goToScene(int index) {
    var slot = script.outline().slot(index);
    goTo(slot, slot.scene().presses().getFirst());
  }

  /// Shows one of the [Run#presses] of the run that is now shown, and discards what was improvised.
  public void goToPress(Press press) {
    goTo(script.place().run().slot, press);
  }

  private void goTo(Slot slot, Press press) {
    Runnable jump =
        () -> {
          if (script.slotsOfStory().contains(slot)) {
            navigator.jump(slot, press);
          }
        };
    submit(() -> {
      if (slot.scene().source() == null) {
        jump.run();
      } else {
        navigator.returnToStory(jump);
      }
    });
  }

  /// Shows the moment after `taken` of the steps that the run shown has taken, planned or not.
  public void goToStep(int taken) {
    submit(() -> navigator.show(script.place().run(), taken));
  }

  /// Continues the live run on new nodes from a position, and forgets what followed it.
  ///
  /// @param change may alter the gossip settings
  public void continueFrom(long position, UnaryOperator<ClusterSettings> change, Runnable done) {
    submit(() -> {
      var run = script.live();
      var from = new Run.Place(run, Math.min(position, run.journal().end()));
      launcher.resume(from, change, /* isReplacing= */ false, done);
    });
  }

  // Scenes

  /// Begins a scene after the place shown. A comparison goes on if it suits the setup.
  public void begin(Scene scene, Callback<Run> callback) {
    submit(() ->
        launcher.start(launcher.launch(new Slot(scene), Replay.startOf(scene), _ -> {}), callback));
  }

  /// Begins a scene without a comparison.
  public void beginAlone(Scene scene, Callback<Run> callback) {
    submit(() -> begin(scene, clusters.factory(), callback));
  }

  /// Begins a scene on another engine, without a comparison.
  public void begin(Scene scene, ClusterFactory engine, Callback<Run> callback) {
    submit(() ->
        launcher.start(
            new Launcher.Launch(new Slot(scene), Replay.startOf(scene), engine, null, _ -> {}),
            callback));
  }

  /// Adds the scenes of a story after the place shown, and begins the first. Only a story without
  /// `scene:` lines is played on both sides of a comparison, unless that would turn off its
  /// quorums.
  ///
  /// @param base see [Story#setup]
  public void open(Lecture lecture, Function<Story, ClusterSettings> base, Callback<Run> callback) {
    var scenes = Scene.of(lecture, base);
    var first = new Slot(scenes.getFirst());
    first.story().set(lecture, scenes);
    Consumer<Run> arrange = run -> script.open(run, scenes.subList(1, scenes.size()));
    var setup = first.scene().setup();
    submit(() -> {
      var compared = comparison().map(it -> it.mainSettings(setup)).orElse(setup);
      boolean mayCompare =
          !lecture.hasSceneLines() && compared.consistency().equals(setup.consistency());
      launcher.start(launcher.launch(first, first.replay(), mayCompare, arrange), callback);
    });
  }

  /// Writes all scenes of the story shown. It belongs in a press.
  public StoryDraft draft() {
    noteStage();
    return DraftWriter.write(script);
  }

  /// See [RunListener#stage].
  public Optional<Cue.Show> stage() {
    return listener.stage();
  }

  private void noteStage() {
    stage().filter(_ -> script.isLive()).ifPresent(script.live()::noteStage);
  }

  /// Replaces the story shown by an edited [#draft], and returns to the same place in it.
  public void revise(
      Lecture edited, Function<Story, ClusterSettings> base, Callback<Run> callback) {
    var scenes = Scene.of(edited, base);
    var slots = scenes.stream().map(Slot::new).toList();
    Consumer<Run> arrange =
        _ -> {
          script.story().set(edited, scenes);
          script.replaceStory(slots);
        };
    submit(() -> {
      var position = draft().positionIn(edited);
      var scene = scenes.get(position.scene());
      var replay = Replay.upTo(scene, scene.presses().get(position.press()));
      boolean isSameScene = position.scene() == script.outline().index();
      launcher.start(
          launcher.launch(slots.get(position.scene()), replay, isSameScene, arrange), callback);
    });
  }

  /// Makes the scene shown the first of a new story. *Back* still leads to the earlier ones.
  public void beginStory() {
    submit(script::beginStory);
  }

  /// Adds a recording after the place shown, and shows it. The cluster keeps running.
  public void open(Run recording) {
    submit(() -> {
      script.open(recording, List.of());
      script.moveTo(recording, recording.start());
      listener.opened();
    });
  }

  /// Returns from the open recordings to what was shown before, and starts a cluster if none runs.
  public void closeRecordings() {
    submit(() -> {
      navigator.closeRecordings();
      if (engines().isEmpty()) {
        begin(Scene.of(settings()), launcher.reporting(() -> {}));
      }
    });
  }

  /// Rewinds the scene of a story. Anywhere else, it begins a scene with the current setup.
  public void startOver() {
    submit(() -> {
      var scene = script.place().run().scene();
      if (scene.isStory() && (scene.presses().size() > 1 || !scene.title().isEmpty())) {
        launcher.startAgain(
            launcher.launch(slotToRepeat(scene), Replay.startOf(scene), _ -> {}),
            () -> listener.say(TEXTS.phrase("scene.rewound")));
      } else {
        // After Back, the scene shown may have another seed than the running cluster.
        var rounds = basis().rounds();
        var setup = rounds.isOn() ? setup().withSeed(rounds.seed()) : setup();
        begin(Scene.of(setup), launcher.reporting(() -> {}));
      }
    });
  }

  /// Plays the steps up to the place shown again with another setup. *Back* returns at once, and so
  /// does *Next* in a lecture. Anywhere else, *Next* first plays the later steps.
  ///
  /// @param change derives the new setup from the scene's, or throws an [IllegalArgumentException]
  ///   that tells the user why it cannot
  /// @param otherwise takes the reason why the steps cannot be played; empty if there are none
  public void vary(
      UnaryOperator<ClusterSettings> change, Runnable done, Consumer<String> otherwise) {
    submit(() -> {
      var run = script.place().run();
      boolean isEmpty = run.taken() == 0 && run.scene().source() == null && !run.isTrial();
      if (isEmpty || run.scene().kind() == Scene.Kind.LESSON || !abilities().isBuiltIn()) {
        otherwise.accept("");
        return;
      }
      Replay variation;
      try {
        var replay =
            replay().orElseThrow(() -> new IllegalArgumentException(TEXTS.get("variation.large")));
        variation =
            replay.variation(change.apply(replay.scene().setup()), !script.outline().isInLecture());
      } catch (IllegalArgumentException unsuited) {
        otherwise.accept(Callback.reason(unsuited));
        return;
      }
      Consumer<String> giveUp =
          reason -> {
            navigator.discardVariation();
            submit(() -> otherwise.accept(reason));
          };
      var slot = Slot.ofVariation(run, variation.scene(), variation.planned(), null);
      launcher.startAgain(
          launcher.launch(slot, variation, _ -> {}),
          () -> script.live().refusal().ifPresentOrElse(giveUp, done));
    });
  }

  /// Like the other overload, for other names of the nodes or sides. The [#draft] has them too.
  public void vary(Renaming names, Runnable done, Consumer<String> otherwise) {
    submit(() -> {
      var run = script.place().run();
      var obstacle = Cluster.obstacle(run.journal().latest(), settings());
      if (obstacle.isPresent()) {
        otherwise.accept(obstacle.get());
        return;
      }
      int taken = script.place().taken();
      boolean isLive = script.isLive();
      var plan = run.scene().steps();
      var scene =
          new Scene(
              Scene.Kind.USER,
              run.scene().setup().withNames(names.names().list()),
              names.entries(run.scene().isStory() ? plan.subList(0, run.planned()) : plan));
      launcher.resumeRenamed(
          run,
          Slot.ofVariation(run, scene, taken, names),
          names,
          () -> {
            if (!isLive) {
              navigator.show(script.live(), taken);
            }
            done.run();
          });
    });
  }

  /// Begins a comparison. Both sides play the steps up to the place shown, and *Next* plays the
  /// rest. If no story could hold those steps, both start over.
  public void compare(Variant variant) {
    submit(() -> {
      var setup = setup();
      var replay =
          replay()
              .filter(_ -> variant.otherEngine().isEmpty())
              // The quorums would apply from the start, where rounds do not allow them.
              .filter(it ->
                  setup.consistency().isEventual() || !it.scene().setup().gossipMode().hasRounds())
              .map(it -> it.comparing(setup, variant.otherSettings(setup)))
              .filter(it ->
                  it.scene().setup().rule() == setup.rule() && variant.suits(it.scene().setup()))
              .orElse(Replay.startOf(Scene.of(setup)));
      startComparison(replay, variant);
    });
  }

  /// Begins a comparison on fresh nodes with another setup.
  public void compare(ClusterSettings setup, Variant variant) {
    submit(() -> startComparison(Replay.startOf(Scene.of(setup)), variant));
  }

  private void startComparison(Replay replay, Variant variant) {
    var suited = variant.suits(replay.scene().setup()) ? variant : null;
    launcher.startAgain(
        new Launcher.Launch(
            slotToRepeat(replay.scene()), replay, clusters.factory(), suited, _ -> {}),
        () -> {});
  }

  /// A story's scene is played again in its place. If that would lose an improvised step, it gets a
  /// new place, so that *Back* can return to the old one.
  private Slot slotToRepeat(Scene scene) {
    var run = script.place().run();
    if (!scene.isStory()) {
      return run.isTrial() ? Slot.ofVariation(run, scene, -1, null) : new Slot(scene);
    }
    return run.isImprovised() ? new Slot(run.slot.scene()) : run.slot;
  }

  private Optional<Replay> replay() {
    var place = script.place();
    return abilities().isBuiltIn() ? Replay.of(place.run(), place.taken()) : Optional.empty();
  }

  /// Stops the other side of a comparison. The main cluster keeps running, unless the comparison
  /// had changed a story's scene.
  public void endComparison() {
    submit(() -> {
      if (comparison().isPresent()) {
        launcher.endComparison();
        navigator.restoreScene();
      }
    });
  }

  /// Closes all clusters, including any that are starting. Any thread may call this method.
  @Override
  public void close() {
    queue.close();
    clusters.close();
  }
}
