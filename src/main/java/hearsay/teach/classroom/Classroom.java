package hearsay.teach.classroom;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Language;
import hearsay.engine.net.http.AccessPolicy;
import hearsay.engine.net.http.HttpService;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.RateLimiter;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.net.http.Route;
import hearsay.engine.net.tls.CertificateAuthority;
import hearsay.engine.net.tls.Identity;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.spec.InvalidKeySpecException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// The teacher's server, which admits laptops that know the class code. Each laptop gets a TLS
/// certificate for its IP address, and the certificate is valid until the laptop leaves the class.
/// The server is thread-safe and keeps its state in memory.
public final class Classroom implements AutoCloseable {
  public static final int DEFAULT_SIZE = 60;

  /// The maximum class size. It must be less than the window's limit on external nodes.
  public static final int MAX_SIZE = 500;

  /// The certificate lifetime, long enough for a laptop that is left on over a weekend.
  private static final Duration LIFETIME = Duration.ofDays(7);

  /// A rate limit that slows down attempts to guess the class code. A normal client sends one
  /// request every 3 seconds.
  private static final int MAX_REQUESTS_PER_SECOND = 50;

  private static final int MAX_BODY_BYTES = 1_024;
  private static final int OPENING_BYTES = 16;

  private final CertificateAuthority authority;
  private final Identity identity;
  private final byte[] opening;
  private final CodeProof proof;
  private final Roster roster;
  private final int size;
  private final ClassCode code;
  private final HttpService http;
  private final ExecutorService requests =
      Executors.newThreadPerTaskExecutor(
          Thread.ofVirtual().name("hearsay-class-request-", 0).factory());

  private Classroom(InetAddress host, int size) throws IOException {
    var address = host.getHostAddress();
    authority = CertificateAuthority.create(LIFETIME);
    var own = authority.issue(List.of(address), LIFETIME);
    identity = Identity.of(own, authority.certificate());
    roster = new Roster(size, host);
    this.size = size;
    identity.trustOnly(serial -> roster.members().test(serial));
    opening = new byte[OPENING_BYTES];
    new SecureRandom().nextBytes(opening);
    var serverKey = own.certificate().getPublicKey().getEncoded();
    var secret = CodeProof.secret(opening, serverKey);
    proof = new CodeProof(secret, serverKey);
    http = listen(host);
    code = new ClassCode(host, http.url().getPort(), secret);
  }

  /// Starts the server, which takes a few hundred milliseconds.
  ///
  /// @param host a local IPv4 address that the laptops can reach
  /// @param size the number of seats, 1 to [#MAX_SIZE]
  public static Classroom open(InetAddress host, int size) throws IOException {
    require(size >= 1 && size <= MAX_SIZE, "the class size must be from 1 to MAX_SIZE");
    return new Classroom(host, size);
  }

  private HttpService listen(InetAddress host) throws IOException {
    var rate = new RateLimiter(MAX_REQUESTS_PER_SECOND);
    var routes =
        List.of(
            Route.get("/health", rate.limit(any -> Response.ok(Json.object().put("status", "ok")))),
            Route.post("/join", rate.limit(this::join)),
            Route.post("/stay", rate.limit(this::heartbeat)),
            Route.post("/leave", rate.limit(this::leave)));
    var settings =
        new HttpSettings(
            MAX_BODY_BYTES,
            HttpSettings.DEFAULT_CONNECTIONS,
            Set.of(),
            new AccessPolicy(identity, null, true));
    for (var port = ClassCode.FIRST_PORT; ; port++) {
      // The matching discovery port must be free too.
      try (var probe = new ServerSocket(port + ClassCode.PORTS, 1, host)) {
        return HttpService.start(
            new InetSocketAddress(probe.getInetAddress(), port), routes, settings, requests);
      } catch (IOException e) {
        if (port == ClassCode.FIRST_PORT + ClassCode.PORTS - 1) {
          requests.shutdownNow();
          throw e;
        }
      }
    }
  }

  /// Returns the TLS identity of the teacher's nodes.
  public Identity identity() {
    return identity;
  }

  public int discoveryPort() {
    return code.port() + ClassCode.PORTS;
  }

  public String code() {
    return code.text();
  }

  public int size() {
    return size;
  }

  /// Returns the number of laptops that have sent a heartbeat recently.
  public int count() {
    return roster.present(System.nanoTime()).size();
  }

  /// Opens or closes the class to new laptops. Current members are unaffected.
  public void setOpen(boolean isOpen) {
    roster.setOpen(isOpen);
  }

  /// Revokes the certificate of the named node, so that class members reject its connections.
  public void remove(InetAddress address, String name) {
    roster.remove(address, name);
  }

  private Response join(Request request) {
    var key = bytes(request, "key");
    var name = request.text("name");
    if (!MessageDigest.isEqual(proof.sign(key, name), bytes(request, "proof"))) {
      throw JoinRefusal.OTHER_CLASS.toHttp();
    }
    try {
      var owner = CertificateAuthority.readKey(key);
      var from = request.remoteAddress();
      // Errors are sent in English. The laptop does the translating.
      var called = Language.inEnglish(() -> StudentName.of(name));
      var seat = roster.admit(called, key, from, System.nanoTime());
      var certificate =
          authority.certify(
              owner, BigInteger.valueOf(seat.number()), List.of(from.getHostAddress()), LIFETIME);
      var answer =
          Json.object()
              .put("name", seat.name())
              .put("token", seat.token())
              .put("address", from.getHostAddress())
              .put("discoveryPort", discoveryPort())
              .put("opening", text(opening))
              .put("authority", text(authority.certificate().getEncoded()))
              .put("certificate", text(certificate.getEncoded()));
      return Response.ok(answer);
    } catch (InvalidKeySpecException e) {
      throw HttpStatusException.badField("key", "'key' is not a P-256 public key");
    } catch (IllegalArgumentException e) {
      throw HttpStatusException.badField("name", String.valueOf(e.getMessage()));
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("cannot encode a locally issued certificate", e);
    }
  }

  private Response heartbeat(Request request) {
    roster.recordHeartbeat(request.text("token"), request.remoteAddress(), System.nanoTime());
    var members = roster.members();
    var answer = Json.object().put("last", members.last());
    var present = answer.putArray("present");
    members.present().forEach(present::add);
    return Response.ok(answer);
  }

  private Response leave(Request request) {
    roster.leave(request.text("token"));
    return Response.empty(204);
  }

  private static String text(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] bytes(Request request, String field) {
    try {
      return Base64.getDecoder().decode(request.text(field));
    } catch (IllegalArgumentException e) {
      throw HttpStatusException.badField(field, "'" + field + "' is not valid Base64");
    }
  }

  /// Stops the classroom server but leaves the cluster running. Closing twice is harmless.
  @Override
  public void close() {
    http.close();
    requests.shutdownNow();
  }
}
