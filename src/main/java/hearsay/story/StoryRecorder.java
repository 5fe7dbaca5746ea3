package hearsay.story;

import hearsay.base.text.ProcessNames;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterTimeout;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Session;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.steps.StepLog;
import hearsay.journal.verdict.Settling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/// Plays a whole story on a cluster of its own, as fast as its gossip settles.
public final class StoryRecorder implements AutoCloseable {
  /// A message delay that is long enough to see in playback, and short enough to wait for.
  public static final ClusterSettings WATCHABLE =
      new ClusterSettings(1, Rule.PN, Topology.MESH, 200_000_000L, 1);

  /// The least message delay at which a step can catch a moving message.
  private static final long MIN_INTERCEPT_HOP_NANOS = 20_000_000L;

  /// How long gossip normally takes at most, apart from [#USUAL_HOPS] message delays.
  private static final Duration USUAL_WAIT = Duration.ofMillis(300);

  private static final int USUAL_HOPS = 15;

  /// The message delays for which redundant messages follow the last change.
  private static final int TRAILING_HOPS = 2;

  /// The total time that a story may wait beyond what is usual.
  private static final Duration EXTRA_WAIT = Duration.ofSeconds(15);

  /// The real time between two skips, in which the nodes can react.
  private static final Duration SKIP_INTERVAL = Duration.ofMillis(5);

  /// The least cluster time that one skip covers, which is one anti-entropy interval.
  private static final long SKIP_NANOS = 200_000_000L;

  private final Story story;
  private final List<Bookmark> bookmarks = new ArrayList<>();
  private Cluster cluster;
  private Duration waitLeft = EXTRA_WAIT;
  private int played;

  /// Starts the story's cluster.
  ///
  /// @param base supplies the rule and the message delay
  public StoryRecorder(Story story, ClusterSettings base) throws IOException, StoryException {
    story.check(base.rule());
    this.story = story;
    cluster = start(story.setup(base));
  }

  private Cluster start(ClusterSettings settings) throws IOException {
    var started = Cluster.start(settings);
    if (settings.hopNanos() < MIN_INTERCEPT_HOP_NANOS
        && story.entries().stream().anyMatch(it -> it.command() instanceof Step.Intercept)) {
      started.time().setHopNanos(MIN_INTERCEPT_HOP_NANOS);
    }
    return started;
  }

  /// Plays a story and returns its [#session]. If a custom rule fails, the recording ends there.
  public static Session record(Story story, ClusterSettings base)
      throws IOException, StoryException {
    try (var recorder = new StoryRecorder(story, base)) {
      try {
        recorder.play();
      } catch (StoryException refused) {
        if (!recorder.hasRuleFailed()) {
          throw refused;
        }
      }
      return recorder.session();
    }
  }

  /// Plays all entries.
  ///
  /// @throws StoryException if a step is refused, a custom rule fails, or gossip does not settle in
  ///   time
  public void play() throws IOException, StoryException {
    while (played < story.entries().size()) {
      var group = story.group(played);
      try {
        play(group);
      } finally {
        var name = story.names().in(story.notation(played));
        if (!(group.getFirst().command() instanceof Command.StartOver)) {
          bookmarks.add(Bookmark.of(cluster.journal().end(), name));
        }
      }
      played += group.size();
    }
  }

  private void play(List<Story.Entry> group) throws IOException, StoryException {
    if (group.getFirst().command() instanceof Command.StartOver it) {
      startOver(it);
      return;
    }
    long begin = cluster.journal().end();
    try {
      StoryRunner.play(cluster, group);
    } catch (IllegalArgumentException | ClusterTimeout | CompletionException refused) {
      long taken = StepLog.of(cluster.journal()).stream().filter(it -> it.begin() >= begin).count();
      int index = played + (int) Math.min(taken, group.size() - 1);
      throw story.error(index, "live.refused", String.valueOf(refused.getMessage()));
    }
    int last = played + group.size() - 1;
    if (!settle()) {
      throw story.error(last, "live.unsettled");
    }
    var fault = cluster.journal().latest().ruleFaults().values().stream().findFirst();
    if (fault.isPresent()) {
      var reason = StoredText.translate(fault.get());
      throw story.error(last, "live.refused", new ProcessNames.Verbatim(reason));
    }
  }

  public boolean hasRuleFailed() {
    return !cluster.journal().latest().ruleFaults().isEmpty();
  }

  /// Waits for the consequences of a step, and returns false if they take too long.
  private boolean settle() {
    Predicate<ClusterSnapshot> isOver = now -> Settling.isSettled(now) || hasRuleFailed();
    var usual = USUAL_WAIT.plusNanos(USUAL_HOPS * cluster.settings().hopNanos());
    if (StoryRunner.await(cluster, isOver, usual)) {
      // Otherwise the next step could lose redundant messages, whose crosses clutter a diagram.
      var trailing = Duration.ofNanos(TRAILING_HOPS * cluster.settings().hopNanos());
      StoryRunner.await(cluster, now -> now.flights().size() == now.waiting().size(), trailing);
      return true;
    }
    long startNanos = System.nanoTime();
    while (!StoryRunner.await(cluster, isOver, SKIP_INTERVAL)) {
      if (System.nanoTime() - startNanos > waitLeft.toNanos()
          || Thread.currentThread().isInterrupted()) {
        return false;
      }
      skip(cluster.journal().latest());
    }
    waitLeft = waitLeft.minusNanos(System.nanoTime() - startNanos);
    return true;
  }

  /// Skips cluster time while gossip waits for a slow or lossy link, or a request for its timeout.
  /// It never hastens the timeout of a request that could be answered.
  private void skip(ClusterSnapshot now) {
    boolean canBeAnswered =
        now.requests().waiting().stream()
            .anyMatch(it -> !now.withoutQuorum(it.required()).contains(it.node()));
    if (!canBeAnswered) {
      long nextNanos =
          now.flights().values().stream()
              .filter(it -> !it.waits() && now.wouldChangeReceiver(it))
              .mapToLong(InFlightMessage::dueNanos)
              .min()
              .orElse(0);
      cluster.clock().advanceTo(Math.max(nextNanos, cluster.nowNanos() + SKIP_NANOS));
    }
  }

  private void startOver(Command.StartOver command) throws IOException {
    var kept =
        cluster
            .settings()
            .withNodes(Math.max(1, cluster.nodes().size()))
            .withTopology(cluster.topology())
            .withConsistency(cluster.consistency())
            .withManual(cluster.manual().isOn());
    var next = start(command.rule() == null ? kept : kept.withRule(command.rule()));
    cluster.close();
    cluster = next;
    bookmarks.clear();
  }

  /// Returns the recording since the latest `start over`, with a bookmark after each step.
  public Session session() {
    var journal = cluster.journal().recordedUntil(cluster.journal().end());
    return new Session(journal, bookmarks, Map.of(), System.currentTimeMillis());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
