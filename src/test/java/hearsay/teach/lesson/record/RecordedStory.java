package hearsay.teach.lesson.record;

import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A session that somebody plays on a real cluster, with bookmarks.
final class RecordedStory implements AutoCloseable {
  private static final Expression SETTLED = Expression.parse("settled");

  private final Cluster cluster;
  private final List<Bookmark> bookmarks = new ArrayList<>();

  RecordedStory(Rule rule, int nodes, Topology topology, boolean isLogged, long seed)
      throws IOException {
    var settings = new ClusterSettings(nodes, rule, topology, 0, seed);
    cluster = Cluster.start(settings.withLog(isLogged));
  }

  RecordedStory() throws IOException {
    this(Rule.PN, 4, Topology.MESH, false, 1);
  }

  /// Sets a bookmark, does it, and waits until all who can have heard.
  RecordedStory tell(String bookmark, String... commands) throws IOException {
    bookmarks.add(new Bookmark(cluster.journal().end(), bookmark));
    for (var command : commands) {
      StepRunner.perform(cluster, LessonCommands.parse(command));
    }
    if (!cluster.clock().isPaused()) {
      await().atMost(Duration.ofSeconds(30)).until(this::isSettled);
    }
    return this;
  }

  private boolean isSettled() {
    return SETTLED.holds(new Snapshots(cluster.journal().latest(), Map.of()));
  }

  Recording recording() {
    return new Recording(cluster.journal(), bookmarks, Map.of(), 0);
  }

  /// The same without bookmarks, but as if nothing had been done for a while where each was.
  Recording recording(long pauseMillis) {
    var entries =
        cluster.journal().read(0, Integer.MAX_VALUE).stream()
            .map(entry ->
                new JournalEntry(
                    entry.position(),
                    entry.atNanos(),
                    pauseMillis * bookmarksUntil(entry.position()),
                    entry.event()))
            .toList();
    var journal = Journal.recorded(ClusterSnapshot.EMPTY, entries);
    return new Recording(journal, List.of(), Map.of(), 0);
  }

  private long bookmarksUntil(long position) {
    return bookmarks.stream().filter(mark -> mark.position() <= position).count();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
