package hearsay.engine.net.tls;

import hearsay.engine.net.tls.CertificateAuthority.Issued;
import hearsay.engine.net.tls.Credentials.Content;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The TLS identity of a process: its certificate, private key and trusted CAs.
///
/// Opening a connection reloads changed PEM files, at most once a second, and may block on the
/// disk. If the PEM files are invalid, the previous credentials stay in use and a warning is logged
/// once. Reloading credentials does not affect open connections. Thread-safe.
public final class Identity {
  private static final Logger LOG = LoggerFactory.getLogger(Identity.class);
  private static final long RELOAD_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final String[] PROTOCOLS = {"TLSv1.3"};

  private final @Nullable TlsFiles files;
  private final LongSupplier nanoClock;
  private volatile Predicate<BigInteger> members = any -> true;
  private Credentials credentials;
  private byte[] fingerprint;
  private String lastError = "";
  private long checkedAtNanos;

  Identity(TlsFiles files, LongSupplier nanoClock) throws IOException {
    var content = Content.read(files);
    this.files = files;
    this.nanoClock = nanoClock;
    this.credentials = Credentials.of(files, content, this::isMember);
    this.fingerprint = content.fingerprint();
    this.checkedAtNanos = nanoClock.getAsLong();
  }

  private Identity(Issued own, X509Certificate authority) {
    this.files = null;
    this.nanoClock = System::nanoTime;
    this.credentials = Credentials.of(own, authority, this::isMember);
    this.fingerprint = new byte[0];
  }

  Identity(Credentials credentials) {
    this.files = null;
    this.nanoClock = System::nanoTime;
    this.credentials = credentials;
    this.fingerprint = new byte[0];
  }

  /// Creates an in-memory identity that is never reloaded.
  public static Identity of(Issued own, X509Certificate authority) {
    return new Identity(own, authority);
  }

  /// Loads an identity. Fails with a user-facing message if the files are unreadable or mismatched.
  public static Identity open(TlsFiles files) throws IOException {
    return new Identity(files, System::nanoTime);
  }

  /// Revokes every certificate whose serial number the predicate rejects. The revocation also
  /// applies to peers that are already connected.
  public void trustOnly(Predicate<BigInteger> serials) {
    members = serials;
  }

  private boolean isMember(BigInteger serial) {
    return members.test(serial);
  }

  /// Returns true unless the peer's certificate was revoked after the peer authenticated.
  public boolean trusts(PeerNames peer) {
    return isMember(peer.serial());
  }

  /// Creates a client engine that verifies the server's certificate against `host`.
  public SSLEngine newClient(String host, int port) {
    var engine = current().context().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    engine.setEnabledProtocols(PROTOCOLS);
    return engine;
  }

  /// Creates a server engine that requires a client certificate.
  public SSLEngine newServer() {
    var engine = current().context().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    engine.setEnabledProtocols(PROTOCOLS);
    return engine;
  }

  /// Wraps a socket as a TLS client that verifies the server's certificate against `host`.
  public SSLSocket newClient(Socket connected, String host, int port) throws IOException {
    var factory = current().context().getSocketFactory();
    var socket = (SSLSocket) factory.createSocket(connected, host, port, true);
    socket.setEnabledProtocols(PROTOCOLS);
    return socket;
  }

  /// Wraps a socket as a TLS server for which a client certificate is optional.
  public SSLSocket newServer(Socket accepted) throws IOException {
    var factory = current().context().getSocketFactory();
    var socket = (SSLSocket) factory.createSocket(accepted, /* consumed= */ null, true);
    socket.setUseClientMode(false);
    socket.setWantClientAuth(true);
    socket.setEnabledProtocols(PROTOCOLS);
    return socket;
  }

  /// Returns the current SSL context, which is a new instance after each reload.
  public SSLContext context() {
    return current().context();
  }

  public PeerNames names() {
    return current().names();
  }

  private synchronized Credentials current() {
    var nowNanos = nanoClock.getAsLong();
    if (files != null && nowNanos - checkedAtNanos >= RELOAD_INTERVAL_NANOS) {
      checkedAtNanos = nowNanos;
      reloadIfChanged(files);
    }
    return credentials;
  }

  private void reloadIfChanged(TlsFiles changed) {
    try {
      var content = Content.read(changed);
      var found = content.fingerprint();
      if (!Arrays.equals(found, fingerprint)) {
        credentials = Credentials.of(changed, content, this::isMember);
        fingerprint = found;
        lastError = "";
        LOG.info("reloaded the certificate for {}", credentials.names().name());
      }
    } catch (IOException e) {
      // The files may be replaced one at a time, so a mismatch can be temporary.
      var reason = String.valueOf(e.getMessage());
      if (!reason.equals(lastError)) {
        lastError = reason;
        LOG.warn("cannot reload the certificate; keeping the current one: {}", reason);
      }
    }
  }

  @Override
  public String toString() {
    return "Identity[" + (files == null ? "in memory" : files) + "]";
  }
}
