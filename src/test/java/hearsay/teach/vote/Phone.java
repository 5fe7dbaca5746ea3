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

/// A real browser without a window, in the size of a phone, driven by its DevTools protocol.
public final class Phone implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

  private final Process process;
  private final HttpClient client = HttpClient.newHttpClient();
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private final WebSocket page;
  private final List<JsonNode> events = new ArrayList<>();
  private int calls;

  /// Where this machine has Chromium.
  public static Optional<Path> browser() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /// Opens a page.
  ///
  /// @param profile an empty directory: phones share no memory
  public Phone(Path browser, Path profile, URI url) throws IOException {
    process =
        new ProcessBuilder(
                browser.toString(),
                "--headless=new",
                "--no-sandbox", // which needs another user than root, as builds often are
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--window-size=500,800",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                url.toString())
            .redirectErrorStream(true)
            .redirectOutput(profile.resolve("log").toFile())
            .start();
    var port = profile.resolve("DevToolsActivePort");
    await().atMost(LIMIT).until(() -> Files.exists(port) && Files.readAllLines(port).size() == 2);
    page = connect(Files.readAllLines(port).getFirst());
  }

  private WebSocket connect(String port) throws IOException {
    var pages = URI.create("http://127.0.0.1:" + port + "/json/list");
    var socket =
        await()
            .atMost(LIMIT)
            .until(() -> debugged(pages), Optional::isPresent)
            .map(URI::create)
            .orElseThrow();
    return client.newWebSocketBuilder().buildAsync(socket, new Listener()).join();
  }

  private Optional<String> debugged(URI pages) throws IOException {
    try (var list = pages.toURL().openStream()) {
      for (var entry : Json.parse(list.readAllBytes())) {
        if (entry.path("type").asString().equals("page")) {
          return Optional.of(entry.path("webSocketDebuggerUrl").asString());
        }
      }
      return Optional.empty();
    }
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
    var call = Json.object().put("id", ++calls).put("method", method).set("params", parameters);
    page.sendText(call.toString(), true).join();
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
    client.shutdownNow();
    // The browser's children can outlive it and write to the profile while that is being deleted.
    var children = process.descendants().toList();
    process.destroy();
    await().atMost(LIMIT).until(() -> !process.isAlive());
    children.forEach(ProcessHandle::destroyForcibly);
    // An ended process has no command, even before it is reaped.
    await()
        .atMost(LIMIT)
        .until(() -> children.stream().allMatch(child -> child.info().command().isEmpty()));
  }
}
