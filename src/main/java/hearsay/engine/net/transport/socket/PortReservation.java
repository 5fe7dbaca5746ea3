package hearsay.engine.net.transport.socket;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/// An advisory, machine-wide lock on a stopped node's port. If another Hearsay process took the
/// port, it would receive the node's messages and prevent the node from restarting. Thread-safe.
///
/// A reservation is a loopback UDP socket, which the OS releases when the process ends. TCP
/// connections to a reserved port are still refused. Only [PortPicker] honours reservations.
public final class PortReservation {
  private @Nullable DatagramChannel marker;

  /// Tries to reserve the port. Does nothing if this object already holds a reservation.
  public synchronized void hold(int port) {
    try {
      marker = marker == null ? bind(port) : marker;
    } catch (IOException e) {
      // Best effort: if the port is taken later, the restart reports it.
    }
  }

  public synchronized void release() {
    try (var _ = marker) {
      marker = null;
    } catch (IOException e) {
      // The socket is closed regardless.
    }
  }

  /// Returns whether any process has reserved the port. Returns false if this cannot be determined.
  static boolean isHeld(int port) {
    try (var _ = bind(port)) {
      return false;
    } catch (IOException e) {
      return e instanceof BindException;
    }
  }

  private static DatagramChannel bind(int port) throws IOException {
    var channel = DatagramChannel.open();
    try {
      return channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }
}
