package hearsay.engine.net.http;

import hearsay.engine.net.http.EvictingConnector.ClientEndPoint;
import hearsay.engine.net.tls.PeerNames;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Jetty handler that authorises a request, reads its body and calls the matching route. Error
/// responses are JSON, and the details of an internal error go only to the log.
final class RouteDispatcher extends Handler.Abstract {
  private static final Logger LOG = LoggerFactory.getLogger(RouteDispatcher.class);
  private static final int MAX_HEADERS = 100;

  private static final int PROBE_BYTES = 4_096;
  private static final String INPUT_DISCARDED = "hearsay.inputDiscarded";

  private final RouteTable routes;
  private final AllowList allowList;
  private final AccessPolicy access;
  private final int maxBodyBytes;

  RouteDispatcher(RouteTable routes, AllowList allowList, HttpSettings settings) {
    this.routes = routes;
    this.allowList = allowList;
    this.access = settings.access();
    this.maxBodyBytes = settings.maxBodyBytes();
  }

  @Override
  public boolean handle(Request request, org.eclipse.jetty.server.Response out, Callback done) {
    Response response;
    try {
      response = dispatch(request);
    } catch (HttpStatusException e) {
      response = e.response();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      response = HttpStatusException.of(503, "the service is shutting down").response();
    } catch (RuntimeException e) {
      response = internalError(request, e);
    }
    send(response, out, done);
    return true;
  }

  /// Answers a request that Jetty itself has rejected.
  static boolean handleError(
      Request request, org.eclipse.jetty.server.Response out, Callback done) {
    var status = out.getStatus();
    var failure = request.getAttribute(ErrorHandler.ERROR_EXCEPTION);
    if (failure instanceof Error error) {
      send(internalError(request, error), out, done);
    } else {
      var reason =
          failure instanceof HttpException invalid && invalid.getReason() != null
              ? invalid.getReason()
              : HttpStatus.getMessage(status);
      send(HttpStatusException.of(status, "invalid HTTP request: " + reason).response(), out, done);
    }
    return true;
  }

  private static Response internalError(Request request, Throwable failure) {
    LOG.error("{} request failed", request.getMethod(), failure);
    return HttpStatusException.of(500, "internal server error; see the server log for details")
        .response();
  }

  private Response dispatch(Request request) throws InterruptedException {
    var client = client(request);
    var socket = client.getChannel().socket();
    var isAuthenticated = authenticate(client);
    var headers = headers(request);
    checkHostAndOrigin(request, headers, socket.getLocalAddress());
    var path = Query.path(request.getHttpURI().getPath());
    access.authorize(path, isAuthenticated, Optional.ofNullable(headers.get("authorization")));
    var handler = routes.find(request.getMethod(), path);
    var query = Query.parse(request.getHttpURI().getQuery());
    var body = body(request, headers);
    if (!client.tryStartHandler()) {
      throw HttpStatusException.of(503, "the connection limit was reached");
    }
    return handler.handle(
        new hearsay.engine.net.http.Request(
            query, headers, body, socket.getInetAddress(), () -> isClientGone(request)));
  }

  /// Jetty does not watch a socket while its handler runs, so this method reads from it. If that
  /// consumes part of a pipelined request, the connection must close after the response.
  private static boolean isClientGone(Request request) {
    var endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
    try {
      int bytes = endPoint.fill(BufferUtil.allocate(PROBE_BYTES));
      if (bytes > 0) {
        request.setAttribute(INPUT_DISCARDED, true);
      }
      return bytes < 0;
    } catch (IOException e) {
      return true;
    }
  }

  /// Returns whether the client has presented a certificate that is still trusted.
  private boolean authenticate(EndPoint client) {
    var identity = access.identity();
    if (identity == null) {
      return false;
    }
    if (!(client.getConnection() instanceof SslConnection tls)) {
      throw HttpStatusException.of(400, "this service requires HTTPS");
    }
    try {
      var chain = tls.getSSLEngine().getSession().getPeerCertificates();
      return identity.trusts(PeerNames.of((X509Certificate) chain[0]));
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  private static Map<String, String> headers(Request request) {
    if (request.getHeaders().size() > MAX_HEADERS) {
      throw HttpStatusException.of(431, "there are more than " + MAX_HEADERS + " headers");
    }
    var headers = new HashMap<String, String>();
    for (var field : request.getHeaders()) {
      headers.merge(field.getLowerCaseName(), field.getValue(), (a, b) -> a + ", " + b);
    }
    return headers;
  }

  private void checkHostAndOrigin(Request request, Map<String, String> headers, InetAddress local) {
    // Jetty takes this from an absolute target, else from Host, else (HTTP/1.0) from the socket.
    var host = request.getHttpURI().getAuthority();
    if (host == null || !allowList.allowsHost(host, local)) {
      throw HttpStatusException.of(403, "the name in the Host header is not allowed");
    }
    var origin = headers.get("origin");
    if (origin != null && !AllowList.isSameOrigin(origin, access.scheme(), host)) {
      throw HttpStatusException.of(403, "cross-origin requests are not allowed");
    }
  }

  private byte[] body(Request request, Map<String, String> headers) {
    if (!headers.getOrDefault("transfer-encoding", "chunked").equalsIgnoreCase("chunked")) {
      throw HttpStatusException.of(501, "only chunked transfer encoding is supported");
    }
    if (request.getLength() <= maxBodyBytes) {
      try {
        var in = Content.Source.asInputStream(request);
        var body =
            in.readNBytes(request.getLength() < 0 ? maxBodyBytes : (int) request.getLength());
        if (in.read() < 0) {
          return body;
        }
      } catch (IOException | HttpException.RuntimeException e) {
        throw HttpStatusException.of(400, "the request body is incomplete or malformed");
      }
    }
    throw HttpStatusException.of(413, "the body is longer than " + maxBodyBytes + " bytes");
  }

  private static void send(
      Response response, org.eclipse.jetty.server.Response out, Callback done) {
    var request = out.getRequest();
    out.setStatus(response.status());
    out.getHeaders().put("X-Content-Type-Options", "nosniff").put("Cache-Control", "no-store");
    response.headers().forEach(out.getHeaders()::put);
    var next = done;
    if (hasUnreadBody(request)
        || request.getAttribute(INPUT_DISCARDED) != null
        || !request.getConnectionMetaData().isPersistent()) {
      // Closing a socket with unread input resets it, and the client would lose the response.
      out.getHeaders().put("Connection", "close");
      Runnable discard = () -> Content.Source.consumeAll(request, Callback.from(done::succeeded));
      next = Callback.from(discard, done::failed);
    }
    var client = client(request);
    client.onResponseStarted();
    out.write(true, ByteBuffer.wrap(response.body()), Callback.from(client::onResponseSent, next));
  }

  private static boolean hasUnreadBody(Request request) {
    var chunk = request.read();
    if (chunk == null) {
      return true;
    }
    chunk.release();
    return !chunk.isLast();
  }

  private static ClientEndPoint client(Request request) {
    var endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
    return (ClientEndPoint) (endPoint instanceof EndPoint.Wrapper tls ? tls.unwrap() : endPoint);
  }
}
