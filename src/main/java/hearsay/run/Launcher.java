package hearsay.run;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.OpenFiles;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.run.RunListener.Failure;
import hearsay.run.RunListener.Succession;
import hearsay.story.Renaming;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The two ways to a new cluster: starting a scene from its setup, and continuing a run from one of
/// its moments. Its methods belong in a press.
final class Launcher {
  private static final Texts TEXTS = Texts.of(Launcher.class);

  private final Script script;
  private final LiveClusters clusters;
  private final Supplier<RunListener> listener;
  private @Nullable Variant variant;

  /// A scene to start.
  ///
  /// @param replay the scene, and the steps that are played before it is shown
  /// @param variant the comparison, or null for none
  /// @param arrange gives the new run its place in the script, if it needs a special one
  record Launch(
      Slot slot,
      Replay replay,
      ClusterFactory engine,
      @Nullable Variant variant,
      Consumer<Run> arrange) {}

  Launcher(Script script, LiveClusters clusters, Supplier<RunListener> listener) {
    this.script = script;
    this.clusters = clusters;
    this.listener = listener;
  }

  @Nullable Variant variant() {
    return variant;
  }

  /// Whether both sides would differ as intended, with the same kind of rule as now.
  boolean keepsComparison(ClusterSettings setup) {
    var before = clusters.settings().rule();
    return variant != null
        && setup.rule().family() == before.family()
        && setup.rule().isCustom() == before.isCustom()
        && variant.suits(setup);
  }

  void endComparison() {
    if (variant != null) {
      setVariant(null);
      clusters.endComparison();
      listener.get().comparisonEnded();
    }
  }

  private void setVariant(@Nullable Variant next) {
    if (!Objects.equals(next, variant)) {
      variant = next;
      script.runs().forEach(run -> run.setCounterpart(null));
    }
  }

  /// Describes the start of a scene with the present engine and comparison. Entering another scene
  /// of a story ends the comparison.
  Launch launch(Slot slot, Replay replay, Consumer<Run> arrange) {
    var source = replay.scene().source();
    return launch(
        slot, replay, source == null || source.equals(script.live().scene().source()), arrange);
  }

  Launch launch(Slot slot, Replay replay, boolean mayCompare, Consumer<Run> arrange) {
    boolean isKept = mayCompare && keepsComparison(replay.scene().setup());
    var kept = slot.comparison().orElse(isKept ? variant : null);
    return new Launch(slot, replay, clusters.factory(), kept, arrange);
  }

  /// Starts a scene that was set up earlier, in today's surroundings.
  void startAgain(Launch launch, Runnable then) {
    var setup = launch.replay().scene().setup();
    var now = clusters.settings();
    var code = now.custom();
    if (setup.rule().isCustom()) {
      // Only the user may start a rule's program.
      if (code == null || code.rule() != setup.rule() || !code.name().equals(setup.ruleName())) {
        listener
            .get()
            .say(
                TEXTS.phrase(
                    "scene.rule", new ProcessNames.Verbatim(String.valueOf(setup.ruleName()))));
        return;
      }
      setup = setup.withRule(code);
    }
    start(launch, setup.withSurroundingsOf(now.withSeed(setup.seed())), reporting(then));
  }

  Callback<Run> reporting(Runnable then) {
    return new Callback<>(_ -> then.run(), cause -> listener.get().failed(Failure.START, cause));
  }

  void start(Launch launch, Callback<Run> callback) {
    start(launch, launch.replay().scene().setup(), callback);
  }

  private void start(Launch launch, ClusterSettings wanted, Callback<Run> callback) {
    boolean needsDiscovery = launch.replay().scene().needsDiscovery();
    var prepared = listener.get().prepare(wanted);
    var setup = needsDiscovery ? prepared.withSomeDiscovery() : prepared;
    var compared = launch.variant();
    var steps = launch.replay().steps();
    var refusal = new CompletableFuture<Exception>();
    clusters.replace(
        steps.isEmpty() ? Job.Kind.ANNOUNCED : Job.Kind.ALONE,
        TEXTS.get(
            !steps.isEmpty() ? "starting.again" : compared == null ? "starting" : "starting.two",
            setup.nodes()),
        setup.nodes() + steps.size(),
        started -> {
          if (compared == null) {
            started.add(launch.engine().start(setup));
          } else {
            var own = compared.mainSettings(setup);
            var other = compared.otherSettings(setup);
            OpenFiles.checkTogether(own, other);
            started.add(compared.otherEngine().orElse(launch.engine()).start(other));
            started.addFirst(launch.engine().start(own));
          }
          if (needsDiscovery && started.getFirst() instanceof Cluster main) {
            main.awaitDiscovery();
          }
          if (!steps.isEmpty()) {
            new StoryTiming(started)
                .playAll(launch.replay().stepsAndRest(), steps.size())
                .ifPresent(refusal::complete);
          }
        },
        new Callback<>(
            engines -> {
              var run = onStarted(launch, engines);
              var cause = Optional.of(refusal).filter(Future::isDone).map(Future::resultNow);
              cause.ifPresent(
                  it -> run.stopPlaying(launch.replay().planned(), Callback.reason(it)));
              callback.done().accept(run);
              cause.ifPresent(it -> listener.get().failed(Failure.STEP, it));
            },
            callback.failed()));
  }

  private Run onStarted(Launch launch, List<Engine> engines) {
    var journal = engines.getFirst().journal();
    var replay = launch.replay();
    var run = script.live().startedOver(launch.slot(), replay.scene(), journal);
    run.setPlanned(Math.min(replay.planned(), run.taken()));
    if (!StoryTiming.isManual(replay.scene().setup(), replay.steps())) {
      run.markHurried();
    }
    if (adapts(launch)) {
      run.markAdapted();
    }
    if (variant != null && launch.variant() == null && !script.live().scene().isStory()) {
      script.live().slot.setComparison(variant.otherEngine().isEmpty() ? variant : null);
    }
    launch.slot().setComparison(null);
    setVariant(launch.variant());
    run.setCounterpart(variant == null ? null : Run.of(engines.getLast().journal()));
    launch.slot().setSaid(replay.planned(), replay.said());
    launch.arrange().accept(run);
    script.setLive(run);
    listener.get().started(run.taken() == 0 ? Succession.FRESH : Succession.REPLAYED);
    return run;
  }

  /// See [Run#isAdapted].
  private static boolean adapts(Launch launch) {
    var scene = launch.replay().scene();
    var compared = launch.variant();
    return compared != null
        && scene.isStory()
        && !scene.withSetup(compared.mainSettings(scene.setup())).equals(launch.slot().scene());
  }

  /// Reports that a run could not play all of its first `wanted` planned steps.
  void stopPlaying(Run run, int wanted, Throwable cause) {
    run.stopPlaying(wanted, Callback.reason(cause));
    listener.get().failed(Failure.STEP, cause);
  }

  /// Continues a run on new nodes, on both sides if it belongs to the comparison.
  ///
  /// @param change may alter the gossip settings
  /// @param isReplacing whether *Back* must be able to return to what followed `from`
  void resume(
      Run.Place from, UnaryOperator<ClusterSettings> change, boolean isReplacing, Runnable then) {
    Consumer<Run> arrange =
        run -> {
          if (isReplacing) {
            script.replace(from, run);
          }
        };
    resume(from, from.run().slot, change, run -> run::journal, arrange, then);
  }

  /// Continues a run from its end as a variation, whose whole past has other names.
  void resumeRenamed(Run run, Slot variation, Renaming renaming, Runnable then) {
    var end = new Run.Place(run, run.journal().end());
    resume(end, variation, same -> same, it -> new RenamedPast(it, renaming), _ -> {}, then);
  }

  /// @param past gives the journal from which to continue a side's run, later and on any thread
  private void resume(
      Run.Place from,
      Slot slot,
      UnaryOperator<ClusterSettings> change,
      Function<Run, Supplier<Journal>> past,
      Consumer<Run> arrange,
      Runnable then) {
    var moment = from.snapshot();
    var setup = listener.get().prepare(change.apply(clusters.settings().at(moment)));
    var beside = from.run().counterpartAt(from.position());
    var other = beside.isEmpty() ? setup : Objects.requireNonNull(variant).otherSettings(setup);
    var ownPast = past.apply(from.run());
    var otherPast = past.apply(beside.orElse(from).run());
    clusters.replace(
        Job.Kind.ALONE,
        TEXTS.get("continuing"),
        setup.nodes(),
        started -> {
          if (beside.isPresent()) {
            OpenFiles.checkTogether(setup, other);
            started.add(Cluster.resume(otherPast.get(), beside.get().position(), other));
          }
          started.addFirst(Cluster.resume(ownPast.get(), from.position(), setup));
        },
        new Callback<>(
            engines -> {
              var run = continued(from, slot, engines.getFirst());
              setVariant(beside.isPresent() ? variant : null);
              beside.ifPresent(
                  it -> run.setCounterpart(continued(it, it.run().slot, engines.getLast())));
              arrange.accept(run);
              script.setLive(run);
              listener.get().started(Succession.CONTINUED);

              then.run();
            },
            cause -> listener.get().failed(Failure.CONTINUATION, cause)));
  }

  private static Run continued(Run.Place from, Slot slot, Engine cluster) {
    return from.run().continued(slot, cluster.journal(), from.position());
  }

  /// Returns why no step can be taken at the place shown; empty if one can.
  Optional<String> obstacle() {
    return script.isLive()
        ? Optional.empty()
        : pastObstacle().or(() -> Cluster.obstacle(script.place().snapshot(), clusters.settings()));
  }

  /// Returns why no cluster can start from any earlier moment.
  Optional<String> pastObstacle() {
    return listener
        .get()
        .pastLock()
        .or(() ->
            Optional.of(clusters.abilities())
                .filter(it -> !it.isBuiltIn())
                .map(it -> TEXTS.get("continue.engine", it.name())));
  }

  /// Makes the place shown the present, and then runs `then`. Otherwise it says why it cannot.
  void continueHere(boolean isReplacing, Runnable then) {
    var obstacle = obstacle();
    if (obstacle.isPresent()) {
      listener.get().refuse(obstacle.get());
    } else if (script.isLive()) {
      then.run();
    } else {
      var shown = script.place();
      // The timeline can stop in the middle of a step.
      var from = shown.run().between(shown.taken(), shown.position());
      resume(from, same -> same, isReplacing && script.hasMore(from), then);
    }
  }
}
