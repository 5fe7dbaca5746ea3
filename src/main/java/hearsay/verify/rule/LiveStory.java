package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Bookmark;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Session;
import hearsay.journal.snapshot.PnOperations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/// The player of stories on real nodes. It cuts every link, and heals one direction of one link for
/// each merge, so that nodes learn only what the story tells them. The links stay cut at the end.
///
/// The player waits in cluster time, so pausing or slowing the cluster does the same to the story.
public final class LiveStory {
  private static final Texts TEXTS = Texts.of(LiveStory.class);

  /// The pauses after an update and after a merge, in message delays. A merge has more to explain.
  private static final int UPDATE_PAUSE_HOPS = 2;

  private static final int MERGE_PAUSE_HOPS = 4;

  /// The shortest pause, which gives each update a later timestamp than the one before.
  private static final long MIN_PAUSE_NANOS = 2_000_000;

  /// The longest wait for a merge, in cluster time.
  private static final long MERGE_LIMIT_NANOS = 30_000_000_000L;

  private static final long POLL_MILLIS = 2;

  private final Cluster cluster;
  private final Story story;

  /// Creates a player for a new, fully connected cluster with at least the story's nodes.
  public LiveStory(Cluster cluster, Story story) {
    this.cluster = cluster;
    this.story = story;
  }

  /// Plays a story on a cluster of its own, and returns a recording with a bookmark after each
  /// step.
  public static Session record(Rule rule, Story story, long hopNanos)
      throws IOException, StoryException, InterruptedException {
    var settings = new ClusterSettings(story.nodes(), rule, Topology.MESH, hopNanos, 1);
    try (var cluster = Cluster.start(settings)) {
      var bookmarks = new LiveStory(cluster, story).play(_ -> {});
      var journal = cluster.journal().recordedUntil(cluster.journal().end());
      return new Session(journal, bookmarks, Map.of(), System.currentTimeMillis());
    }
  }

  /// Blocks until the story has been played, and returns a bookmark for the end of each step.
  ///
  /// @param onStep receives the position of each step, from 1, as the step begins
  /// @throws StoryException if a node stops or refuses an update, or a message does not arrive
  public List<Bookmark> play(IntConsumer onStep) throws StoryException, InterruptedException {
    var bookmarks = new ArrayList<Bookmark>();
    cluster.steps().sever(cluster.links(), TEXTS.get("live.isolated"));
    pause(UPDATE_PAUSE_HOPS);
    for (var step : story.steps()) {
      int position = bookmarks.size() + 1;
      onStep.accept(position);
      switch (step) {
        case Step.Apply apply -> apply(apply, position);
        case Step.Merge merge -> merge(merge, position);
      }
      pause(step instanceof Step.Merge ? MERGE_PAUSE_HOPS : UPDATE_PAUSE_HOPS);
      bookmarks.add(new Bookmark(cluster.journal().end(), step.toString()));
    }
    return bookmarks;
  }

  private void apply(Step.Apply step, int position) throws StoryException {
    var outcome = cluster.operate(Step.nodeName(step.node()), step.operation()).join();
    if (outcome instanceof Outcome.Refused(_, var reason)) {
      throw new StoryException("live.refused", position, step.toString(), reason.text());
    }
  }

  /// A node starts anti-entropy as soon as a link opens. The reverse link drops the reply.
  private void merge(Step.Merge step, int position) throws StoryException, InterruptedException {
    var link = new Link(Step.nodeName(step.from()), Step.nodeName(step.node()));
    var arrival = new Arrival(link);
    long limitNanos = cluster.nowNanos() + MERGE_LIMIT_NANOS;
    cluster.steps().heal(Set.of(link), TEXTS.get("live.healed", link.toString()));
    await(() -> arrival.isComplete() || cluster.nowNanos() >= limitNanos);
    cluster.steps().sever(Set.of(link), TEXTS.get("live.cut", link.toString()));
    if (!arrival.isComplete()) {
      throw new StoryException("live.lost", position, step.toString());
    }
  }

  private void pause(int hops) throws StoryException, InterruptedException {
    long pauseNanos = Math.max(MIN_PAUSE_NANOS, hops * cluster.clock().hopClusterNanos());
    long endNanos = cluster.nowNanos() + pauseNanos;
    await(() -> cluster.nowNanos() >= endNanos);
  }

  private void await(BooleanSupplier condition) throws StoryException, InterruptedException {
    do {
      Thread.sleep(POLL_MILLIS);
      for (int node = 1; node <= story.nodes(); node++) {
        var name = Step.nodeName(node);
        if (!cluster.nodes().contains(name) || !cluster.isRunning(name)) {
          throw new StoryException("live.stopped", name);
        }
      }
    } while (!condition.getAsBoolean());
  }

  /// Follows the journal until the sender's state has crossed a link.
  private final class Arrival {
    private static final int BATCH = 1_000;

    private final Link link;
    private long position = cluster.journal().end();
    private boolean isDelivered;

    Arrival(Link link) {
      this.link = link;
    }

    boolean isComplete() {
      for (var entry : cluster.journal().read(position, BATCH)) {
        position = entry.position() + 1;
        isDelivered |=
            entry.event() instanceof JournalEvent.FrameDelivered frame && frame.link().equals(link);
      }
      return isDelivered && hasSeenAll();
    }

    /// A PN-counter first sends digests, and sends its state only when they go unanswered.
    private boolean hasSeenAll() {
      return !cluster.settings().rule().type().hasHistory()
          || PnOperations.of(cluster.state(link.to()))
              .covers(PnOperations.of(cluster.state(link.from())));
    }
  }
}
