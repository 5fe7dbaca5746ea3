package hearsay.engine.net.http;

import hearsay.engine.net.tls.PeerNames;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The host names that a service accepts, as a defence against cross-origin requests and DNS
/// rebinding. The port in the `Host` header is ignored because tunnels and containers remap ports.
/// IP addresses are always accepted, because DNS rebinding requires a host name.
///
/// @param names the accepted host names, in lower case and without a trailing dot
record AllowList(Set<String> names, LocalHostNames ownNames) {
  private static final Pattern AUTHORITY =
      Pattern.compile("(?<host>\\[[^\\]]{1,64}\\]|[^:\\[\\]/@?#\\s]{1,255})(:(?<port>\\d{1,5}))?");
  private static final int DEFAULT_PORT = 80;

  /// Matches host names that cannot be registered in the public DNS.
  private static final Pattern LOCAL_NAME = Pattern.compile("[^.]+|.+\\.(local|internal)");

  private record Authority(String host, boolean isAddress, int port) {}

  AllowList {
    names = Set.copyOf(names);
  }

  static AllowList of(Set<String> configured, LocalHostNames ownNames) {
    var names =
        Stream.concat(Stream.of("localhost"), configured.stream().map(PeerNames::normalize));
    return new AllowList(names.collect(Collectors.toSet()), ownNames);
  }

  /// Checks the `Host` header of a request received on the given address. May block on DNS.
  boolean allowsHost(String host, InetAddress localAddress) {
    return parse(host)
        .filter(authority ->
            authority.isAddress()
                || names.contains(authority.host())
                // Controlling a local name requires LAN access, which already reaches any
                // address other than loopback.
                || (LOCAL_NAME.matcher(authority.host()).matches()
                    && !localAddress.isLoopbackAddress())
                || ownNames.of(localAddress).contains(authority.host()))
        .isPresent();
  }

  /// Returns whether the `Origin` header has the request's own scheme, host and port. Ports are
  /// compared because another port on the same machine may belong to another program.
  static boolean isSameOrigin(String origin, String scheme, String host) {
    var begin = scheme + "://";
    return origin.startsWith(begin)
        && parse(host).isPresent()
        && parse(host).equals(parse(origin.substring(begin.length())));
  }

  private static Optional<Authority> parse(String text) {
    var parts = AUTHORITY.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    var port = parts.group("port") == null ? DEFAULT_PORT : Integer.parseInt(parts.group("port"));
    var host = parts.group("host");
    var isBracketed = host.startsWith("[");
    try {
      var literal = isBracketed ? host.substring(1, host.length() - 1) : host;
      // An IPv6 scope may name an interface that exists only on the client.
      var unscoped = isBracketed ? literal.replaceFirst("%.*", "") : literal;
      var address = InetAddress.ofLiteral(unscoped).getHostAddress();
      return Optional.of(new Authority(address, true, port));
    } catch (IllegalArgumentException e) {
      return Optional.of(new Authority(PeerNames.normalize(host), false, port));
    }
  }
}
