package hearsay.teach.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.net.http.Json;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A real browser without a window, in the size of a phone, driven by its DevTools protocol.
public final class Phone implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

  private final HttpClient client = HttpClient.newHttpClient();
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private final WebSocket socket;
  private final String session;
  private final List<JsonNode> events = new ArrayList<>();
  private int calls;

  /// Where this machine has Chromium.
  public static Optional<Path> browser() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /// Opens a page in a browser context of its own, so that phones share no storage.
  public Phone(Path browser, URI url) throws IOException, InterruptedException {
    socket =
        client.newWebSocketBuilder().buildAsync(Chromium.devTools(browser), new Listener()).join();
    var context = ask("Target.createBrowserContext", Json.object().put("disposeOnDetach", true));
    var target = ask("Target.createTarget", context.put("url", url.toString()));
    session =
        ask("Target.attachToTarget", target.put("flatten", true)).path("sessionId").asString();
  }

  /// Calls a method of the browser itself, and returns its result.
  private ObjectNode ask(String method, JsonNode parameters) throws InterruptedException {
    var answer = send(Json.object().put("method", method).set("params", parameters));
    assertThat(answer.has("result")).as(answer::toString).isTrue();
    return (ObjectNode) answer.path("result");
  }

  private final class Listener implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
      text.append(data);
      if (isLast) {
        answers.add(text.toString());
        text.setLength(0);
      }
      socket.request(1);
      return null;
    }
  }

  /// What a script gives on the page, as text.
  public String says(String script) throws InterruptedException {
    return call("Runtime.evaluate", Json.object().put("expression", "String(" + script + ")"))
        .path("result")
        .path("result")
        .path("value")
        .asString();
  }

  /// Waits until a script gives that.
  public void awaits(String script, String expected) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(says(script))
                .as(() -> script + " on a page that says " + seen())
                .isEqualTo(expected));
  }

  /// Waits until the page with this title has run its scripts. It has its title before that.
  public void awaitsLoaded(String title) {
    awaits("document.readyState + ' ' + document.title", "complete " + title);
  }

  private String seen() {
    try {
      return says("location + ' ' + document.body.innerText + ' ' + JSON.stringify(localStorage)");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "nothing in time";
    }
  }

  /// Touches an answer.
  void taps(int option) throws InterruptedException {
    awaits("document.querySelectorAll('button:enabled').length > " + option, "true");
    says("document.querySelectorAll('button')[" + option + "].click()");
  }

  /// Loads the page anew.
  void reloads() throws InterruptedException {
    says("window.isOld = true");
    says("location.reload()");
    awaits("window.isOld", "undefined");
  }

  /// The events that have arrived up to the latest answer.
  public List<JsonNode> events() {
    return List.copyOf(events);
  }

  /// Calls a method of the DevTools protocol.
  public JsonNode call(String method, JsonNode parameters) throws InterruptedException {
    return send(
        Json.object().put("sessionId", session).put("method", method).set("params", parameters));
  }

  private JsonNode send(ObjectNode call) throws InterruptedException {
    socket.sendText(call.put("id", ++calls).toString(), true).join();
    var message = receive();
    while (!message.has("id")) {
      events.add(message);
      message = receive();
    }
    return message;
  }

  private JsonNode receive() throws InterruptedException {
    var answer = answers.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
    if (answer == null) {
      throw new IllegalStateException("the browser does not answer");
    }
    return Json.parse(answer.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    socket.abort(); // which disposes of the context
    client.shutdownNow();
  }
}
