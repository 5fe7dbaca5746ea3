package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import hearsay.teach.vote.Phone;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Chromium, used as a reader of exported pages would use it.
final class Browser implements AutoCloseable {
  private final Phone chromium;
  private final Path directory;
  private int pages;

  Browser(Path directory) throws Exception {
    var program = Phone.browser();
    assumeTrue(program.isPresent(), "Chromium is not installed");
    this.directory = directory;
    chromium = new Phone(program.get(), URI.create("about:blank"));
    chromium.call("Runtime.enable", Json.object());
    chromium.call("Log.enable", Json.object());
    chromium.call("Network.enable", Json.object());
    resize(1280, 720);
    prefer("reduce", "light");
  }

  /// Runs `hearsay export` on a file, and returns the page.
  Path export(Path source, String... options) {
    var page = directory.resolve("page" + ++pages + ".html");
    var arguments =
        Stream.concat(
            Stream.of("export", source.toString(), "--as=html", "--out=" + page),
            Stream.of(options));
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);
    assertThat(RootCommand.execute(writer, writer, arguments.toArray(String[]::new)))
        .as(output::toString)
        .isZero();
    return page;
  }

  Path export(String story, String... options) throws IOException {
    return export(Files.writeString(directory.resolve("typed.story"), story), options);
  }

  void open(Path page, String fragment) throws InterruptedException {
    open(page.toUri() + fragment);
  }

  /// Loads an address afresh, even if only its fragment is new.
  void open(String address) throws InterruptedException {
    var fresh = address.replaceFirst("#|$", "?" + ++pages + "$0");
    chromium.call("Page.navigate", Json.object().put("url", fresh));
    await("location.search + document.readyState", "?" + pages + "complete");
  }

  void resize(int width, int height) throws InterruptedException {
    chromium.call(
        "Emulation.setDeviceMetricsOverride",
        Json.object()
            .put("width", width)
            .put("height", height)
            .put("deviceScaleFactor", 1)
            .put("mobile", false));
    await("[innerWidth, innerHeight]", width + "," + height);
  }

  void prefer(String motion, String colours) throws InterruptedException {
    var media = Json.object();
    var features = media.putArray("features");
    features.addObject().put("name", "prefers-reduced-motion").put("value", motion);
    features.addObject().put("name", "prefers-color-scheme").put("value", colours);
    chromium.call("Emulation.setEmulatedMedia", media);
  }

  void press(String key) throws InterruptedException {
    for (var type : List.of("keyDown", "keyUp")) {
      chromium.call("Input.dispatchKeyEvent", Json.object().put("type", type).put("key", key));
    }
  }

  /// Presses Enter, which activates the control that has the focus.
  void enter() throws InterruptedException {
    chromium.call(
        "Input.dispatchKeyEvent",
        Json.object().put("type", "keyDown").put("key", "Enter").put("text", "\r"));
  }

  /// Touches the middle of an element.
  void tap(String selector) throws InterruptedException {
    tap("window", selector);
  }

  /// Touches the middle of an element in the page's first frame, which has the page's origin.
  void tapInFrame(String selector) throws InterruptedException {
    tap("frames[0]", selector);
  }

  private void tap(String window, String selector) throws InterruptedException {
    var middle =
        list(
            """
            (view => {
              const { x, y, width, height } = view.document.querySelector('%s').getBoundingClientRect();
              const frame = view.frameElement?.getBoundingClientRect() ?? { x: 0, y: 0 };
              window.isTapping = true;
              view.addEventListener('click', () => (isTapping = false), { once: true });
              return [frame.x + x + width / 2, frame.y + y + height / 2].map(String);
            })(%s)
            """
                .formatted(selector, window));
    var touch = Json.object().put("type", "touchStart");
    touch
        .putArray("touchPoints")
        .addObject()
        .put("x", Double.parseDouble(middle.getFirst()))
        .put("y", Double.parseDouble(middle.getLast()));
    chromium.call("Input.dispatchTouchEvent", touch);
    touch.put("type", "touchEnd").putArray("touchPoints");
    chromium.call("Input.dispatchTouchEvent", touch);
    await("!window.isTapping", "true"); // a link may have replaced the window
  }

  /// Clicks the middle of an element, at times that are given in milliseconds.
  void click(String selector, int... times) throws InterruptedException {
    var box = "document.querySelector('%s').getBoundingClientRect()".formatted(selector);
    var middle =
        list(
            "[%s].flatMap(it => [it.x + it.width / 2, it.y + it.height / 2]).map(String)"
                .formatted(box));
    double now = Double.parseDouble(value("Date.now()"));
    for (int millis : times) {
      for (var type : List.of("mousePressed", "mouseReleased")) {
        chromium.call(
            "Input.dispatchMouseEvent",
            Json.object()
                .put("type", type)
                .put("x", Double.parseDouble(middle.getFirst()))
                .put("y", Double.parseDouble(middle.getLast()))
                .put("button", "left")
                .put("clickCount", 1)
                .put("timestamp", (now + millis) / 1000));
      }
    }
  }

  void reload() throws InterruptedException {
    value("(window.isOld = true, location.reload())");
    await("window.isOld + document.readyState", "undefinedcomplete");
  }

  /// Makes the pages that are opened afterwards run none of their own scripts.
  void disableScripts() throws InterruptedException {
    chromium.call("Emulation.setScriptExecutionDisabled", Json.object().put("value", true));
  }

  /// Returns all the text that is displayed or spoken.
  String shownText() throws InterruptedException {
    return value("document.body.innerText");
  }

  /// Returns the value of an expression, which must not throw.
  String value(String script) throws InterruptedException {
    var answer =
        chromium
            .call("Runtime.evaluate", Json.object().put("expression", "String(" + script + ")"))
            .path("result");
    assertThat(answer.has("exceptionDetails")).as(answer::toString).isFalse();
    return answer.path("result").path("value").asString();
  }

  List<String> list(String script) throws InterruptedException {
    return Json.parse(value("JSON.stringify(" + script + ")").getBytes(StandardCharsets.UTF_8))
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  /// Returns the texts of the slide's elements that are displayed.
  List<String> texts(String selector) throws InterruptedException {
    return list(
        "[...slide.querySelectorAll('%s')].filter(it => !it.closest('[hidden]')).map(it => it.textContent)"
            .formatted(selector));
  }

  String text(String selector) throws InterruptedException {
    return String.join(" ", texts(selector));
  }

  void await(String script, String expected) {
    chromium.awaits(script, expected);
  }

  /// Returns the displayed texts within an element that are smaller than a number of pixels, each
  /// after its size.
  List<String> textsSmallerThan(double pixels, String selector) throws InterruptedException {
    return list(
        """
        [...document.querySelectorAll('%s *')]
          .filter(it => it.checkVisibility() && !it.matches('title, option'))
          .filter(it => [...it.childNodes].some(part => part.nodeType === 3 && part.data.trim()))
          .map(it => {
            const { a, b } = it.getScreenCTM?.() ?? { a: 1, b: 0 };
            return [parseFloat(getComputedStyle(it).fontSize) * Math.hypot(a, b), it.textContent];
          })
          .filter(([size]) => size < %s - 0.01)
          .map(([size, text]) => `${size.toFixed(1)} px: ${text}`)
        """
            .formatted(selector, pixels));
  }

  /// Returns what axe-core finds wrong with the page and its frames as they are shown.
  List<String> accessibilityViolations() throws IOException, InterruptedException {
    if (value("typeof axe").equals("undefined")) {
      try (var axe = ClassLoader.getSystemResourceAsStream("axe.min.js")) {
        var source = new String(axe.readAllBytes(), StandardCharsets.UTF_8);
        chromium.call("Runtime.evaluate", Json.object().put("expression", source));
      }
    }
    value(
        """
        Array.from(frames).filter(it => !it.axe).forEach(({ document }) =>
          document.head.append(Object.assign(document.createElement('script'), { text: axe.source })))
        """);
    value(
        """
        (window.violations = null, axe.run({ preload: false }).then(result =>
          violations = result.violations.flatMap(rule => rule.nodes.map(it => `${rule.id}: ${it.html}`))))
        """);
    await("violations !== null", "true");
    return list("violations");
  }

  /// Returns the addresses of all that has been requested so far.
  List<String> requests() throws InterruptedException {
    value("0"); // receives the events that are under way
    return chromium.events().stream()
        .filter(it -> it.path("method").asString().equals("Network.requestWillBeSent"))
        .map(it -> it.path("params").path("request").path("url").asString())
        .toList();
  }

  /// Returns the printed PDF, with one character for each byte.
  String print() throws InterruptedException {
    var pdf =
        chromium
            .call("Page.printToPDF", Json.object().put("preferCSSPageSize", true))
            .path("result")
            .path("data");
    return new String(Base64.getDecoder().decode(pdf.asString()), StandardCharsets.ISO_8859_1);
  }

  /// Fails if the console has shown anything.
  @Override
  public void close() {
    chromium.close();
    assertThat(chromium.events())
        .filteredOn(it ->
            it.path("method").asString().matches(".*(exceptionThrown|consoleAPICalled|entryAdded)"))
        .isEmpty();
  }
}
