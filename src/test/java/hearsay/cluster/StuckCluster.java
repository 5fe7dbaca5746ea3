package hearsay.cluster;

import static org.awaitility.Awaitility.await;

import hearsay.engine.crdt.Operation;
import hearsay.engine.rule.TestRules;
import java.io.IOException;
import java.math.BigInteger;
import java.util.concurrent.CountDownLatch;

/// A cluster whose rule blocks in a decrement until the test releases it.
public final class StuckCluster implements AutoCloseable {
  public static final Operation BLOCKING = Operation.of(-1);

  private final CountDownLatch entered = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);
  private final ExpiringTime time = new ExpiringTime();
  private final Cluster cluster;

  public StuckCluster(int nodes) throws IOException {
    var rule =
        TestRules.counter(
            0L,
            (state, update) -> {
              if (update.operation().equals(BLOCKING)) {
                block();
              }
              return state + 1;
            },
            Math::max,
            BigInteger::valueOf);
    cluster = time.start(Clusters.settings(nodes).withRule(rule));
  }

  private void block() {
    entered.countDown();
    try {
      released.await();
    } catch (InterruptedException crashed) {
      Thread.currentThread().interrupt();
    }
  }

  public Cluster cluster() {
    return cluster;
  }

  /// Returns once the node is inside the rule.
  public void block(String node) {
    var _ = cluster.operate(node, BLOCKING);
    await().until(() -> entered.getCount() == 0);
  }

  /// Makes every wait for a busy node time out at once.
  public void expireWaits() {
    time.expireWaits();
  }

  /// Lets the rule return, and gives waits their real limits again.
  public void release() {
    time.resume();
    released.countDown();
  }

  @Override
  public void close() {
    time.resume();
    cluster.close();
  }
}
