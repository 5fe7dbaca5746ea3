package hearsay.cluster.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
  private final List<String> ran = new ArrayList<>();
  private final TaskQueue queue = new TaskQueue();

  private TaskQueue.Task add(long atNanos, String name) {
    return queue.add(atNanos, () -> ran.add(name));
  }

  private void runAll() {
    for (var task = queue.poll(); task != null; task = queue.poll()) {
      task.action().run();
    }
  }

  @Test
  void tasksComeOutByTimeAndThenInTheOrderGiven() {
    add(20, "c");
    add(10, "a");
    add(20, "d");
    add(10, "b");

    runAll();

    assertThat(ran).containsExactly("a", "b", "c", "d");
  }

  @Test
  void aCancelledTaskNeverComesOut() {
    var cancelled = add(10, "cancelled");
    add(20, "kept");

    queue.cancel(cancelled);
    queue.cancel(cancelled);
    runAll();
    queue.cancel(cancelled);

    assertThat(ran).containsExactly("kept");
    assertThat(queue.size()).isZero();
  }

  @Test
  void cancelledTasksDoNotPileUp() {
    for (var i = 0; i < 10_000; i++) {
      queue.cancel(add(1_000 + i, "never"));
    }
    add(5, "kept");

    runAll();

    assertThat(ran).containsExactly("kept");
  }
}
