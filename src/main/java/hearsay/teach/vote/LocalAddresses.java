package hearsay.teach.vote;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The IP addresses at which phones on the local network can reach this machine.
public final class LocalAddresses {
  /// An address reserved for documentation (RFC 5737), used only to look up the default route.
  private static final InetSocketAddress ROUTE_PROBE = new InetSocketAddress("192.0.2.1", 9);

  private LocalAddresses() {}

  /// Returns this machine's private IPv4 addresses, with the default route's source address first.
  /// Private addresses are easy to type and unreachable from the internet. The call may block
  /// briefly.
  public static List<InetAddress> find() throws IOException {
    var preferred = defaultRouteAddress();
    return NetworkInterface.networkInterfaces()
        .flatMap(NetworkInterface::inetAddresses)
        .filter(address -> address instanceof Inet4Address && address.isSiteLocalAddress())
        .sorted(Comparator.comparing(address -> !address.equals(preferred)))
        .toList();
  }

  /// Returns the default route's source address if it is not among `choices`. On a network with
  /// public addresses, the choices may all belong to virtual adapters that no phone can reach.
  public static Optional<InetAddress> omittedRoute(List<InetAddress> choices) {
    return omittedRoute(choices, defaultRouteAddress());
  }

  static Optional<InetAddress> omittedRoute(List<InetAddress> choices, InetAddress route) {
    var isKnown = !route.isLoopbackAddress() && !route.isAnyLocalAddress();
    return isKnown && !choices.contains(route) ? Optional.of(route) : Optional.empty();
  }

  /// Returns the source address of the default route, without sending a packet.
  private static InetAddress defaultRouteAddress() {
    try (var socket = new DatagramSocket()) {
      socket.connect(ROUTE_PROBE);
      return socket.getLocalAddress();
    } catch (IOException e) {
      return InetAddress.getLoopbackAddress(); // no default route
    }
  }
}
