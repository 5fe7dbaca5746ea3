package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.TransportContract.message;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.engine.net.transport.Transport.Direction;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryTransportTest {
  private interface Listener extends TransportObserver, Transport.Receiver {}

  /// A transport that notes the name of each callback.
  private static final class End implements AutoCloseable {
    private final Host host;
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Transport transport;

    End(Host host) throws IOException {
      this.host = host;
      var listener =
          (Listener)
              Proxy.newProxyInstance(
                  Listener.class.getClassLoader(),
                  new Class<?>[] {Listener.class},
                  (_, method, _) -> calls.add(method.getName()));
      transport = host.listen(ClusterSettings.of(1), 0, listener);
      transport.start(listener);
    }

    void expect(String... names) {
      var _ = host.scheduler().await(() -> calls.size() >= names.length, Duration.ofMinutes(1));
      assertThat(calls).containsExactly(names);
      calls.clear();
    }

    @Override
    public void close() {
      transport.abort();
    }
  }

  @ParameterizedTest(name = "in memory: {0}")
  @ValueSource(booleans = {false, true})
  void reportsACutAndACrashAsTcpDoes(boolean isInMemory) throws IOException {
    var host = isInMemory ? new MemoryHost() : Host.SYSTEM;
    try (var sender = new End(host);
        var receiver = new End(host)) {
      var to = receiver.transport.address();
      connect(sender, receiver);

      sender.transport.block(to, Direction.OUTGOING);
      sender.transport.send(to, message(1));
      sender.transport.unblock(to, Direction.OUTGOING);
      sender.expect("outgoingEnded", "unsent", "peerUnreachable", "linkOpened");
      receiver.expect("incomingEnded", "sendingEnded");
      connect(sender, receiver);

      var release = host.reservePort(to.port());
      receiver.transport.abort();
      receiver.expect("incomingEnded", "sendingEnded");
      sender.expect("outgoingEnded", "connectionLost");
      sender.transport.send(to, message(1));
      sender.expect("dialFailed", "unsent", "peerUnreachable");
      release.run();
    }
  }

  private static void connect(End sender, End receiver) {
    sender.transport.send(receiver.transport.address(), message(1));
    sender.expect("dialled", "sent", "connectionOpened");
    receiver.expect("accepted", "received", "frameReceived");
  }
}
