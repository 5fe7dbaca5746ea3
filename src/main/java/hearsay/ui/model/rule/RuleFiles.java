package hearsay.ui.model.rule;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.RuleFault;
import hearsay.journal.event.Topology;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.story.Lecture;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.steps.StoryPlayer;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.program.RuleSource;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// The commands that run a user's rule on the window's cluster, and the owner of their runners. A
/// file is open exactly as long as the cluster runs a version of it. Application thread only,
/// except for [#close].
public final class RuleFiles implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(RuleFiles.class);

  /// The fewest nodes for a story, so that healing the links afterwards shows some merges.
  private static final int MIN_STORY_NODES = 3;

  private final RunController run;
  private final ModeSwitch modes;
  private final ClusterChoice choice;
  private final StoryPlayer player;
  private final Captions captions;
  private final Notices notices;
  private final ReadOnlyObjectWrapper<@Nullable RuleStatus> status = new ReadOnlyObjectWrapper<>();
  private @Nullable String python;

  // A rule passes through these three stages. Whichever holds it must close it.
  private volatile @Nullable Loading loading;
  private volatile @Nullable LoadedRule starting;
  private volatile @Nullable Open open;

  /// The user's own size and topology, while a story's cluster has replaced them.
  private @Nullable Detour detour;

  private record Loading(
      RuleSource source, CompletableFuture<LoadedRule> result, Consumer<LoadedRule> then) {}

  private record Open(LoadedRule loaded, RuleWatch watch) {}

  private record Shape(int nodes, Topology topology) {}

  private record Detour(Shape own, Shape story) {}

  public RuleFiles(
      RunController run,
      ModeSwitch modes,
      ClusterChoice choice,
      StoryPlayer player,
      Captions captions,
      Notices notices) {
    this.run = run;
    this.modes = modes;
    this.choice = choice;
    this.player = player;
    this.captions = captions;
    this.notices = notices;
  }

  public static boolean isRuleFile(String name) {
    return RuleSource.isRuleFile(name);
  }

  /// The state of the open file; null if the cluster runs a built-in rule.
  public ReadOnlyObjectProperty<@Nullable RuleStatus> statusProperty() {
    return status.getReadOnlyProperty();
  }

  /// Sets the interpreter for the files that the user opens; null to search for one.
  public void usePython(@Nullable String interpreter) {
    python = interpreter;
  }

  /// Starts over with the rule in a file. Asks first if that disconnects external nodes.
  public void askToOpen(Path file) {
    run.submit(() -> {
      if (choice.gossip().allows(Rule.CUSTOM_COUNTER)) {
        load(RuleSource.ofFile(file, python), this::startFresh);
      }
    });
  }

  /// Starts over with the saved version of the open file.
  public void restart() {
    var current = open;
    if (current != null) {
      load(current.loaded().source(), this::startFresh);
    }
  }

  /// Opens the story of the verdict on a new cluster of the version that was checked.
  public void askToPlay() {
    var current = open;
    if (current != null) {
      var finding = current.watch().finding();
      var source = current.loaded().source();
      finding
          .verdict()
          .story()
          .ifPresent(story ->
              modes.startNew(
                  () -> load(source, loaded -> startStory(loaded, finding.version(), story))));
    }
  }

  private void load(RuleSource source, Consumer<LoadedRule> then) {
    choice.ifReplaceable(
        () -> choice.askIfDisconnecting(Rule.CUSTOM_COUNTER, () -> loadNow(source, then)));
  }

  private void loadNow(RuleSource source, Consumer<LoadedRule> then) {
    cancelLoading();
    notices.withdrawRefusal();
    captions.showText(TEXTS.phrase("loading", new ProcessNames.Verbatim(source.name())));
    try (var thread = new SerialExecutor("hearsay-rule-load")) {
      var pending = new Loading(source, thread.submit(() -> LoadedRule.load(source)), then);
      loading = pending;
      Runnable finish = () -> run.submit(() -> onLoaded(pending));
      run.await(pending.result(), new Callback<>(_ -> finish.run(), _ -> finish.run()));
    }
  }

  private void onLoaded(Loading pending) {
    if (pending.equals(loading)) {
      loading = null;
      captions.withdraw(TEXTS.get("loading", pending.source().name()));
      if (pending.result().isCompletedExceptionally()) {
        refuse(pending);
      } else {
        pending.then().accept(pending.result().resultNow());
      }
    }
  }

  private void cancelLoading() {
    var cancelled = loading;
    loading = null;
    if (cancelled != null) {
      var _ = cancelled.result().thenAccept(LoadedRule::closeAsync);
    }
  }

  private void startFresh(LoadedRule loaded) {
    var type = loaded.rule().rule().type();
    var isSameType = type.equals(run.settings().rule().type());
    var shape =
        isSameType
            ? ownShape()
            : new Shape(loaded.rule().rule().defaultNodes(), ownShape().topology());
    start(loaded, shape, () -> {});
  }

  private void startStory(LoadedRule loaded, FileVersion checked, ModelStory story) {
    if (!loaded.version().hasSameContent(checked)) {
      loaded.closeAsync();
      captions.showText(TEXTS.phrase("changed", new ProcessNames.Verbatim(loaded.source().name())));
      return;
    }
    int nodes = Math.max(MIN_STORY_NODES, story.nodes());
    var next = new Detour(ownShape(), new Shape(nodes, Topology.MESH));
    choice.endComparisonOfSameRule();
    start(
        loaded,
        next.story(),
        () -> {
          detour = next;
          player.play(Lecture.of(story.toStory().withNodes(nodes)));
        });
  }

  private Shape ownShape() {
    var now = new Shape(run.setup().nodes(), run.setup().topology());
    return detour != null && detour.story().equals(now) ? detour.own() : now;
  }

  private void start(LoadedRule loaded, Shape shape, Runnable then) {
    var setup = run.setup().withRule(loaded.rule()).withTopology(shape.topology());
    starting = loaded;
    run.begin(
        Scene.of(setup.withNodes(Math.min(shape.nodes(), setup.rule().maxNodes()))),
        Callback.of(
            _ -> {
              starting = null;
              detour = null;
              adopt(loaded);
              then.run();
            },
            reason -> {
              starting = null;
              loaded.closeAsync();
              notices.failedToStart(reason);
            }));
  }

  /// Takes over the rule that the running cluster was started with, and starts watching its file.
  public void adopt(LoadedRule loaded) {
    var before = open;
    // A check that is under way, or its verdict, also holds for the new runner of the same file.
    // Without a file, nothing tells whether the code has changed, so it is checked again.
    var isWatched =
        before != null
            && before.loaded().source().equals(loaded.source())
            && loaded.source().watched().isPresent();
    if (before != null) {
      before.loaded().closeAsync();
      if (!isWatched) {
        before.watch().close();
      }
    }
    open =
        new Open(
            loaded,
            before != null && isWatched
                ? before.watch()
                : new RuleWatch(loaded.source(), loaded.version()));
  }

  /// Closes the runner that the new cluster does not use. A rule that is still loading is dropped,
  /// because the user has chosen another cluster since.
  public void clusterChanged() {
    var before = open;
    cancelLoading();
    if (before != null && !run.settings().rule().isCustom()) {
      open = null;
      detour = null;
      before.watch().close();
      before.loaded().closeAsync();
    }
  }

  /// Whether the nodes' runner has ended, so that only [#restart] gives a working cluster.
  public boolean isStopped() {
    var current = open;
    return current != null && !current.loaded().isAlive();
  }

  public boolean isLoading() {
    return loading != null;
  }

  /// Whether the next frame would change the status.
  public boolean hasNews() {
    return !Objects.equals(currentStatus(), status.get());
  }

  public void onFrame() {
    if (hasNews()) {
      status.set(currentStatus());
    }
  }

  private void refuse(Loading failed) {
    var cause = failed.result().exceptionNow();
    var reason =
        cause instanceof RuleFault ? cause.getLocalizedMessage() : BackgroundWork.reason(cause);
    notices.refuse(
        new Notice(
            String.valueOf(reason),
            TEXTS.phrase("again"),
            () -> load(failed.source(), failed.then())));
  }

  private @Nullable RuleStatus currentStatus() {
    var current = open;
    if (current == null) {
      return null;
    }
    var loaded = current.loaded();
    var finding = current.watch().finding();
    var isOlder =
        !finding.version().isMissing() && !finding.version().hasSameContent(loaded.version());
    return new RuleStatus(
        loaded.rule().name(),
        finding.verdict(),
        !loaded.isAlive()
            ? RuleStatus.Running.STOPPED
            : isOlder ? RuleStatus.Running.OLDER_VERSION : RuleStatus.Running.SAVED_VERSION,
        loading != null || starting != null);
  }

  /// Ends every runner. A node that is waiting for one is released at once.
  @Override
  public void close() {
    cancelLoading();
    var arriving = starting;
    if (arriving != null) {
      arriving.close();
    }
    var current = open;
    if (current != null) {
      current.watch().close();
      current.loaded().close();
    }
  }
}
