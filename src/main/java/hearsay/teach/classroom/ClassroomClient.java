package hearsay.teach.classroom;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import hearsay.engine.net.tls.CertificateAuthority;
import hearsay.engine.net.tls.CertificateAuthority.Issued;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TrustOnFirstUse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The student's thread-safe connection to a [Classroom]. After joining, the client sends a
/// heartbeat every few seconds and receives the list of valid certificates.
public final class ClassroomClient implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(ClassroomClient.class);

  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(500);
  private static final long HEARTBEAT_MILLIS = 3_000;

  /// The number of consecutive failed heartbeats after which the class is considered to have ended.
  private static final int MAX_MISSED_HEARTBEATS = 3;

  private final URI server;
  private final HttpCaller caller;
  private final ExecutorService tasks;
  private final String name;
  private final InetAddress host;
  private final URI discovery;
  private final String token;
  private final Identity identity;
  private final Consumer<String> onStatus;
  private volatile String problem = "";

  private ClassroomClient(
      Endpoint endpoint,
      JsonNode answer,
      Identity identity,
      InetAddress host,
      ExecutorService tasks,
      Consumer<String> onStatus) {
    this.onStatus = onStatus;
    this.server = endpoint.server();
    this.caller = endpoint.caller();
    this.tasks = tasks;
    this.name = Printable.shortened(answer.path("name").asString(""));
    this.host = host;
    this.discovery =
        URI.create(
            "https://%s:%d".formatted(server.getHost(), answer.path("discoveryPort").asInt(0)));
    this.token = answer.path("token").asString("");
    this.identity = identity;
  }

  private record Endpoint(URI server, HttpCaller caller, TrustOnFirstUse contact) {
    JsonNode post(String path, ObjectNode body) throws IOException, InterruptedException {
      return parseResponse(
          caller.send(Call.post(server.resolve(path), body).withTimeout(JOIN_TIMEOUT)));
    }

    JsonNode parseResponse(CallResult answer) throws IOException {
      try {
        return switch (answer) {
          case CallResult.Received received when received.status() == 200 -> received.json();
          case CallResult.Received received ->
              throw new IOException(refusal(received.json(), TEXTS.get("nonsense")));
          case CallResult.Failed failed ->
              throw new IOException(TEXTS.get("silent", server.getHost(), failed.reason()));
        };
      } catch (MalformedJsonException e) {
        throw new IOException(TEXTS.get("no_class", server.getAuthority()), e);
      }
    }
  }

  /// Joins a class. This method blocks for about a second.
  ///
  /// @param requestedName a name validated by [StudentName]
  /// @param onStatus called on a background thread when a problem arises or is resolved
  /// @throws IOException with a user-facing message if joining fails
  public static ClassroomClient join(
      ClassCode code, String requestedName, Consumer<String> onStatus)
      throws IOException, InterruptedException {
    var tasks =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("hearsay-class-", 0).factory());
    try {
      var contact = new TrustOnFirstUse();
      var server = URI.create("https://%s:%d".formatted(code.host().getHostAddress(), code.port()));
      var endpoint = new Endpoint(server, new HttpCaller(tasks, contact.identity()), contact);
      var seat = join(code, requestedName, endpoint, tasks, onStatus);
      tasks.execute(seat::sendHeartbeats);
      return seat;
    } catch (IOException | InterruptedException | RuntimeException e) {
      tasks.shutdownNow();
      throw e;
    }
  }

  private static ClassroomClient join(
      ClassCode code,
      String requestedName,
      Endpoint endpoint,
      ExecutorService tasks,
      Consumer<String> onStatus)
      throws IOException, InterruptedException {
    endpoint.parseResponse(
        endpoint
            .caller()
            .send(Call.get(endpoint.server().resolve("/health")).withTimeout(JOIN_TIMEOUT)));
    var serverKey = endpoint.contact().serverKey();
    var keys = CertificateAuthority.newKeyPair();
    var key = keys.getPublic().getEncoded();
    var proof = new CodeProof(code.secret(), serverKey).sign(key, requestedName);
    var answer =
        endpoint.post(
            "/join",
            Json.object()
                .put("name", requestedName)
                .put("key", Base64.getEncoder().encodeToString(key))
                .put("proof", Base64.getEncoder().encodeToString(proof)));
    try {
      if (CodeProof.secret(bytes(answer, "opening"), serverKey) != code.secret()) {
        throw new IOException(TEXTS.get("impostor"));
      }
      var certificate = CertificateAuthority.read(bytes(answer, "certificate"));
      var authority = CertificateAuthority.read(bytes(answer, "authority"));
      var identity = Identity.of(new Issued(certificate, keys.getPrivate()), authority);
      var host = InetAddress.ofLiteral(answer.path("address").asString(""));
      if (NetworkInterface.getByInetAddress(host) == null) {
        throw new IOException(TEXTS.get("apart", host.getHostAddress()));
      }
      return new ClassroomClient(endpoint, answer, identity, host, tasks, onStatus);
    } catch (CertificateException | IllegalArgumentException e) {
      throw new IOException(TEXTS.get("nonsense"), e);
    }
  }

  private static String refusal(JsonNode answer, String fallback) {
    return JoinRefusal.describe(Printable.shortened(answer.path("error").asString(fallback)));
  }

  private static byte[] bytes(JsonNode answer, String field) {
    return Base64.getDecoder().decode(answer.path(field).asString(""));
  }

  /// Returns the assigned node name, which has a numeric suffix if the requested name was taken.
  public String name() {
    return name;
  }

  /// Returns the address at which other class members can reach this laptop.
  public InetAddress host() {
    return host;
  }

  public URI discovery() {
    return discovery;
  }

  public Identity identity() {
    return identity;
  }

  /// Returns a user-facing description of the connection problem, or "" if there is no problem.
  public String problem() {
    return problem;
  }

  private void sendHeartbeats() {
    try {
      for (var missed = 0; ; ) {
        Thread.sleep(HEARTBEAT_MILLIS);
        var answer =
            caller.send(Call.post(server.resolve("/stay"), Json.object().put("token", token)));
        if (answer instanceof CallResult.Received received) {
          missed = 0;
          reportProblem(onHeartbeatResponse(received));
        } else if (++missed >= MAX_MISSED_HEARTBEATS) {
          reportProblem(TEXTS.get("over"));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed
    }
  }

  private void reportProblem(String now) {
    if (!now.equals(problem)) {
      problem = now;
      onStatus.accept(now.isEmpty() ? TEXTS.get("back") : now);
    }
  }

  private String onHeartbeatResponse(CallResult.Received received) {
    try {
      var json = received.json();
      if (received.status() != 200) {
        return refusal(json, problem);
      }
      var present = new HashSet<Long>();
      json.path("present").forEach(number -> present.add(number.asLong(0)));
      identity.trustOnly(new Roster.Members(json.path("last").asLong(0), present));
      return "";
    } catch (MalformedJsonException e) {
      return TEXTS.get("nonsense");
    }
  }

  /// Leaves the class and gives up this laptop's certificate, blocking for at most 500 ms.
  @Override
  public void close() {
    if (tasks.isShutdown()) {
      return;
    }
    try {
      caller.send(
          Call.post(server.resolve("/leave"), Json.object().put("token", token))
              .withTimeout(LEAVE_TIMEOUT));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    tasks.shutdownNow();
  }
}
