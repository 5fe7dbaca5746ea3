package hearsay.verify.rule;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.rule.CustomRule;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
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
  private final BooleanSupplier isCancelled;

  /// Creates a player for a new, fully connected cluster with at least the story's nodes.
  public LiveStory(Cluster cluster, Story story) {
    this(cluster, story, () -> false);
  }

  /// Creates a player that throws [CancellationException] once `isCancelled` is true. Interrupting
  /// its thread instead could close the sockets of a node that the thread is running.
  public LiveStory(Cluster cluster, Story story, BooleanSupplier isCancelled) {
    this.cluster = cluster;
    this.story = story;
    this.isCancelled = isCancelled;
  }

  /// Plays a story on a cluster of its own, and returns a recording with a bookmark after each
  /// step.
  public static Session record(Rule rule, Story story, long hopNanos)
      throws IOException, StoryException, InterruptedException {
    return record(settings(rule, story, hopNanos), story);
  }

  /// Records a story on a user's rule. If the rule fails at a step, the recording ends with it.
  public static Session record(CustomRule rule, Story story, long hopNanos)
      throws IOException, StoryException, InterruptedException {
    return record(settings(Rule.PN, story, hopNanos).withRule(rule), story);
  }

  private static ClusterSettings settings(Rule rule, Story story, long hopNanos) {
    return new ClusterSettings(story.nodes(), rule, Topology.MESH, hopNanos, 1);
  }

  private static Session record(ClusterSettings settings, Story story)
      throws IOException, StoryException, InterruptedException {
    try (var cluster = Cluster.start(settings)) {
      var bookmarks = new ArrayList<Bookmark>();
      var refusal = new LiveStory(cluster, story).playUntilRefused(_ -> {}, bookmarks);
      if (refusal.isPresent() && !settings.rule().isCustom()) {
        throw refusal.get();
      }
      var journal = cluster.journal().recordedUntil(cluster.journal().end());
      return new Session(journal, bookmarks, Map.of(), System.currentTimeMillis());
    }
  }

  /// Blocks until the story has been played, and returns a bookmark for the end of each step.
  ///
  /// @param onStep receives the position of each step, from 1, as the step begins
  /// @throws StoryException if a node stops or refuses a step, or a message does not arrive
  public List<Bookmark> play(IntConsumer onStep) throws StoryException, InterruptedException {
    var bookmarks = new ArrayList<Bookmark>();
    var refusal = playUntilRefused(onStep, bookmarks);
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    return bookmarks;
  }

  /// Adds a bookmark for each step, including one that a node refuses.
  private Optional<StoryException> playUntilRefused(IntConsumer onStep, List<Bookmark> bookmarks)
      throws StoryException, InterruptedException {
    cluster.steps().sever(cluster.links(), TEXTS.get("live.isolated"));
    pause(UPDATE_PAUSE_HOPS);
    for (var step : story.steps()) {
      int position = bookmarks.size() + 1;
      onStep.accept(position);
      var refusal =
          switch (step) {
            case Step.Apply apply when apply.timeMillis().isEmpty() && apply.sent().isEmpty() ->
                apply(apply);
            case Step.Merge merge -> merge(merge, position);
            case Step.Apply _, Step.Send _, Step.Deliver _, Step.Restart _ ->
                throw new StoryException("live.unsupported", position, step.toString());
          };
      pause(step instanceof Step.Merge ? MERGE_PAUSE_HOPS : UPDATE_PAUSE_HOPS);
      bookmarks.add(new Bookmark(cluster.journal().end(), step.toString()));
      if (refusal.isPresent()) {
        return Optional.of(
            new StoryException("live.refused", position, step.toString(), refusal.get().text()));
      }
    }
    return Optional.empty();
  }

  /// Returns the reason if the node refuses the update.
  private Optional<Detail> apply(Step.Apply step) {
    var outcome = cluster.operate(Step.nodeName(step.node()), step.operation()).join();
    return outcome instanceof Outcome.Refused(_, var reason)
        ? Optional.of(reason)
        : Optional.empty();
  }

  /// A node starts anti-entropy as soon as a link opens. The reverse link drops the reply.
  private Optional<Detail> merge(Step.Merge step, int position)
      throws StoryException, InterruptedException {
    var link = new Link(Step.nodeName(step.from()), Step.nodeName(step.node()));
    var arrival = new Arrival(link);
    long limitNanos = cluster.nowNanos() + MERGE_LIMIT_NANOS;
    cluster.steps().heal(Set.of(link), TEXTS.get("live.healed", link.toString()));
    await(() -> arrival.isComplete() || cluster.nowNanos() >= limitNanos);
    cluster.steps().sever(Set.of(link), TEXTS.get("live.cut", link.toString()));
    if (!arrival.isComplete()) {
      throw new StoryException("live.lost", position, step.toString());
    }
    return arrival.refusal;
  }

  private void pause(int hops) throws StoryException, InterruptedException {
    long pauseNanos = Math.max(MIN_PAUSE_NANOS, hops * cluster.clock().hopClusterNanos());
    long endNanos = cluster.nowNanos() + pauseNanos;
    await(() -> cluster.nowNanos() >= endNanos);
  }

  private void await(BooleanSupplier condition) throws StoryException, InterruptedException {
    do {
      Thread.sleep(POLL_MILLIS);
      if (isCancelled.getAsBoolean()) {
        throw new CancellationException();
      }
      for (int node = 1; node <= story.nodes(); node++) {
        var name = Step.nodeName(node);
        if (!cluster.nodes().contains(name) || !cluster.isRunning(name)) {
          throw new StoryException("live.stopped", name);
        }
      }
    } while (!condition.getAsBoolean());
  }

  /// Follows the journal until the sender's state has crossed a link, or is refused.
  private final class Arrival {
    private static final int BATCH = 1_000;

    private final Link link;
    private long position = cluster.journal().end();
    private boolean isDelivered;
    private Optional<Detail> refusal = Optional.empty();

    Arrival(Link link) {
      this.link = link;
    }

    boolean isComplete() {
      for (var entry : cluster.journal().read(position, BATCH)) {
        position = entry.position() + 1;
        if (entry.event() instanceof JournalEvent.FrameDelivered frame
            && frame.link().equals(link)) {
          isDelivered = true;
          if (frame.reception() == Reception.REFUSED) {
            refusal = Optional.of(frame.reason());
          }
        }
      }
      return refusal.isPresent() || (isDelivered && hasSeenAll());
    }

    /// A PN-counter first sends digests, and sends its state only when they go unanswered.
    private boolean hasSeenAll() {
      return !cluster.settings().rule().type().hasHistory()
          || PnOperations.of(cluster.state(link.to()))
              .covers(PnOperations.of(cluster.state(link.from())));
    }
  }
}
