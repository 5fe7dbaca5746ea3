package hearsay.teach.vote;

import static java.util.Objects.requireNonNull;

import hearsay.engine.net.http.HttpService;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.RateLimiter;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.net.http.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// The thread-safe HTTP server for anonymous voting by phone. After a voting round closes, only its
/// vote counts are kept.
public final class VoteServer implements AutoCloseable {
  /// The default port. It is fixed so that a page left open on a phone works for the next vote.
  private static final int DEFAULT_PORT = 8_000;

  private static final HttpSettings LIMITS =
      new HttpSettings(256, HttpSettings.DEFAULT_CONNECTIONS, Set.of());

  /// The rate limit per IP address. Normal polling needs two or three requests per second.
  static final int MAX_REQUESTS_PER_SECOND = 50;

  private static final Pattern PHONE = Pattern.compile("[0-9a-f]{32}");

  /// The content security policy. It forbids external resources and embedding the page in a frame.
  private static final String POLICY =
      "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline';"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /// A voting round, with an ID that is unique even across server restarts.
  private record Round(String id, Ballot ballot, BallotBox box) {
    static Round of(Ballot ballot) {
      var id = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
      return new Round(id, ballot, new BallotBox(ballot.options().size()));
    }
  }

  private final String page = page();
  private final ExecutorService requests =
      Executors.newThreadPerTaskExecutor(
          Thread.ofVirtual().name("hearsay-vote-request-", 0).factory());
  private final HttpService http;
  private volatile Round current;

  private VoteServer(InetAddress at, Ballot ballot) throws IOException {
    current = Round.of(ballot);
    try {
      http = listen(at, routes(), requests);
    } catch (IOException e) {
      requests.shutdownNow();
      throw e;
    }
  }

  /// Starts the vote server, bound only to the address `at`, and opens the first voting round.
  public static VoteServer start(InetAddress at, Ballot ballot) throws IOException {
    return new VoteServer(at, ballot);
  }

  private static HttpService listen(InetAddress at, List<Route> routes, ExecutorService requests)
      throws IOException {
    try {
      return HttpService.start(new InetSocketAddress(at, DEFAULT_PORT), routes, LIMITS, requests);
    } catch (IOException e) {
      return HttpService.start(new InetSocketAddress(at, 0), routes, LIMITS, requests);
    }
  }

  private static String page() {
    try (var page = requireNonNull(VoteServer.class.getResourceAsStream("page.html"))) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public URI url() {
    return http.url();
  }

  public void open(Ballot ballot) {
    closeRound();
    current = Round.of(ballot);
  }

  public void closeRound() {
    current.box().close();
  }

  /// Returns the number of votes for each option in the latest round.
  public List<Integer> votes() {
    return current.box().votes();
  }

  /// Returns the number of votes in the latest round that the per-address limit rejected.
  public int refused() {
    return current.box().refused();
  }

  /// Stops the server and frees its port, which may take a second. Closing twice is harmless.
  @Override
  public void close() {
    closeRound();
    http.close();
    requests.shutdownNow();
  }

  private List<Route> routes() {
    var rate = new RateLimiter(MAX_REQUESTS_PER_SECOND);
    return List.of(
        Route.get(
            "/",
            rate.limit(request ->
                Response.text("text/html; charset=utf-8", pageWith(current))
                    .withHeader("Content-Security-Policy", POLICY)
                    .withHeader("Referrer-Policy", "no-referrer"))),
        Route.get("/round", rate.limit(request -> Response.ok(describe(current)))),
        Route.post("/vote", rate.limit(this::vote)));
  }

  /// Embeds the round, so that the page shows the question without a second request. Escaping `<`
  /// keeps a lesson's text from ending the script element.
  private String pageWith(Round round) {
    return page.replace("{/* round */}", describe(round).toString().replace("<", "\\u003c"));
  }

  private static JsonNode describe(Round round) {
    var ballot = round.ballot();
    var answer =
        Json.object()
            .put("round", round.id())
            .put("isOpen", round.box().isOpen())
            .put("language", ballot.language())
            .put("question", ballot.question());
    var options = answer.putArray("options");
    ballot.options().forEach(options::add);
    var words = answer.putObject("words");
    var bundle = ResourceBundle.getBundle("hearsay.teach.vote.page", Locale.of(ballot.language()));
    bundle.keySet().forEach(key -> words.put(key, bundle.getString(key)));
    return answer;
  }

  private Response vote(Request request) {
    var round = current;
    if (!request.text("round").equals(round.id())) {
      throw HttpStatusException.of(409, "this vote is closed");
    }
    var phone = request.text("phone");
    if (!PHONE.matcher(phone).matches()) {
      throw HttpStatusException.badField("phone", "'phone' must be 32 hexadecimal digits");
    }
    var option = request.json().path("option").asInt(-1);
    if (option < 0 || option >= round.ballot().options().size()) {
      throw HttpStatusException.badField("option", "there is no such option");
    }
    return switch (round.box().cast(phone, request.remoteAddress(), option)) {
      case COUNTED -> Response.empty(204);
      case CLOSED -> throw HttpStatusException.of(409, "this vote is closed");
      case FULL ->
          throw HttpStatusException.of(503, "the maximum number of voters has been reached");
      case ADDRESS_LIMIT -> throw HttpStatusException.of(403, "too many votes from this address");
    };
  }
}
