package hearsay.cluster.settings;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.net.transport.socket.PortPicker;
import hearsay.engine.net.transport.socket.PortReservation;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/// The host whose nodes use real TCP. Thread-safe.
public record SystemHost(Scheduler scheduler) implements Host {
  @Override
  public boolean hasSockets() {
    return true;
  }

  @Override
  public RandomGenerator newRandom() {
    return new SecureRandom();
  }

  @Override
  public Transport listen(ClusterSettings settings, int port, TransportObserver observer)
      throws IOException {
    var config = settings.listenConfig();
    return TcpTransport.listen(
        config.host(), port, config.host(), 0, "", config.identity(), observer);
  }

  @Override
  public void keepPortsAscending(int count) {
    PortPicker.SHARED.keepAscending(count);
  }

  @Override
  public Runnable reservePort(int port) {
    var reservation = new PortReservation();
    reservation.hold(port);
    return reservation::release;
  }

  @Override
  public void skipConnectionNumbers(long lowest, long highest) {
    TcpTransport.skipConnectionNumbers(lowest, highest);
  }

  @Override
  public void afterBacklog(Runnable task) {
    TcpTransport.afterBacklog(task);
  }
}
