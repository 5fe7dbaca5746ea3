package hearsay.run;

import static org.assertj.core.api.Assertions.assertThatNoException;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.cluster.settings.SystemHost;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LateShutdownTest {
  private final AtomicBoolean isClosing = new AtomicBoolean();

  @Test
  void aShutdownMayEndJustAfterItsWaitHasTimedOut() throws IOException {
    var settings = Clusters.settings(2).withHost(new SystemHost(lateScheduler()));
    var run = new RunController(Cluster.start(settings));

    isClosing.set(true);

    assertThatNoException().isThrownBy(run::close);
  }

  /// While closing, it waits until a future is done, and then reports a timeout.
  private Scheduler lateScheduler() {
    return (Scheduler)
        Proxy.newProxyInstance(
            Scheduler.class.getClassLoader(),
            new Class<?>[] {Scheduler.class},
            (_, method, arguments) -> {
              var result = method.invoke(Scheduler.SYSTEM, arguments);
              var isWait = method.getName().equals("await") && arguments[0] instanceof Future;
              return isWait && isClosing.get() ? Boolean.FALSE : result;
            });
  }
}
