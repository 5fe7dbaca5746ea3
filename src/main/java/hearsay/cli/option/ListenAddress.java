package hearsay.cli.option;

import hearsay.engine.protocol.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Set;

/// A `host:port` to listen on, where port 0 selects a free port.
public record ListenAddress(String host, int port) {
  private static final String ANY_PORT = ":0";

  static ListenAddress parse(String text) {
    var isAnyPort = text.endsWith(ANY_PORT);
    var address = PeerAddress.parse(isAnyPort ? text.substring(0, text.length() - 1) + "1" : text);
    return new ListenAddress(address.host(), isAnyPort ? 0 : address.port());
  }

  /// Returns `host:port`. The record's default `toString` would slow picocli's start-up.
  @Override
  public String toString() {
    return host + ":" + port;
  }

  public boolean isWildcard() {
    try {
      return InetAddress.getByName(host).isAnyLocalAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /// Returns a set with this machine's host name, or an empty set if `host` is not a wildcard.
  public Set<String> alsoKnownAs() {
    try {
      return isWildcard() ? Set.of(InetAddress.getLocalHost().getHostName()) : Set.of();
    } catch (UnknownHostException e) {
      return Set.of();
    }
  }

  public InetSocketAddress toSocketAddress() {
    return new InetSocketAddress(host, port);
  }
}
