package hearsay.engine.net.tls;

import hearsay.base.text.Printable;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The subject alternative names (RFC 9525), expiry time and serial number of a certificate.
///
/// @param name the display name, which is the first name other than loopback
/// @param hosts lower-case DNS names; a leading `*.` matches one label
public record PeerNames(
    String name,
    Set<String> hosts,
    Set<InetAddress> addresses,
    Instant expires,
    BigInteger serial) {
  private static final int DNS = 2;
  private static final int IP = 7;
  private static final String LOCALHOST = "localhost";

  public PeerNames {
    hosts = Set.copyOf(hosts);
    addresses = Set.copyOf(addresses);
  }

  public static PeerNames of(X509Certificate certificate) {
    var hosts = new HashSet<String>();
    var addresses = new HashSet<InetAddress>();
    var shown = "";
    for (var alternative : alternatives(certificate)) {
      var text = String.valueOf(alternative.get(1));
      var address = literal(text);
      if (alternative.get(0).equals(DNS)) {
        hosts.add(normalize(text));
      } else if (alternative.get(0).equals(IP) && address.isPresent()) {
        addresses.add(address.get());
      }
      if (shown.isEmpty() && !isLoopback(text, address)) {
        shown = text;
      }
    }
    var name = shown.isEmpty() ? certificate.getSubjectX500Principal().getName() : shown;
    return new PeerNames(
        Printable.shortened(name),
        hosts,
        addresses,
        certificate.getNotAfter().toInstant(),
        certificate.getSerialNumber());
  }

  private static Collection<List<?>> alternatives(X509Certificate certificate) {
    try {
      return Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
    } catch (CertificateParsingException e) {
      return List.of(); // matches no host
    }
  }

  /// Returns whether the certificate is valid for a host name or unbracketed IP address. All
  /// loopback names are equivalent and match only if the connection is local.
  public boolean covers(String host, boolean isLocal) {
    var address = literal(host);
    if (isLoopback(host, address)) {
      return isLocal
          && (hosts.contains(LOCALHOST)
              || addresses.stream().anyMatch(InetAddress::isLoopbackAddress));
    }
    if (address.isPresent()) {
      return addresses.contains(address.get());
    }
    var name = normalize(host);
    var dot = name.indexOf('.');
    return hosts.contains(name) || (dot > 0 && hosts.contains("*" + name.substring(dot)));
  }

  public boolean isExpired(Instant now) {
    return !now.isBefore(expires);
  }

  private static boolean isLoopback(String host, Optional<InetAddress> address) {
    return address.map(InetAddress::isLoopbackAddress).orElse(normalize(host).equals(LOCALHOST));
  }

  /// Parses an IP address without a DNS lookup. Returns empty for a host name.
  public static Optional<InetAddress> literal(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public static String normalize(String host) {
    var lower = host.toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }
}
