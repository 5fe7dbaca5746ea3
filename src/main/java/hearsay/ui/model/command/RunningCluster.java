package hearsay.ui.model.command;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.message.Captions;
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
import java.util.function.Function;
import java.util.function.UnaryOperator;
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

  /// The most key presses that may wait. Further ones are ignored.
  private static final int MAX_PRESSES = 64;

  private static final Logger LOG = LoggerFactory.getLogger(RunningCluster.class);

  private final SerialExecutor commands = new SerialExecutor("hearsay-commands");

  /// The thread for updates. It lets them proceed while another command waits for the disk.
  private final SerialExecutor operations = new SerialExecutor("hearsay-operations");

  private final Deque<PendingCommand<?>> pending = new ArrayDeque<>();

  /// Reports of failures that came after their command had returned. Any thread may add one.
  private final Queue<Runnable> lateFailures = new ConcurrentLinkedQueue<>();

  private Future<?> lastOperation = CompletableFuture.completedFuture(0);
  private final ReadOnlyStringWrapper progress = new ReadOnlyStringWrapper("");
  private final ClusterSettings defaults;
  private final JournalReader reader = new JournalReader();
  private @Nullable Engine cluster;

  private @Nullable EndedRun ended;

  /// The replacement cluster while it is starting.
  private @Nullable CompletableFuture<Engine> successor;

  /// Whether the replacement cluster resumes the current cluster's state.
  private boolean isRestarting;

  /// Commands deferred until a restart ends. If they ran on the old cluster, they would be lost.
  private final Deque<Runnable> deferred = new ArrayDeque<>();

  /// Whether the latest replacement, finished or not, takes back a step.
  private boolean isRewind;

  /// Key presses that wait for [#whenIdle].
  private final Deque<Runnable> presses = new ArrayDeque<>();

  /// The comparison cluster, which receives a copy of every command.
  private @Nullable RunningCluster twin;

  /// The captions that report failures of commands forwarded from the comparison cluster.
  private Captions captions = new Captions();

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

  public Optional<EndedRun> ended() {
    return Optional.ofNullable(ended);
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

  List<ClusterSnapshot> snapshots() {
    return twin == null ? List.of(latest()) : List.of(latest(), twin.latest());
  }

  /// The progress text of a slow command; empty if no slow command is running.
  ReadOnlyStringProperty progressProperty() {
    return progress.getReadOnlyProperty();
  }

  /// Queues a command for this cluster and any comparison cluster. `progressText` is shown if the
  /// command is slow. On a later UI frame, either `done` receives the result or `failed` receives
  /// the error message.
  public <T> void command(
      String progressText, Command<T> command, Consumer<T> done, Consumer<String> failed) {
    var restarting = restarting();
    if (restarting != null) {
      restarting.deferred.add(() -> restarting.command(progressText, command, done, failed));
      return;
    }
    var present = cluster;
    if (present != null) {
      var _ = submit(progressText, SLOW_COMMAND_NANOS, () -> command.run(present), done, failed);
    }
    if (twin != null && twin.cluster != null) {
      var other = twin.cluster;
      var there = twin.captions;
      var _ =
          twin.submit(
              progressText,
              SLOW_COMMAND_NANOS,
              () -> command.run(other),
              _ -> there.withdrawOutdated(),
              there::showText);
    }
  }

  /// Forwards all further commands to `other`. Failures of commands forwarded from `other` appear
  /// in `captions`.
  public void pair(RunningCluster other, Captions captions) {
    twin = other;
    this.captions = captions;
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
    var answer = commands.submit(task);
    pending.add(new PendingCommand<>(progressText, dueNanos, answer, done, failed));
    showProgress();
    return answer;
  }

  /// Submits an update, which waits for the preceding command unless that command is stuck. In that
  /// case, or if the update fails, `failed` receives a message on a later UI frame.
  void operate(Function<Engine, CompletableFuture<?>> operation, Consumer<String> failed) {
    var restarting = restarting();
    if (restarting != null) {
      restarting.deferred.add(() -> restarting.operate(operation, failed));
      return;
    }
    submitOperation(operation, failed);
    if (twin != null) {
      twin.submitOperation(operation, twin.captions::showText);
    }
  }

  private void submitOperation(
      Function<Engine, CompletableFuture<?>> operation, Consumer<String> failed) {
    var present = cluster;
    var before = pending.peekLast();
    if (present != null) {
      lastOperation =
          operations.submit(
              () -> {
                if (before != null && !before.await()) {
                  reportLater(present, new TimeoutException(MESSAGES.get("overtook")), failed);
                }
                var _ =
                    CompletableFuture.completedFuture(present)
                        .thenCompose(operation::apply)
                        .whenComplete(
                            (_, failure) -> {
                              if (failure != null) {
                                reportLater(present, failure, failed);
                              }
                            });
                return present;
              });
    }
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
    return hasCommands() || !presses.isEmpty() || !lateFailures.isEmpty();
  }

  private boolean hasCommands() {
    return !pending.isEmpty() || !lastOperation.isDone();
  }

  /// Whether this cluster or its comparison cluster has an unfinished command.
  public boolean isWorking() {
    return hasCommands() || (twin != null && twin.hasCommands());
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
    return replace(progressText, false, starting, failed);
  }

  /// Replaces the cluster with one that is a step earlier in the same run. Commands wait for it.
  public void rewind(String progressText, Callable<Engine> starting, Consumer<String> failed) {
    isRestarting |= replace(progressText, true, starting, failed);
  }

  /// Whether the cluster that has just arrived came from [#rewind].
  public boolean isRewound() {
    return isRewind;
  }

  private boolean replace(
      String progressText, boolean rewinds, Callable<Engine> starting, Consumer<String> failed) {
    if (successor != null) {
      return false;
    }
    isRewind = rewinds;
    var replacement = new ClusterReplacement(engines());
    successor =
        submit(
            progressText,
            rewinds ? SLOW_COMMAND_NANOS : 0,
            () -> replacement.start(starting),
            next -> adopt(next, replacement),
            reason -> {
              successor = null;
              isRestarting = false;
              failed.accept(reason);
            });
    return true;
  }

  /// Restarts the nodes with new settings, keeping their state. Commands wait for the restart.
  ///
  /// @param wrapper wraps the cluster factory, for example to start a comparison cluster too
  public boolean restart(
      ClusterSettings settings, UnaryOperator<ClusterFactory> wrapper, Consumer<String> failed) {
    var past = cluster().journal();
    ClusterFactory resuming =
        next -> Cluster.resume(past, past.end(), next.withHopNanos(past.latest().hopNanos()));
    var clicked = lastOperation;
    var clickedBeside = twin == null ? clicked : twin.lastOperation;
    var isBegun =
        replace(
            TEXTS.get("restarting.all"),
            () -> {
              clicked.get();
              clickedBeside.get();
              return wrapper.apply(resuming).start(settings);
            },
            failed);
    isRestarting |= isBegun;
    return isBegun;
  }

  private @Nullable RunningCluster restarting() {
    if (isRestarting) {
      return this;
    }
    return twin != null && twin.isRestarting ? twin : null;
  }

  /// Submits the commands that were deferred during a restart, and the waiting presses. Must be
  /// called after the comparison cluster has been paired again.
  public void runDeferred() {
    while (!isRestarting && !deferred.isEmpty()) {
      deferred.remove().run();
    }
    while (!isWorking() && !presses.isEmpty()) {
      presses.remove().run();
    }
  }

  private void adopt(Engine next, ClusterReplacement replacement) {
    if (cluster != null) {
      ended =
          new EndedRun(
              cluster.journal(), replacement.finalSnapshot(reader.lastRead()), isRestarting);
      var _ = end(cluster);
    }
    successor = null;
    isRestarting = false;
    cluster = next;
    reader.makeDue();
  }

  /// Closes a cluster on a separate thread, so that no command waits for the shutdown.
  private static Future<?> end(Engine cluster) {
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
