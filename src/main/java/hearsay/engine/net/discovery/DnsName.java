package hearsay.engine.net.discovery;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.protocol.PeerAddress;

/// A DNS name that resolves to peers. If `port` is 0, the name's SRV records give each peer's host
/// and port. Otherwise, each IP address of the name is a peer that listens on `port`.
public record DnsName(String name, int port) {
  public DnsName {
    require(PeerAddress.isHost(name), "the DNS name must be a valid host name");
    require(port >= 0 && port <= 65_535, "the port must be 1 to 65535, or 0 for a service");
  }

  /// Parses `host:port` or `_service._proto.domain`.
  ///
  /// @throws IllegalArgumentException with a user-facing message if the text is invalid
  public static DnsName parse(String text) {
    if (text.contains(":")) {
      var address = PeerAddress.parse(text);
      return new DnsName(address.host(), address.port());
    }
    if (!PeerAddress.isHost(text) || text.matches("[0-9.]+")) {
      throw new IllegalArgumentException(
          "'%s' is not a valid service name; use the form _gossip._tcp.lab or host:port"
              .formatted(text));
    }
    return new DnsName(text, 0);
  }

  boolean isService() {
    return port == 0;
  }

  @Override
  public String toString() {
    return isService() ? name : new PeerAddress(name, port).toString();
  }
}
