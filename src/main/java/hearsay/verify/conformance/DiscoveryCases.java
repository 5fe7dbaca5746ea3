package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.DISCOVERY;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Conformance cases for the discovery protocol defined in `hearsay.engine.net.discovery`.
final class DiscoveryCases {
  /// The TTL assumed if the server does not report one.
  private static final long DEFAULT_TTL_MILLIS = 5_000;

  /// Tolerance for servers that compute a slightly different `lastSeen` for each response.
  private static final Duration TOLERANCE = Duration.ofMillis(500);

  private static final int MAX_ANSWER_BYTES = 1 << 20;

  private DiscoveryCases() {}

  static List<Case> common() {
    return List.of(
        new Case(DISCOVERY, "registers", Requirement.REGISTRATION, DiscoveryCases::awaitListed),
        new Case(DISCOVERY, "heartbeats", Requirement.REGISTRATION, DiscoveryCases::staysOnTheList),
        new Case(
            DISCOVERY,
            "contacts-listed-peer",
            Requirement.GOSSIP,
            DiscoveryCases::contactsListedPeer),
        new Case(
            DISCOVERY,
            "unreachable-listed-peers",
            Requirement.FAULTY_PEERS,
            DiscoveryCases::toleratesDeadPeers));
  }

  static List<Case> pn() {
    return List.of(
        new Case(
            DISCOVERY,
            "fetches-from-listed-peer",
            Requirement.GOSSIP,
            context -> {
              register(context, context.peer().address());
              var pn = context.pn();
              pn.expectFetched(
                  PnCounter.of(pn.actor(), new Tally(2, 1)),
                  context.pn(context.newPeer(), context.dial()),
                  () -> register(context, context.peer().address()));
            }));
  }

  private static void staysOnTheList(CaseContext context) throws IOException, InterruptedException {
    var first = awaitListed(context);
    var ttl = request(context, "GET", "/health", null).path("ttlMillis").asLong(DEFAULT_TTL_MILLIS);
    var deadline = new Deadline(TimeUnit.MILLISECONDS.toNanos(ttl) + timeoutNanos(context));
    while (lastSeen(context).isBefore(first.plus(TOLERANCE))) {
      if (!deadline.pause()) {
        throw CaseFailedException.timeout("The node sent no heartbeat for %d ms.".formatted(ttl));
      }
    }
  }

  private static void contactsListedPeer(CaseContext context)
      throws IOException, InterruptedException {
    var peer = context.peer();
    var senders = new HashSet<PeerAddress>(); // other listed nodes may also send messages
    if (!Polling.until(
        () -> senders.contains(context.target().address()),
        () -> register(context, peer.address()),
        peer,
        frame -> {
          senders.add(frame.sender());
          return false;
        },
        2 * timeoutNanos(context))) {
      throw CaseFailedException.timeout(
          "The listed peer never received a message with the node's registered address as its"
              + " sender.");
    }
  }

  private static void toleratesDeadPeers(CaseContext context)
      throws IOException, InterruptedException {
    for (int i = 0; i < 5; i++) {
      var gone = context.newPeer();
      gone.close();
      register(context, gone.address());
    }
    for (int i = 0; i < 5; i++) {
      context.expectNewUpdateApplied();
    }
  }

  /// Waits until the node has registered and appears in the discovery server's list.
  private static Instant awaitListed(CaseContext context) throws InterruptedException {
    var deadline = new Deadline(timeoutNanos(context));
    while (true) {
      try {
        return lastSeen(context);
      } catch (CaseFailedException e) {
        if (!deadline.pause()) {
          throw CaseFailedException.timeout(String.valueOf(e.getMessage()));
        }
      }
    }
  }

  /// Returns the time of the node's last heartbeat, by the server's clock.
  private static Instant lastSeen(CaseContext context) throws InterruptedException {
    var own = context.target().address().toString();
    for (var peer : request(context, "GET", "/peers", null)) {
      if (peer.path("addr").asString("").equals(own)) {
        try {
          return Instant.parse(peer.path("lastSeen").asString(""));
        } catch (DateTimeParseException e) {
          throw new CaseSkippedException(
              "the discovery server does not report valid heartbeat times");
        }
      }
    }
    throw new CaseFailedException("The discovery server does not list %s.".formatted(own));
  }

  private static void register(CaseContext context, PeerAddress peer) throws InterruptedException {
    request(context, "POST", "/register", Json.object().put("addr", peer.toString()));
  }

  private static JsonNode request(
      CaseContext context, String method, String path, @Nullable JsonNode body)
      throws InterruptedException {
    var target = server(context).resolve(path);
    var call = method.equals("GET") ? Call.get(target) : Call.post(target, body);
    var deadline = new Deadline(timeoutNanos(context));
    while (true) {
      switch (context.caller().send(call.withMaxResponseBytes(MAX_ANSWER_BYTES))) {
        case CallResult.Received received when received.status() == 200 -> {
          return json(received, target);
        }
        case CallResult.Received received ->
            throw new CaseSkippedException(
                "%s returned HTTP status %d".formatted(target, received.status()));
        case CallResult.Failed(var reason) -> {
          if (!deadline.pause()) {
            throw new CaseSkippedException(reason + "; check --discovery, or raise --timeout");
          }
        }
      }
    }
  }

  private static JsonNode json(CallResult.Received received, URI target) {
    try {
      return received.json();
    } catch (MalformedJsonException e) {
      throw new CaseSkippedException(
          "%s returned invalid JSON: %s".formatted(target, e.getMessage()));
    }
  }

  private static URI server(CaseContext context) {
    var server = context.target().discovery();
    if (server == null) {
      throw new CaseSkippedException("use --discovery to specify the node's discovery server");
    }
    return server;
  }

  private static long timeoutNanos(CaseContext context) {
    return context.target().timeout().toNanos();
  }
}
