package hearsay.engine.net.http;

import hearsay.engine.net.tls.Identity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.ThreadPool;

/// An embedded Jetty server with a table of routes. Oversized and unauthorised requests are
/// rejected with an [HttpStatusException] before they reach a handler.
public final class HttpService implements AutoCloseable {
  private static final int BACKLOG = 1_024;
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The header size limit. It allows for about 8 KB of cookies, because browsers send a host's
  /// cookies to every port of that host.
  private static final int MAX_HEADER_BYTES = 16 * 1024;

  /// The input buffer size. It is small because each stalled client can keep one buffer in use.
  private static final int INPUT_BUFFER_BYTES = 512;

  private static final int RESPONSE_HEADER_BYTES = 1_024;

  private final EvictingConnector connector;
  private final URI url;

  private HttpService(EvictingConnector connector, URI url) {
    this.connector = connector;
    this.url = url;
  }

  /// Starts an HTTP server that runs until it is closed.
  ///
  /// @param listen the address to bind; port 0 selects a free port
  /// @param executor must start a thread, preferably a virtual one, for each task. The caller
  ///   closes the executor after closing the service.
  /// @throws IOException if the address cannot be bound; the message includes the address
  public static HttpService start(
      InetSocketAddress listen, List<Route> routes, HttpSettings settings, Executor executor)
      throws IOException {
    var known = new HashSet<>(settings.alsoKnownAs());
    known.add(listen.getHostString());
    var allowList = AllowList.of(known, new LocalHostNames());
    var server = new Server(new UnboundedPool(executor), null, ByteBufferPool.NON_POOLING);
    server.setHandler(new RouteDispatcher(new RouteTable(routes), allowList, settings));
    server.setErrorHandler(RouteDispatcher::handleError);
    var connector = new EvictingConnector(server, settings.maxConnections(), http());
    var identity = settings.access().identity();
    if (identity != null) {
      connector.addFirstConnectionFactory(tls(identity));
    }
    connector.open(bind(listen));
    server.addConnector(connector);
    LifeCycle.start(server);
    var address = listen.getAddress();
    var host = address.isAnyLocalAddress() ? "127.0.0.1" : address.getHostAddress();
    var url = settings.access().scheme() + "://" + authority(host, connector.getLocalPort());
    return new HttpService(connector, URI.create(url));
  }

  private static ConnectionFactory http() {
    var config = new HttpConfiguration();
    config.setSendServerVersion(false);
    config.setRequestHeaderSize(MAX_HEADER_BYTES);
    config.setResponseHeaderSize(RESPONSE_HEADER_BYTES);
    config.setMaxResponseHeaderSize(MAX_HEADER_BYTES);
    config.setInputBufferSize(INPUT_BUFFER_BYTES);
    config.setHeaderCacheSize(0); // there would be one cache per connection
    config.setUseInputDirectByteBuffers(false);
    config.setUseOutputDirectByteBuffers(false);
    // Paths are matched exactly and never name files, so an ambiguous one is simply not found.
    config.setUriCompliance(UriCompliance.UNSAFE);
    // RFC 9112: an absolute target overrides Host (3.2.2), and a header may end in a bare LF (2.2).
    config.setHttpCompliance(
        HttpCompliance.RFC9110.with(
            "hearsay",
            HttpCompliance.Violation.MISMATCHED_AUTHORITY,
            HttpCompliance.Violation.LF_HEADER_TERMINATION));
    return new HttpConnectionFactory(config);
  }

  /// Creates a TLS layer that also accepts plain HTTP, so that non-TLS clients get a readable
  /// error.
  private static ConnectionFactory tls(Identity identity) {
    var engines =
        new SslContextFactory.Server() {
          @Override
          public SSLEngine newSSLEngine(String host, int port) {
            return newSSLEngine();
          }

          @Override
          public SSLEngine newSSLEngine() {
            var engine = identity.newServer();
            engine.setWantClientAuth(true); // AccessPolicy decides who needs a certificate
            return engine;
          }
        };
    engines.setSslContext(identity.context());
    var tls = new SslConnectionFactory(engines, "HTTP/1.1");
    tls.setEnsureSecureRequestCustomizer(false); // AllowList checks the host name
    return new DetectorConnectionFactory(tls);
  }

  private static ServerSocketChannel bind(InetSocketAddress listen) throws IOException {
    var channel = ServerSocketChannel.open();
    try {
      channel.socket().bind(listen, BACKLOG);
      return channel;
    } catch (IOException e) {
      channel.close();
      var where = authority(listen.getHostString(), listen.getPort());
      throw new IOException("can't listen on " + where + ": " + e.getMessage(), e);
    }
  }

  private static String authority(String host, int port) {
    return (host.contains(":") ? "[" + host + "]:" : host + ":") + port;
  }

  /// Returns the server's URL, with a loopback host if the server listens on all interfaces.
  public URI url() {
    return url;
  }

  public int connections() {
    return connector.connections();
  }

  public long evictedConnections() {
    return connector.evictions();
  }

  /// Stops the server, giving running requests at most one second to finish. Idempotent.
  @Override
  public synchronized void close() {
    var wasInterrupted = Thread.interrupted(); // an interrupt would abort Jetty's shutdown
    connector.drain(GRACE_NANOS);
    LifeCycle.stop(connector.getServer());
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Jetty thread pool that delegates to an executor and keeps no idle threads.
  private record UnboundedPool(Executor executor) implements ThreadPool {
    @Override
    public void execute(Runnable task) {
      executor.execute(task);
    }

    @Override
    public void join() {}

    @Override
    public int getThreads() {
      return -1;
    }

    @Override
    public int getIdleThreads() {
      return -1;
    }

    @Override
    public boolean isLowOnThreads() {
      return false;
    }
  }
}
