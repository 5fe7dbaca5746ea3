package hearsay.ui.model.command;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.pulse.JournalReader;
import hearsay.ui.model.task.PendingCommand;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The owner of the window's cluster, if there is one. Commands run in order on a background
/// thread, and their callbacks run on a later UI frame. This class is confined to the application
/// thread. No method blocks except [#close].
public final class RunningCluster implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(RunningCluster.class);
  private static final Texts MESSAGES = Texts.of(RunningCluster.class, "commands");

  /// The duration after which a command shows progress text. Most commands take a few milliseconds.
  static final long SLOW_COMMAND_NANOS = 300_000_000L;

  /// The shutdown timeout. It is more than enough to stop 100 nodes.
  private static final long CLOSE_LIMIT_SECONDS = 5;

  /// How long later presses wait for a node to answer an update.
  private static final long OUTCOME_LIMIT_SECONDS = 5;

  /// The most key presses that may wait. Further ones are ignored.
  private static final int MAX_PRESSES = 64;

  private static final Logger LOG = LoggerFactory.getLogger(RunningCluster.class);

  private final SerialExecutor commands = new SerialExecutor("hearsay-commands");

  /// The thread for updates. It lets them proceed while another command waits for the disk.
  private final SerialExecutor operations = new SerialExecutor("hearsay-operations");

  private final Deque<PendingCommand<?>> pending = new ArrayDeque<>();

  /// Reports of failures that came after their command had returned. Any thread may add one.
  private final Queue<Runnable> lateFailures = new ConcurrentLinkedQueue<>();

  /// These complete when the latest update has been submitted, and when its node has answered.
  private Future<?> lastOperation = CompletableFuture.completedFuture(0);

  private Future<?> lastOutcome = lastOperation;
  private final ReadOnlyStringWrapper progress = new ReadOnlyStringWrapper("");
  private final ClusterSettings defaults;
  private final JournalReader reader = new JournalReader();
  private @Nullable Engine cluster;

  /// The replacement cluster while it is starting.
  private @Nullable CompletableFuture<Engine> successor;

  /// How the latest replacement, finished or not, relates to the cluster before it.
  private Succession succession = Succession.FRESH;

  /// The past state that is shown, if a step would continue from there.
  private @Nullable ClusterSnapshot basis;

  /// Commands for the replacement cluster. If they ran on the old one, they would be lost.
  private final Deque<Runnable> deferred = new ArrayDeque<>();

  /// Key presses that wait for [#whenIdle].
  private final Deque<Runnable> presses = new ArrayDeque<>();

  /// The other cluster of a comparison.
  private @Nullable RunningCluster twin;

  /// The one of two compared clusters that runs the commands of both, in one order.
  private RunningCluster leader = this;

  public enum Succession {
    FRESH,
    /// A fresh cluster that has repeated the steps so far.
    REPLAYED,
    /// A cluster whose journal begins with an earlier one.
    CONTINUED
  }

  /// Takes steps on a command thread.
  public interface Action<T> {
    T run(StepTargets sides) throws Exception;
  }

  public interface Command<T> {
    T run(Engine cluster) throws Exception;
  }

  public RunningCluster(Engine cluster) {
    this.cluster = cluster;
    defaults = cluster.settings();
  }

  /// Creates an instance with no running cluster. A cluster started later uses `defaults`.
  public RunningCluster(ClusterSettings defaults) {
    this.defaults = defaults;
  }

  /// Returns the cluster, which must be running.
  public Engine cluster() {
    return Objects.requireNonNull(cluster, "no cluster is running");
  }

  public Optional<Engine> find() {
    return Optional.ofNullable(cluster);
  }

  /// The clusters that receive commands: this cluster, then its comparison cluster if there is one.
  public List<Engine> engines() {
    return Stream.concat(find().stream(), twin == null ? Stream.empty() : twin.find().stream())
        .toList();
  }

  /// The features supported by both this cluster and its comparison cluster, if any.
  public Capabilities abilities() {
    var own = cluster == null ? Capabilities.BUILT_IN : cluster.capabilities();
    return twin == null || twin.cluster == null ? own : own.intersect(twin.cluster.capabilities());
  }

  /// The cluster's initial settings, or the defaults if none is running.
  public ClusterSettings settings() {
    return cluster == null ? defaults : cluster.settings();
  }

  /// The live state; an empty snapshot if no cluster is running.
  public ClusterSnapshot latest() {
    return cluster == null ? ClusterSnapshot.EMPTY : cluster.journal().latest();
  }

  /// The state from which a step would start: the past one that is shown, or else the live one.
  public ClusterSnapshot basis() {
    return basis == null ? latest() : basis;
  }

  void setBasis(@Nullable ClusterSnapshot past) {
    basis = past;
  }

  List<ClusterSnapshot> snapshots() {
    return twin == null ? List.of(basis()) : List.of(basis(), twin.basis());
  }

  /// The progress text of a slow command; empty if no slow command is running.
  ReadOnlyStringProperty progressProperty() {
    return progress.getReadOnlyProperty();
  }

  /// Queues a command that is no step, for this cluster and any comparison cluster.
  public <T> void command(
      String progressText, Command<T> command, Consumer<T> done, Consumer<String> failed) {
    act(
        progressText,
        sides -> {
          var result = command.run(sides.main());
          if (sides.all().size() > 1) {
            var _ = command.run(sides.all().getLast());
          }
          return result;
        },
        done,
        failed);
  }

  /// Queues an action. `progressText` is shown if it is slow. On a later UI frame, either `done`
  /// receives the result or `failed` receives the error message.
  public <T> void act(
      String progressText, Action<T> action, Consumer<T> done, Consumer<String> failed) {
    leader.withSides(
        sides -> {
          var _ =
              leader.submit(
                  progressText, SLOW_COMMAND_NANOS, () -> action.run(sides), done, failed);
        });
  }

  /// Passes on the clusters that are running, or the ones that are about to continue their run.
  private void withSides(Consumer<StepTargets> use) {
    if (successor != null && succession != Succession.FRESH) {
      deferred.add(() -> withSides(use));
    } else if (cluster != null) {
      use.accept(new StepTargets(engines()));
    }
  }

  /// Makes every further command of either cluster apply to both.
  public void pair(RunningCluster other) {
    twin = other;
    other.twin = this;
    other.leader = this;
    if (succession != Succession.FRESH) {
      other.reader.skip(other.cluster().journal());
    }
  }

  public void unpair() {
    twin = null;
  }

  private <T> CompletableFuture<T> submit(
      String progressText,
      long progressDelayNanos,
      Callable<T> task,
      Consumer<T> done,
      Consumer<String> failed) {
    var dueNanos = System.nanoTime() + progressDelayNanos;
    var earlierUpdate = lastOperation;
    var answer =
        commands.submit(
            () -> {
              earlierUpdate.get();
              return task.call();
            });
    pending.add(new PendingCommand<>(progressText, dueNanos, answer, done, failed));
    showProgress();
    return answer;
  }

  /// Submits an update or a read, which waits for the preceding command unless that command is
  /// stuck. In that case, or if the step fails, `failed` receives a message on a later UI frame.
  void operate(Step step, Consumer<String> failed) {
    leader.withSides(sides -> leader.operate(sides, step, failed));
  }

  private void operate(StepTargets sides, Step step, Consumer<String> failed) {
    var before = pending.peekLast();
    var submitted =
        operations.submit(
            () -> {
              if (before != null && !before.await()) {
                reportLater(sides.main(), new TimeoutException(MESSAGES.get("overtook")), failed);
              }
              return sides.start(step);
            });
    lastOperation = submitted.handle((_, _) -> step);
    lastOutcome =
        submitted
            .thenCompose(outcome -> outcome)
            .handle(
                (_, failure) -> {
                  if (failure != null) {
                    reportLater(sides.main(), failure, failed);
                  }
                  return step;
                })
            .completeOnTimeout(step, OUTCOME_LIMIT_SECONDS, TimeUnit.SECONDS);
  }

  /// Passes a failure's message to `failed` on a later UI frame, unless its cluster has been
  /// replaced by then. Any thread may call this method.
  void reportLater(Engine source, Throwable failure, Consumer<String> failed) {
    lateFailures.add(
        () -> {
          if (engines().contains(source)) {
            failed.accept(PendingCommand.reason(failure));
          }
        });
  }

  public boolean isBusy() {
    return isWorking() || !presses.isEmpty() || !lateFailures.isEmpty();
  }

  /// Whether a command for this cluster or its comparison cluster is unfinished.
  public boolean isWorking() {
    return !leader.pending.isEmpty()
        || !leader.deferred.isEmpty()
        || !leader.lastOperation.isDone()
        || !leader.lastOutcome.isDone();
  }

  /// Runs a press once all earlier commands have ended, because it depends on their results.
  public void whenIdle(Runnable press) {
    if (presses.size() < MAX_PRESSES) {
      presses.add(press);
    }
    runDeferred();
  }

  /// Starts a replacement cluster, or returns false if one is already starting. On failure, the
  /// current cluster keeps running.
  public boolean replace(ClusterSettings settings, Consumer<String> failed) {
    return replace(starter(), settings, failed);
  }

  public boolean replace(
      ClusterFactory starter, ClusterSettings settings, Consumer<String> failed) {
    return replace(TEXTS.get("starting", settings.nodes()), () -> starter.start(settings), failed);
  }

  /// A factory for clusters of the current engine, or of the built-in engine if none is running.
  public ClusterFactory starter() {
    return cluster == null ? Cluster::start : cluster::startAnother;
  }

  /// Replaces the cluster with the result of `starting`, and shows the progress text meanwhile.
  public boolean replace(String progressText, Callable<Engine> starting, Consumer<String> failed) {
    return replace(progressText, Succession.FRESH, starting, failed);
  }

  /// Like [#replace(String, Callable, Consumer)]. Unless the cluster is a fresh one, commands wait
  /// for it, and are dropped if it cannot be started.
  public boolean replace(
      String progressText, Succession kind, Callable<Engine> starting, Consumer<String> failed) {
    if (successor != null) {
      return false;
    }
    succession = kind;
    var old = engines();
    successor =
        submit(
            progressText,
            kind == Succession.FRESH ? 0 : SLOW_COMMAND_NANOS,
            () -> ClusterReplacement.start(old, starting),
            this::adopt,
            reason -> {
              successor = null;
              deferred.clear();
              failed.accept(reason);
            });
    return true;
  }

  /// Whether a cluster is starting that will continue the run, possibly from an earlier moment.
  public boolean isContinuing() {
    return successor != null && isContinued();
  }

  /// Whether the cluster that has just arrived continues an earlier run.
  public boolean isContinued() {
    return succession == Succession.CONTINUED;
  }

  /// Whether the cluster that has just arrived has repeated the steps of an earlier run.
  public boolean isReplayed() {
    return succession == Succession.REPLAYED;
  }

  /// Submits the commands that were deferred for a new cluster, and the waiting presses. Must be
  /// called after the comparison cluster has been paired again.
  public void runDeferred() {
    while (successor == null && !deferred.isEmpty()) {
      deferred.remove().run();
    }
    while (!isWorking() && !presses.isEmpty()) {
      presses.remove().run();
    }
  }

  private void adopt(Engine next) {
    if (cluster != null) {
      var _ = end(cluster);
    }
    successor = null;
    basis = null;
    cluster = next;
    if (succession != Succession.FRESH) {
      reader.skip(next.journal());
    }
    reader.makeDue();
  }

  /// Closes a cluster on a separate thread, so that no command waits for the shutdown.
  private static Future<?> end(Engine cluster) {
    cluster.journal().seal();
    try (var thread = new SerialExecutor("hearsay-end")) {
      return thread.submit(
          () -> {
            cluster.close();
            return cluster;
          });
    }
  }

  /// Runs the callbacks of finished commands, and returns whether the cluster was replaced.
  @SuppressWarnings("ReferenceEquality") // detects a different instance
  public boolean runCallbacks() {
    var before = cluster;
    for (var first = pending.peek(); first != null && first.result().isDone(); ) {
      pending.remove();
      first.runCallback();
      first = pending.peek();
    }
    while (!lateFailures.isEmpty()) {
      lateFailures.remove().run();
    }
    showProgress();
    return before != cluster;
  }

  private void showProgress() {
    var first = pending.peek();
    var isLong = first != null && System.nanoTime() - first.dueNanos() >= 0;
    progress.set(isLong ? first.progressText() : "");
  }

  public List<JournalEntry> unread(int max) {
    return cluster == null ? List.of() : reader.unread(cluster.journal(), max);
  }

  public JournalReader.Reading read() {
    return cluster == null ? JournalReader.NOTHING : reader.read(cluster.journal());
  }

  /// Closes the cluster and any replacement that is starting. Waits for the shutdown with a
  /// timeout, because disk I/O could hang.
  @Override
  public void close() {
    await(closeAsync());
  }

  public Future<?> closeAsync() {
    if (successor != null) {
      var _ = successor.thenAccept(Engine::close);
    }
    var end = cluster == null ? CompletableFuture.completedFuture(true) : end(cluster);
    commands.close();
    operations.close();
    reader.close();
    return end;
  }

  private static void await(Future<?> end) {
    try {
      end.get(CLOSE_LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.warn("The nodes did not shut down cleanly: {}", PendingCommand.reason(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
