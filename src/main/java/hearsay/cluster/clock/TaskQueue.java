package hearsay.cluster.clock;

import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Priority queue of clock tasks, ordered by due time and then by insertion. Not thread-safe.
final class TaskQueue {
  private final TreeSet<Task> tasks =
      new TreeSet<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::sequence));
  private long nextSequence;

  record Task(long atNanos, Runnable action, long sequence) {}

  Task add(long atNanos, Runnable action) {
    var task = new Task(atNanos, action, nextSequence++);
    tasks.add(task);
    return task;
  }

  @Nullable Task peek() {
    return tasks.isEmpty() ? null : tasks.first();
  }

  @Nullable Task poll() {
    return tasks.pollFirst();
  }

  void cancel(Task task) {
    tasks.remove(task);
  }

  void clear() {
    tasks.clear();
  }

  int size() {
    return tasks.size();
  }
}
