package hearsay.story;

import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterTimeout;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Bookmark;
import hearsay.journal.analysis.StepLog;
import hearsay.journal.event.Command;
import hearsay.journal.file.Session;
import hearsay.journal.verdict.Settling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/// Plays a whole story on a cluster of its own, as fast as its gossip settles.
public final class StoryRecorder implements AutoCloseable {
  /// The total time that a story may spend waiting for gossip.
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(20);

  private final Story story;
  private final List<Bookmark> bookmarks = new ArrayList<>();
  private Cluster cluster;
  private Duration waitLeft = WAIT_LIMIT;
  private int played;

  /// Starts the story's cluster.
  ///
  /// @param base supplies the rule and the message delay
  public StoryRecorder(Story story, ClusterSettings base) throws IOException, StoryException {
    story.check(base.rule());
    this.story = story;
    cluster = Cluster.start(story.setup().applyTo(base));
  }

  /// Plays a story and returns its [#session]. If a custom rule fails, the recording ends there.
  public static Session record(Story story, ClusterSettings base)
      throws IOException, StoryException {
    try (var recorder = new StoryRecorder(story, base)) {
      try {
        recorder.play();
      } catch (StoryException refused) {
        if (recorder.session().journal().latest().ruleFaults().isEmpty()) {
          throw refused;
        }
      }
      return recorder.session();
    }
  }

  /// Plays all entries.
  ///
  /// @throws StoryException if a step is refused, or if gossip does not settle in time
  public void play() throws IOException, StoryException {
    while (played < story.entries().size()) {
      var group = story.group(played);
      try {
        play(group);
      } finally {
        var name =
            story.sources().subList(played, played + group.size()).stream()
                .map(source -> source.written().toString())
                .collect(Collectors.joining("; "));
        if (!(group.getFirst().command() instanceof Command.StartOver)) {
          bookmarks.add(new Bookmark(cluster.journal().end(), name));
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
    long startNanos = System.nanoTime();
    if (!StoryRunner.await(cluster, Settling::isSettled, waitLeft)) {
      throw story.error(played + group.size() - 1, "live.unsettled", WAIT_LIMIT.toSeconds());
    }
    waitLeft = waitLeft.minusNanos(System.nanoTime() - startNanos);
  }

  private void startOver(Command.StartOver command) throws IOException {
    var kept =
        cluster
            .settings()
            .withNodes(Math.max(1, cluster.nodes().size()))
            .withTopology(cluster.topology())
            .withConsistency(cluster.consistency())
            .withManual(cluster.manual().isOn());
    var next = Cluster.start(command.rule() == null ? kept : kept.withRule(command.rule()));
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
