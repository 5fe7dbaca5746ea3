package hearsay.engine.protocol;

import static hearsay.base.contract.Contract.require;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A node's listen address. Its text form takes at most 255 bytes. Host names are not resolved, so
/// two names for the same host are different addresses.
///
/// @param host a host name (letters, digits, `.`, `-` and `_`), an IPv4 address, or an IPv6 address
///   without brackets
public record PeerAddress(String host, int port) implements Comparable<PeerAddress> {
  public static final int MAX_BYTES = 255;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
  private static final Pattern NUMERIC = Pattern.compile("[0-9.]+");
  private static final Pattern IPV4 =
      Pattern.compile(
          "(OCTET\\.){3}OCTET".replace("OCTET", "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)"));
  private static final Pattern IPV6 =
      Pattern.compile(
          "(?!.*(:::|::.*::))([0-9A-Fa-f]{0,4}:){2,7}([0-9A-Fa-f]{0,4}|[0-9.]{7,15})"
              + "(%[A-Za-z0-9._-]+)?");
  private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

  public PeerAddress {
    var problem = problem(host, port);
    require(problem == null, () -> String.valueOf(problem));
  }

  /// Parses `host:port` or `[v6]:port`; the inverse of [#toString()].
  ///
  /// @throws IllegalArgumentException with a user-facing message if the text is invalid
  public static PeerAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 0) {
      throw invalid(text, "the port is missing; use host:port");
    }
    var port = text.substring(colon + 1);
    if (!PORT.matcher(port).matches() || Integer.parseInt(port) > 65_535) {
      throw invalid(text, "the port must be a number from 1 to 65535");
    }
    var host = text.substring(0, colon);
    boolean isBracketed = host.startsWith("[") && host.endsWith("]") && host.length() > 2;
    if (isBracketed != host.contains(":")) {
      throw invalid(text, "use host:port, with brackets only for IPv6, as in [::1]:7001");
    }
    var bare = isBracketed ? host.substring(1, host.length() - 1) : host;
    var problem = problem(bare, Integer.parseInt(port));
    if (problem != null) {
      throw invalid(text, problem);
    }
    return new PeerAddress(bare, Integer.parseInt(port));
  }

  public static boolean isHost(String text) {
    return problem(text, 1) == null;
  }

  @Override
  public int compareTo(PeerAddress other) {
    int byHost = host.compareTo(other.host);
    return byHost != 0 ? byHost : Integer.compare(port, other.port);
  }

  @Override
  public String toString() {
    return text(host, port);
  }

  private static @Nullable String problem(String host, int port) {
    if (port < 1 || port > 65_535) {
      return "the port must be a number from 1 to 65535";
    }
    if (host.isEmpty()) {
      return "the host is missing; use host:port";
    }
    if (text(host, port).length() > MAX_BYTES) {
      return "it is longer than " + MAX_BYTES + " bytes";
    }
    if (host.contains(":")) {
      return IPV6.matcher(host).matches() ? null : "the host is not a valid IPv6 address";
    }
    if (!NAME.matcher(host).matches()) {
      return "the host may contain only letters, digits, dots, - and _";
    }
    boolean isBadNumber = NUMERIC.matcher(host).matches() && !IPV4.matcher(host).matches();
    return isBadNumber ? "the host is not a valid IPv4 address" : null;
  }

  private static String text(String host, int port) {
    return (host.contains(":") ? "[" + host + "]:" : host + ":") + port;
  }

  private static IllegalArgumentException invalid(String text, String problem) {
    return new IllegalArgumentException(
        "'%s' is not a valid address: %s".formatted(printable(text), problem));
  }

  /// Prepares untrusted text for an error message: truncates it and masks unprintable characters.
  private static String printable(String text) {
    var shown = text.length() <= MAX_BYTES ? text : text.substring(0, MAX_BYTES) + "…";
    return shown.replaceAll("[^\\x20-\\x7e…]", "?");
  }
}
