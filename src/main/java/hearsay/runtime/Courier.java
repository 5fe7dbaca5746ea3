package hearsay.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/// Brings answers one after the other, on a thread that is neither the node's nor the caller's: a
/// thread for each would cost more than counting did. Any thread.
final class Courier implements Executor {
  private final Queue<Runnable> answers = new ConcurrentLinkedQueue<>();
  private final SerialLoop loop = new SerialLoop(this::bringAll, Thread::startVirtualThread);

  @Override
  public void execute(Runnable answer) {
    answers.add(answer);
    loop.run();
  }

  private boolean bringAll() {
    for (var answer = answers.poll(); answer != null; answer = answers.poll()) {
      answer.run();
    }
    return false;
  }
}
