package hearsay.engine.net.http;

import hearsay.base.text.Printable;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TlsRejection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Blocking HTTP client with connection reuse. Redirects and proxies are ignored, so only the host
/// that the user specified is contacted. Thread-safe.
public final class HttpCaller {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /// The TLS connect timeout. The first handshake can take seconds on a busy machine.
  private static final Duration TLS_CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final Pattern SERVER =
      Pattern.compile(
          "(?<scheme>(?i:https?))://(?<host>\\[[^\\]]+\\]|[^:/?#@\\[\\]]+)(?<rest>(:\\d+)?([/?].*)?)");

  private final Executor executor;
  private final @Nullable Identity identity;
  private final Resolver resolver;
  private @Nullable SSLContext context;
  private @Nullable HttpClient client;

  @FunctionalInterface
  interface Resolver {
    InetAddress[] of(String host) throws UnknownHostException;
  }

  public HttpCaller(Executor executor) {
    this(executor, null);
  }

  /// Creates a client.
  ///
  /// @param executor runs blocking calls, ideally with one virtual thread per task
  /// @param identity the TLS identity, or null for plain HTTP only
  public HttpCaller(Executor executor, @Nullable Identity identity) {
    this(executor, identity, InetAddress::getAllByName);
  }

  HttpCaller(Executor executor, @Nullable Identity identity, Resolver resolver) {
    this.executor = executor;
    this.identity = identity;
    this.resolver = resolver;
  }

  /// Returns the HTTP client. A new client is built whenever the certificates have been reloaded.
  @SuppressWarnings("ReferenceEquality") // each reload creates a new context
  private synchronized HttpClient client() {
    var current = identity == null ? null : identity.context();
    if (client == null || current != context) {
      context = current;
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .proxy(HttpClient.Builder.NO_PROXY)
              .connectTimeout(current == null ? CONNECT_TIMEOUT : TLS_CONNECT_TIMEOUT)
              .executor(executor)
              .sslContext(current == null ? new NoTls() : current)
              .build();
    }
    return client;
  }

  /// Sends the call and waits for the response until the call times out. A failed `POST` may still
  /// have taken effect.
  public CallResult send(Call call) throws InterruptedException {
    // HttpClient's timeout covers only the headers, and a server could trickle the body forever.
    var task = new FutureTask<>(() -> execute(call));
    executor.execute(task);
    try {
      return task.get(call.timeout().toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return failed(
          "no answer from %s within %d ms".formatted(call.target(), call.timeout().toMillis()));
    } catch (ExecutionException e) {
      return failed(call.target(), Objects.requireNonNullElse(e.getCause(), e));
    } finally {
      task.cancel(true); // releases the connection of an abandoned call
    }
  }

  private CallResult execute(Call call) throws IOException, InterruptedException {
    IOException unreached = null;
    for (var target : targets(call.target())) {
      try {
        var body = BodyHandlers.limiting(BodyHandlers.ofByteArray(), call.maxResponseBytes());
        return received(client().send(request(call, target), body));
      } catch (ConnectException | HttpConnectTimeoutException e) {
        unreached = unreached == null ? e : unreached;
      }
    }
    throw Objects.requireNonNull(unreached, "the host has no address");
  }

  /// Returns the target URL and one fallback URL for each additional IP address of its host. [URI]
  /// rejects host names that contain an underscore, so those are always replaced by IP addresses.
  private List<URI> targets(URI target) throws UnknownHostException {
    var parts = SERVER.matcher(target.toString());
    if (!parts.matches()) {
      throw new IllegalArgumentException("expected a server URL of the form http://host:port");
    }
    var scheme = parts.group("scheme");
    if (identity == null && scheme.equalsIgnoreCase("https")) {
      throw new IllegalArgumentException("HTTPS requires a client certificate; set --tls-cert");
    }
    var targets = new ArrayList<URI>();
    for (var address : resolver.of(parts.group("host"))) {
      var host = address.getHostAddress().replaceFirst("%.*", "");
      var literal = host.contains(":") ? "[" + host + "]" : host;
      targets.add(URI.create(scheme + "://" + literal + parts.group("rest")));
    }
    if (target.getHost() != null) {
      targets.set(0, target);
    }
    return targets;
  }

  private static HttpRequest request(Call call, URI target) {
    var body = call.body();
    var publisher =
        body == null
            ? HttpRequest.BodyPublishers.noBody()
            : HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body));
    var builder = HttpRequest.newBuilder(target).method(call.method(), publisher);
    if (body != null) {
      builder.header("Content-Type", "application/json");
    }
    call.headers().forEach(builder::header);
    return builder.build();
  }

  private static CallResult received(HttpResponse<byte[]> response) {
    var headers = new HashMap<String, String>();
    response
        .headers()
        .map()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    return new CallResult.Received(response.statusCode(), headers, response.body());
  }

  private static CallResult.Failed failed(URI target, Throwable cause) {
    var prefix = "no answer from " + target + ": ";
    return switch (cause) {
      case IllegalArgumentException e ->
          failed("cannot send a request to %s: %s".formatted(target, e.getMessage()));
      case UnknownHostException e -> failed(prefix + "unknown host");
      case HttpConnectTimeoutException e -> failed(prefix + "host unreachable");
      case ConnectException e -> failed(prefix + refusal(e));
      case SSLException e -> failed(prefix + TlsRejection.of(e).detail());
      case IOException e -> failed("invalid response from " + target + ": " + messageOf(e));
      default -> failed("invalid response from " + target + ": " + cause);
    };
  }

  /// Returns the exception's message. The JDK sets no message for a refused connection, so the
  /// default is "connection refused".
  private static String refusal(ConnectException e) {
    return Objects.requireNonNullElse(e.getMessage(), "connection refused")
        .toLowerCase(Locale.ROOT);
  }

  private static String messageOf(IOException e) {
    return Objects.requireNonNullElse(e.getMessage(), "connection lost");
  }

  private static CallResult.Failed failed(String reason) {
    return new CallResult.Failed(Printable.shortened(reason));
  }
}
