package hearsay.engine.net.discovery;

import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.net.http.Route;
import hearsay.engine.protocol.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// The HTTP handlers of the discovery server.
final class DiscoveryRoutes {
  private static final String ADDRESS_FIELD = "addr";
  private static final String TOKEN_FIELD = "token";
  private static final int MAX_TOKEN_CHARS = 100;

  /// How long the serialised peer list is cached. Every node requests the list when it changes.
  private static final long CACHE_NANOS = 1_000_000_000L;

  private record CachedList(long version, long atNanos, Response response) {}

  private volatile @Nullable CachedList cached;
  private final Registry registry;
  private final LongSupplier nanoClock;

  /// An ID included in every ETag. Without it, a restarted server would reuse earlier ETags.
  private final String instanceId;

  DiscoveryRoutes(Registry registry, LongSupplier nanoClock, String instanceId) {
    this.registry = registry;
    this.nanoClock = nanoClock;
    this.instanceId = instanceId;
  }

  List<Route> all() {
    return List.of(
        Route.post("/register", this::register),
        Route.post("/heartbeat", this::heartbeat),
        Route.post("/deregister", this::deregister),
        Route.get("/peers", this::peers),
        Route.get("/health", this::health));
  }

  private Response register(Request request) {
    var address = address(request);
    var token = token(request);
    return switch (registry.register(
        address, request.remoteAddress(), token, nanoClock.getAsLong())) {
      case NEW, KNOWN -> Response.ok(leaseJson());
      case FULL ->
          throw HttpStatusException.of(
              503,
              "the list is full (at most %d nodes, %d per host); inactive entries expire after %d ms"
                  .formatted(
                      registry.capacity(), registry.capacityPerHost(), registry.ttl().toMillis()));
    };
  }

  private static String token(Request request) {
    var token = request.json().path(TOKEN_FIELD);
    if (token.isMissingNode() || token.isNull()) {
      return "";
    }
    if (!token.isString() || token.asString().length() > MAX_TOKEN_CHARS) {
      throw HttpStatusException.badField(
          TOKEN_FIELD, "must be a string of at most " + MAX_TOKEN_CHARS + " characters");
    }
    return token.asString();
  }

  private Response heartbeat(Request request) {
    var address = address(request);
    if (!registry.heartbeat(address, nanoClock.getAsLong())) {
      throw HttpStatusException.ofField(
          404, ADDRESS_FIELD, address + " is not registered or has expired; register first");
    }
    return Response.ok(leaseJson());
  }

  /// Returns the TTL and the peer list's ETag. The ETag tells clients whether the list has changed.
  private ObjectNode leaseJson() {
    return Json.object()
        .put("ttlMillis", registry.ttl().toMillis())
        .put("peersTag", tag(registry.version(nanoClock.getAsLong())));
  }

  private Response deregister(Request request) {
    var address = address(request);
    return switch (registry.deregister(address, token(request), nanoClock.getAsLong())) {
      case REMOVED -> Response.ok(Json.object().put("wasRegistered", true));
      case UNKNOWN -> Response.ok(Json.object().put("wasRegistered", false));
      case REFUSED ->
          throw HttpStatusException.ofField(
              403,
              TOKEN_FIELD,
              "deregistering %s requires its registration token; otherwise wait for it to expire"
                  .formatted(address));
    };
  }

  private static PeerAddress address(Request request) {
    try {
      return PeerAddress.parse(request.text(ADDRESS_FIELD));
    } catch (IllegalArgumentException e) {
      throw HttpStatusException.badField(ADDRESS_FIELD, String.valueOf(e.getMessage()));
    }
  }

  /// Returns the peer list, or 304 if the client's ETag matches. Heartbeats do not change the ETag.
  private Response peers(Request request) {
    var nowNanos = nanoClock.getAsLong();
    var known = request.header("if-none-match");
    if (known.isPresent() && matchesTag(known.get(), tag(registry.version(nowNanos)))) {
      return Response.empty(304)
          .withHeader("Etag", tag(registry.version(nowNanos)))
          .withHeader("Cache-Control", "no-cache");
    }
    var list = cached;
    if (list == null
        || list.version() != registry.version(nowNanos)
        || nowNanos - list.atNanos() >= CACHE_NANOS) {
      var listing = registry.listing(nowNanos);
      list = new CachedList(listing.version(), nowNanos, write(listing, nowNanos));
      cached = list;
    }
    return list.response();
  }

  private Response write(Registry.Listing listing, long nowNanos) {
    var now = Instant.now();
    var peers = Json.array();
    for (var registration : listing.registrations()) {
      var age = Duration.ofNanos(nowNanos - registration.seenNanos());
      var lastSeen = now.minusMillis(age.toMillis());
      peers
          .addObject()
          .put(ADDRESS_FIELD, registration.address().toString())
          .put("lastSeen", lastSeen.toString());
    }
    return Response.ok(peers)
        .withHeader("Etag", tag(listing.version()))
        .withHeader("Cache-Control", "no-cache");
  }

  private String tag(long version) {
    return "W/\"" + instanceId + "-" + version + "\"";
  }

  /// Evaluates `If-None-Match` with weak comparison (RFC 9110, section 13.1.2).
  private static boolean matchesTag(String condition, String tag) {
    return Stream.of(condition.split(","))
        .map(String::strip)
        .anyMatch(known -> known.equals("*") || known.replaceFirst("^W/", "").equals(strong(tag)));
  }

  private static String strong(String tag) {
    return tag.substring("W/".length());
  }

  private Response health(Request request) {
    return Response.ok(
        Json.object()
            .put("status", "ok")
            .put("registrations", registry.size(nanoClock.getAsLong()))
            .put("ttlMillis", registry.ttl().toMillis()));
  }
}
