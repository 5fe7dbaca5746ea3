package hearsay.teach.lesson.play;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// A headless cluster dedicated to one lesson run. Not thread-safe.
public final class HeadlessCluster implements LessonCluster, AutoCloseable {
  private final SerialExecutor commands = new SerialExecutor("hearsay-lesson");

  /// The running cluster, which the command thread replaces when the lesson starts over.
  private volatile Engine cluster;

  private volatile String trouble = "";
  private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

  /// Starts the cluster. The message delay `hopNanos` must be between 0 and 5 seconds.
  ///
  /// @throws IOException if ports or write-ahead logs cannot be opened
  public HeadlessCluster(Lesson lesson, ClusterFactory engine, long hopNanos, long seed)
      throws IOException {
    var needs = lesson.setup();
    var settings =
        new ClusterSettings(needs.nodes(), needs.rule(), needs.topology(), hopNanos, seed)
            .withLog(needs.isLogged());
    cluster =
        engine.start(
            lesson.hasExternalNodes()
                ? settings.withDiscovery(new DiscoveryChoice.Embedded(0))
                : settings);
  }

  @Override
  public ClusterSnapshot snapshot() {
    return cluster.journal().latest();
  }

  @Override
  public Journal journal() {
    return cluster.journal();
  }

  @Override
  public void perform(Command command) {
    last =
        commands.submit(
            () -> {
              try {
                if (command instanceof Command.StartOver(var rule)) {
                  startOver(rule);
                } else {
                  StepRunner.perform(cluster, command);
                }
              } catch (IOException | RuntimeException e) {
                recordFailure(command, e);
              }
              return true;
            });
  }

  private void startOver(@Nullable Rule rule) throws IOException {
    var settings = cluster.settings().withConsistency(cluster.consistency());
    var next = cluster.startAnother(rule == null ? settings : settings.withRule(rule));
    cluster.close();
    cluster = next;
  }

  /// Records only the first command failure, because later failures usually result from the first.
  private void recordFailure(Command command, Exception failure) {
    if (trouble.isEmpty()) {
      var cause =
          failure instanceof CompletionException && failure.getCause() != null
              ? failure.getCause()
              : failure;
      trouble = command + ": " + Objects.requireNonNullElse(cause.getMessage(), cause);
    }
  }

  @Override
  public boolean isIdle() {
    return last.isDone();
  }

  @Override
  public String failure() {
    return trouble;
  }

  Journal recorded() {
    var journal = cluster.journal();
    return journal.recordedUntil(journal.end());
  }

  /// Stops the cluster after all queued commands have finished.
  @Override
  public void close() {
    commands
        .submit(
            () -> {
              cluster.close();
              return true;
            })
        .join();
    commands.close();
  }
}
