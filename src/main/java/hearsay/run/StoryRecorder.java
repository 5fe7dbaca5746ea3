package hearsay.run;

import hearsay.base.text.ProcessNames;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterTimeout;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.journal.event.Command;
import hearsay.journal.event.StoredText;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Presses *Next* through a whole story without a window, as fast as its gossip settles.
public final class StoryRecorder implements AutoCloseable {
  /// A message delay that is long enough to see in playback, and short enough to wait for.
  public static final ClusterSettings WATCHABLE =
      new ClusterSettings(1, Rule.PN, Topology.MESH, 200_000_000L, 1);

  private final Story story;
  private final RunController run;
  private final Predicate<Cluster> settle;
  private final List<Bookmark> bookmarks = new ArrayList<>();
  private @Nullable Throwable failure;
  private int played;

  /// Starts the story's cluster.
  ///
  /// @param base supplies the rule and the message delay
  public StoryRecorder(Story story, ClusterSettings base) throws IOException, StoryException {
    this(story, base, new GossipWait(base.hopNanos())::settle);
  }

  /// @param settle waits for the gossip of a step, and returns false if it takes too long
  StoryRecorder(Story story, ClusterSettings base, Predicate<Cluster> settle)
      throws IOException, StoryException {
    story.check(base.rule());
    this.story = story;
    this.settle = settle;
    run = RunController.headless(base);
    run.setListener(
        new RunListener() {
          @Override
          public void failed(Failure what, Throwable cause) {
            failure = cause;
          }
        });
    long hopNanos = Math.max(base.hopNanos(), StoryTiming.minHopNanos(story.entries()));
    run.open(
        Lecture.of(story.firstSteps(story.entries().size())),
        _ -> base.withHopNanos(hopNanos),
        new Callback<>(_ -> {}, cause -> failure = cause));
    Callback.rethrow(failure);
    cluster().awaitDiscovery(); // the base may have a server, whatever the story needs
  }

  /// Plays a story and returns its [#recording]. If a custom rule fails, the recording ends there.
  public static Recording record(Story story, ClusterSettings base)
      throws IOException, StoryException {
    try (var recorder = new StoryRecorder(story, base)) {
      try {
        recorder.play();
      } catch (StoryException refused) {
        if (!recorder.hasRuleFailed()) {
          throw refused;
        }
      }
      return recorder.recording();
    }
  }

  /// Plays all entries.
  ///
  /// @throws StoryException if a step is refused, a custom rule fails, or gossip does not settle in
  ///   time
  public void play() throws IOException, StoryException {
    playUpTo(story.entries().size());
  }

  /// Continues until the given number of entries have been played.
  void playUpTo(int entries) throws IOException, StoryException {
    while (played < entries) {
      var group = story.group(played);
      try {
        play(group);
      } finally {
        var name = story.names().inNotation(story.notation(played));
        if (!(group.getFirst().command() instanceof Command.StartOver)) {
          bookmarks.add(Bookmark.of(position(), name));
        }
      }
      played += group.size();
    }
  }

  private void play(List<Story.Entry> group) throws IOException, StoryException {
    int before = run.script().live().taken();

    if (group.getFirst().command() instanceof Command.StartOver) {
      run.next(() -> {});
      Callback.rethrow(failure);
      bookmarks.clear();
      return;
    }
    run.play(group.size(), run.settings().hopNanos() > WATCHABLE.hopNanos());
    try {
      Callback.rethrow(failure);
    } catch (IllegalArgumentException | ClusterTimeout refused) {
      int index = played + Math.min(run.script().live().taken() - before, group.size() - 1);
      throw story.refused(index, String.valueOf(refused.getMessage()));
    }
    int last = played + group.size() - 1;
    if (!GossipWait.awaitHeld(cluster()) && !settle.test(cluster())) {
      throw run.latest().rounds().isOn() ? story.outOfRounds(last) : story.unsettled(last);
    }
    cluster().flushLogs();
    cluster().awaitDiscovery(); // a restarted node registers in the background
    var fault = run.latest().ruleFaults().values().stream().findFirst();
    if (fault.isPresent()) {
      var reason = StoredText.translate(fault.get());
      throw story.refused(last, new ProcessNames.Verbatim(reason));
    }
  }

  Cluster cluster() {
    return run.engines().getFirst().asCluster();
  }

  long position() {
    return run.latest().position();
  }

  public boolean hasRuleFailed() {
    return !run.latest().ruleFaults().isEmpty();
  }

  /// Returns the recording since the latest `start over`, with a bookmark after each step.
  public Recording recording() {
    var live = run.script().live().journal();
    var journal = live.recordedUntil(live.end());
    return new Recording(journal, bookmarks, Map.of(), System.currentTimeMillis());
  }

  @Override
  public void close() {
    run.close();
  }
}
