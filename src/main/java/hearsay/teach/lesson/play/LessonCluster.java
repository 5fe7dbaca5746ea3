package hearsay.teach.lesson.play;

import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import org.jspecify.annotations.Nullable;

/// The interface to the cluster on which a lesson runs.
public interface LessonCluster {
  /// Returns the latest snapshot. If [#isIdle] is true, the snapshot reflects all submitted
  /// commands.
  ClusterSnapshot snapshot();

  /// Returns the journal behind [#snapshot]. Without one, moves are not counted, and conditions on
  /// the run's history are false.
  default @Nullable Journal journal() {
    return null;
  }

  /// Whether somebody watches, so that the steps of a page must play one at a time.
  default boolean hasAudience() {
    return false;
  }

  /// Stops messages and timers until [#releaseTime]. Unlike a pause, this is neither journalled nor
  /// shown. Further calls change nothing.
  default void holdTime() {}

  default void releaseTime() {}

  /// Queues a command. The caller must handle [Command.Remember] and [Command.Wait] itself.
  void perform(Command command);

  /// Skips the rest of the gossip round in progress. Its result stays the same.
  default void finishRound() {}

  /// Lets the gossip in progress settle at full speed.
  default void finishGossip() {}

  /// Starts a fresh cluster with the lesson's setup. An implementation that lets users change the
  /// nodes or the topology must override this method.
  default void reset(Lesson lesson) {
    perform(new Command.StartOver(lesson.setup().rule()));
  }

  /// Whether all queued commands have finished or failed.
  boolean isIdle();

  /// Describes a failed command for the user. Returns an empty string if no command has failed.
  String failure();
}
