package hearsay.engine.net.transport.socket;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A pool that assigns nodes to [SelectorLoop]s. The thread that reads a frame also runs the node
/// that receives it. A small cluster shares one loop, which avoids passing work between threads. A
/// large cluster uses several loops in order to use several cores.
public final class SelectorLoops {
  /// The maximum number of selector threads. It is low because all nodes contend for one journal,
  /// and because some cores must remain free for the UI.
  private static final int MAX_LOOPS = 4;

  /// The number of nodes assigned to one selector loop before another loop is used.
  static final int NODES_PER_LOOP = 200;

  public static final SelectorLoops SHARED =
      new SelectorLoops(Math.min(Runtime.getRuntime().availableProcessors(), MAX_LOOPS));

  private final List<SelectorLoop> loops = new CopyOnWriteArrayList<>(List.of(new SelectorLoop(0)));

  /// The node count of each loop, including loops not yet started. Guarded by `this`.
  private final int[] nodes;

  SelectorLoops(int maxLoops) {
    nodes = new int[maxLoops];
  }

  /// Returns the loop for outgoing sockets, which receive no frames.
  public SelectorLoop first() {
    return loops.getFirst();
  }

  /// Assigns a loop to a new node, which must call [#leave] when it stops.
  public synchronized SelectorLoop join() {
    int index = 0;
    for (int next = 1; next < nodes.length; next++) {
      if (nodes[index] >= NODES_PER_LOOP && nodes[next] < nodes[index]) {
        index = next;
      }
    }
    if (index == loops.size()) {
      loops.add(new SelectorLoop(index));
    }
    nodes[index]++;
    return loops.get(index);
  }

  public synchronized void leave(SelectorLoop loop) {
    nodes[loops.indexOf(loop)]--;
  }

  /// Returns whether any selector is lagging. If so, a peer's reply may be waiting to be read.
  public boolean isLagging() {
    var nowNanos = System.nanoTime();
    return loops.stream().anyMatch(loop -> loop.isLagging(nowNanos));
  }

  /// Returns whether the caller is a selector thread. Such a thread must never wait for a selector.
  public boolean isOwnThread() {
    return loops.stream().anyMatch(SelectorLoop::isOwnThread);
  }

  /// Runs the task on a selector thread after every loop has read its pending input.
  public void afterRound(Runnable task) {
    var next = task;
    for (var loop : loops) {
      var after = next;
      next = () -> loop.afterRound(after);
    }
    next.run();
  }
}
