package hearsay.engine.net.transport;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.net.transport.socket.PortPicker;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The ports and connection numbers that in-memory transports share. Its scheduler must have only
/// one thread.
public final class MemoryNetwork {
  /// The time that anything takes from one end of a connection to the other.
  private static final long LATENCY_NANOS = 50_000;

  private final Scheduler scheduler;
  private final RandomGenerator random;
  private final Map<PeerAddress, MemoryTransport> listening = new HashMap<>();
  private int nextPort = PortPicker.FIRST_PORT;
  private long lastConnection;

  public MemoryNetwork(Scheduler scheduler, RandomGenerator random) {
    this.scheduler = scheduler;
    this.random = random;
  }

  /// Opens a transport. Port 0 selects the next port.
  public Transport listen(String host, int port, TransportObserver observer) throws IOException {
    var address = new PeerAddress(host, port == 0 ? nextPort++ : port);
    var transport = new MemoryTransport(this, address, observer);
    if (listening.putIfAbsent(address, transport) != null) {
      throw new IOException("can't listen on " + address + ": Address already in use");
    }
    return transport;
  }

  public void skipConnectionNumbers(long highest) {
    lastConnection = Math.max(lastConnection, highest);
  }

  long nextConnection() {
    return ++lastConnection;
  }

  @Nullable MemoryTransport find(PeerAddress address) {
    return listening.get(address);
  }

  void remove(MemoryTransport transport) {
    listening.remove(transport.address(), transport);
  }

  /// Runs an action at the other end of a connection. Actions arrive in the order of these calls.
  Scheduler.Timer transmit(Runnable arrival) {
    return scheduler.at(nowNanos() + LATENCY_NANOS, arrival);
  }

  long nowNanos() {
    return scheduler.nanoTime();
  }

  long backoffNanos(int failures) {
    return Backoff.nanos(failures, random);
  }
}
