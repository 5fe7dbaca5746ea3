package hearsay.engine.node.peer;

import hearsay.base.text.Detail;
import hearsay.engine.protocol.PeerAddress;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Recognizes loopback addresses from their text alone. Host names are never resolved.
public final class Loopback {
  private Loopback() {}

  /// Whether the host is `localhost`, `127.x.y.z` or `::1`.
  public static boolean isLoopback(PeerAddress address) {
    return isLoopback(address.host());
  }

  public static boolean isLoopback(String host) {
    return isUsualName(host) || isNumericLoopback(host);
  }

  /// Returns why the node at `own` cannot have `address` as a peer, or null if it can.
  public static @Nullable Detail refusal(PeerAddress own, PeerAddress address) {
    if (isSameEndpoint(own, address)) {
      return Detail.of("own_address");
    }
    if (isLoopback(own) && !isLoopback(address)) {
      return Detail.of("loopback");
    }
    return null;
  }

  /// Whether the addresses are equal, treating `localhost`, `127.0.0.1` and `::1` as one host.
  public static boolean isSameEndpoint(PeerAddress one, PeerAddress other) {
    return one.port() == other.port()
        && (one.host().equalsIgnoreCase(other.host())
            || (isUsualName(one.host()) && isUsualName(other.host())));
  }

  /// Returns the spelling that is shared by all addresses for which [#isSameEndpoint] is true.
  public static PeerAddress normalized(PeerAddress address) {
    var host = isUsualName(address.host()) ? "127.0.0.1" : address.host().toLowerCase(Locale.ROOT);
    return host.equals(address.host()) ? address : new PeerAddress(host, address.port());
  }

  private static boolean isUsualName(String host) {
    return host.equals("127.0.0.1") || host.equalsIgnoreCase("localhost") || host.equals("::1");
  }

  /// Whether the host is an IPv4 address in `127.x.y.z`, and not a name such as `127.example.org`.
  private static boolean isNumericLoopback(String host) {
    return host.startsWith("127.")
        && host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
  }
}
