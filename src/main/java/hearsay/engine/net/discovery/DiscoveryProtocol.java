package hearsay.engine.net.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.net.discovery.DiscoveryClient.Listener;
import hearsay.engine.net.discovery.DiscoveryClient.RequestType;
import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import hearsay.engine.protocol.PeerAddress;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/// The client side of the discovery protocol for one node. Reports each exchange to the listener
/// and treats an invalid response as a failed request. Not thread-safe.
final class DiscoveryProtocol {
  private static final Logger LOG = LoggerFactory.getLogger(DiscoveryProtocol.class);

  /// Maximum response size, twice the size of the longest peer list that a server can return.
  private static final int MAX_LIST_BYTES = 4 << 20;

  private static final Duration MIN_TIMEOUT = Duration.ofMillis(500);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(2);
  private static final HeartbeatSchedule DEFAULT_SCHEDULE =
      HeartbeatSchedule.ofTtl(DiscoveryServer.DEFAULT_TTL.toMillis());
  private static final Pattern ETAG = Pattern.compile("(W/)?\"[!#-~]{0,100}\"");

  private static final UUID PROCESS_SECRET = UUID.randomUUID();

  private final String server;
  private final Connections connections;
  private final PeerAddress self;
  private final Listener listener;
  private boolean mayBeListed;
  private int failures;
  private HeartbeatSchedule schedule = DEFAULT_SCHEDULE;
  private String etag = "";
  private String currentTag = "";
  private Detail lastList = Detail.NONE;

  /// Whether the server gave no TTL, like that of the blog post. That server also accepts the
  /// heartbeats of a node that it has forgotten, so only the peer list shows a lost registration.
  private boolean isMinimalServer;

  /// The secret needed to deregister. The client generates it, because a token issued by the server
  /// could be lost with the response.
  private final String token;

  DiscoveryProtocol(URI server, Connections connections, PeerAddress self, Listener listener) {
    this.server = server.toString().replaceFirst("/+$", "");
    this.connections = connections;
    this.self = self;
    this.listener = listener;
    token = token(this.server, self);
  }

  /// Derives a secret deregistration token that differs for each server. A server keeps only the
  /// first token for each address, so a node that restarts in this process must get the same token.
  private static String token(String server, PeerAddress self) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      var hash = digest.digest((PROCESS_SECRET + " " + server + " " + self).getBytes(UTF_8));
      return HexFormat.of().formatHex(hash, 0, Long.BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK does not support SHA-256", e);
    }
  }

  /// Makes the requests that are due, and returns the time until the next ones.
  Duration beat(RandomGenerator random) throws InterruptedException {
    try {
      failures = refresh() ? 0 : failures + 1;
    } catch (RuntimeException e) {
      LOG.error("internal error in the discovery client of {}; continuing", self, e);
      failures++;
    }
    return failures == 0 ? schedule.untilHeartbeat(random) : schedule.untilRetry(failures, random);
  }

  /// Renews or creates the registration, then refreshes the peer list. Returns true if registered.
  private boolean refresh() throws InterruptedException {
    var isListed = mayBeListed && heartbeat();
    if (!isListed) {
      mayBeListed = true; // the request may succeed even if this thread is interrupted
      isListed = register();
      mayBeListed = isListed;
    }
    var hasCurrentList = !etag.isEmpty() && etag.equals(currentTag);
    if (isListed && !hasCurrentList) {
      fetchPeers();
    }
    return isListed;
  }

  void leave(Duration timeout) throws InterruptedException {
    if (!mayBeListed) {
      return;
    }
    switch (deregister(timeout)) {
      case CallResult.Received received when received.status() == 200 ->
          succeeded(RequestType.DEREGISTER, Detail.of("discovery.deregistered"));
      case CallResult answer -> failed(RequestType.DEREGISTER, answer);
    }
  }

  /// Deregisters the node, retrying once on failure. The first attempt can fail if cancelling an
  /// earlier request closed the shared HTTP connection.
  private CallResult deregister(Duration timeout) throws InterruptedException {
    var call = postWithToken("/deregister");
    var beganNanos = System.nanoTime();
    var answer = connections.send(call.withTimeout(timeout));
    var left = timeout.minusNanos(System.nanoTime() - beganNanos);
    return answer instanceof CallResult.Failed && left.isPositive()
        ? connections.send(call.withTimeout(left))
        : answer;
  }

  private boolean register() throws InterruptedException {
    return switch (connections.send(postWithToken("/register"))) {
      case CallResult.Received received when received.status() == 200 -> onRegistered(received);
      case CallResult answer -> failed(RequestType.REGISTER, answer);
    };
  }

  private boolean onRegistered(CallResult.Received received) {
    try {
      var answer = received.body().length == 0 ? Json.object() : received.json();
      var ttl = answer.path("ttlMillis");
      currentTag = answer.path("peersTag").asString("");
      isMinimalServer = answer.isObject() && ttl.isMissingNode();
      if (isMinimalServer) {
        schedule = DEFAULT_SCHEDULE;
        return succeeded(RequestType.REGISTER, Detail.of("discovery.registered"));
      }
      if (!ttl.isIntegralNumber() || !ttl.canConvertToLong() || ttl.longValue() <= 0) {
        return failed(RequestType.REGISTER, Detail.of("discovery.no_ttl"));
      }
      schedule = HeartbeatSchedule.ofTtl(ttl.longValue());
      return succeeded(RequestType.REGISTER, Detail.of("discovery.lapses", ttl.longValue() / 1e3));
    } catch (MalformedJsonException e) {
      return failed(
          RequestType.REGISTER,
          Detail.of("discovery.not_json", Printable.shortened(String.valueOf(e.getMessage()))));
    }
  }

  private boolean heartbeat() throws InterruptedException {
    return switch (connections.send(post("/heartbeat"))) {
      case CallResult.Received received when received.status() == 200 ->
          onHeartbeatAccepted(received);
      case CallResult.Received received when received.status() == 404 ->
          failed(RequestType.HEARTBEAT, Detail.of("discovery.unknown"));
      case CallResult answer -> failed(RequestType.HEARTBEAT, answer);
    };
  }

  private boolean onHeartbeatAccepted(CallResult.Received received) {
    try {
      currentTag = received.json().path("peersTag").asString("");
    } catch (MalformedJsonException e) {
      currentTag = ""; // the tag is optional
    }
    return succeeded(RequestType.HEARTBEAT, Detail.of("discovery.renewed"));
  }

  private void fetchPeers() throws InterruptedException {
    var call = Call.get(URI.create(server + "/peers")).withTimeout(requestTimeout());
    var conditional = etag.isEmpty() ? call : call.withHeader("If-None-Match", etag);
    switch (connections.sendForList(conditional.withMaxResponseBytes(MAX_LIST_BYTES))) {
      case CallResult.Received received when received.status() == 200 -> onPeerList(received);
      case CallResult.Received received when received.status() == 304 && !etag.isEmpty() ->
          succeeded(RequestType.PEERS, Detail.of("discovery.unchanged", lastList));
      case CallResult answer -> failed(RequestType.PEERS, answer);
    }
  }

  private void onPeerList(CallResult.Received received) {
    try {
      etag = received.header("etag").filter(tag -> ETAG.matcher(tag).matches()).orElse("");
      var all = read(received);
      if (isMinimalServer && !all.peers().contains(self)) {
        mayBeListed = false;
      }
      var listing = all.without(self);
      lastList = listing.summary();
      notifyListener(() -> listener.peers(listing.peers()));
      succeeded(RequestType.PEERS, lastList);
    } catch (MalformedJsonException e) {
      etag = "";
      failed(
          RequestType.PEERS,
          Detail.of("discovery.not_list", Printable.shortened(String.valueOf(e.getMessage()))));
    }
  }

  private PeerListing read(CallResult.Received received) {
    var listings = connections.listings();
    var key = new ListingCache.Key(server, etag);
    var known = etag.isEmpty() ? Optional.<PeerListing>empty() : listings.find(key);
    return known.orElseGet(() -> {
      var listing = PeerListing.of(received.json());
      if (!etag.isEmpty()) {
        listings.keep(key, listing);
      }
      return listing;
    });
  }

  private Call post(String path) {
    return post(path, Json.object().put("addr", self.toString()));
  }

  private Call postWithToken(String path) {
    return post(path, Json.object().put("addr", self.toString()).put("token", token));
  }

  private Call post(String path, ObjectNode body) {
    return Call.post(URI.create(server + path), body).withTimeout(requestTimeout());
  }

  /// Returns a timeout close to the heartbeat interval, so that a hung request is retried promptly.
  private Duration requestTimeout() {
    var nanos = schedule.interval().toNanos();
    return Duration.ofNanos(Math.clamp(nanos, MIN_TIMEOUT.toNanos(), MAX_TIMEOUT.toNanos()));
  }

  private boolean succeeded(RequestType type, Detail detail) {
    notifyListener(() -> listener.contacted(type, true, detail));
    return true;
  }

  private boolean failed(RequestType type, CallResult answer) {
    return switch (answer) {
      case CallResult.Failed failed -> failed(type, Detail.of("discovery.failed", failed.reason()));
      case CallResult.Received received -> failed(type, errorDetail(received));
    };
  }

  private boolean failed(RequestType type, Detail detail) {
    notifyListener(() -> listener.contacted(type, false, detail));
    return false;
  }

  private static Detail errorDetail(CallResult.Received received) {
    var status = Detail.of("discovery.answered", received.status());
    try {
      var error = received.json().path("error").asStringOpt().map(Printable::shortened);
      return error
          .map(message -> Detail.of("discovery.answered.why", received.status(), message))
          .orElse(status);
    } catch (MalformedJsonException e) {
      return status;
    }
  }

  private void notifyListener(Runnable callback) {
    try {
      callback.run();
    } catch (RuntimeException e) {
      LOG.error("the discovery listener of {} threw an exception; continuing", self, e);
    }
  }
}
