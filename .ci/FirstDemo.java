import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.awt.Dimension;
import java.awt.Point;
import java.awt.Rectangle;
import java.awt.Robot;
import java.awt.Toolkit;
import java.awt.event.InputEvent;
import java.awt.event.KeyEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.imageio.ImageIO;

/// Runs the README's first command, and clicks through "A first demo" with the real mouse pointer.
/// It then presents a scene with the keys. Run `java .ci/FirstDemo.java` in the project's folder,
/// with JDK 25 or newer, one screen and Hearsay's default settings. The screenshots and the log go
/// to `target/demo`, also after a failure.
///
/// A Java agent, [Probe], tells where the controls are and what they show. So the demo depends on
/// no font, scale or language, and Hearsay needs no code for it.
public final class FirstDemo {
  private static final Path OUT = Path.of("target/demo");
  private static final Path LOG = OUT.resolve("output.log");
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(15);
  private static final Duration STEP_LIMIT = Duration.ofMinutes(1);
  private static final int POLL_MILLIS = 300;
  private static final int SCREEN_LAG_MILLIS = 1_000;

  /// The ID under which [Probe] describes the main window.
  private static final String WINDOW = "(window)";

  /// A scaled screen's size is rounded.
  private static final int ROUNDING_PIXELS = 2;

  /// A full-screen window stays below a MacBook's notch.
  private static final int NOTCH_PIXELS = 48;

  /// A visible control, with its bounds on the screen and its text or accessible help.
  private record Control(Rectangle bounds, boolean isDisabled, String text) {}

  private final Robot robot;
  private final BufferedReader answers;
  private final PrintStream questions;

  private FirstDemo(Robot robot, Socket probe) throws IOException {
    this.robot = robot;
    probe.setSoTimeout((int) STEP_LIMIT.toMillis());
    answers = new BufferedReader(new InputStreamReader(probe.getInputStream(), UTF_8));
    questions = new PrintStream(probe.getOutputStream(), true, UTF_8);
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("apple.awt.UIElement", "true"); // leaves the focus to Hearsay
    for (var old : Files.createDirectories(OUT).toFile().listFiles()) {
      Files.delete(old.toPath());
    }
    var robot = new Robot();
    robot.setAutoDelay(100);
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      var build = startBuild(server.getLocalPort());
      try {
        var demo = new FirstDemo(robot, awaitProbe(server, build));
        demo.play();
        demo.present();
        if (Files.readString(LOG, ISO_8859_1).contains("\tat ")) {
          throw new IllegalStateException("The output above has a stack trace.");
        }
      } catch (Exception e) {
        screenshot(robot, "failure");
        throw e;
      } finally {
        build.descendants().forEach(ProcessHandle::destroyForcibly);
        build.destroyForcibly();
        System.out.write(Files.readAllBytes(LOG));
        System.out.flush();
      }
    }
    System.out.println("The demo passed. Its screenshots are in " + OUT + ".");
  }

  private void play() throws Exception {
    awaitValues(0);
    await("the screen to show n1", () -> Arrays.stream(pixels("value-n1")).distinct().count() > 1);
    screenshot(robot, "00-start");

    var zero = pixels("value-n1");
    click(centre("plus-n1"));
    awaitValues(1);
    await("the screen to show n1's new value", () -> !Arrays.equals(pixels("value-n1"), zero));
    screenshot(robot, "01-increment");

    var linked = texts("node-");
    clickLink("n1", "n2");
    await("only n1 and n2 to lose a link", () -> changedSince(linked).equals(List.of("n1", "n2")));
    click(centre("plus-n1"));
    awaitValues(2);
    screenshot(robot, "02-cut-a-link");
    clickLink("n1", "n2");
    await("the link to heal", () -> changedSince(linked).isEmpty() && isDisabled("healAll"));

    click(centre("partition"));
    click(centre("halves"));
    await("every node to lose links", () -> changedSince(linked).equals(NODES));
    var across = new HashMap<String, Integer>();
    for (var node : NODES) {
      across.put(node, centre("node-" + node).x);
    }
    var leftToRight = NODES.stream().sorted(Comparator.comparing(across::get)).toList();
    click(centre("plus-" + leftToRight.get(0)));
    click(centre("plus-" + leftToRight.get(4)));
    click(centre("plus-" + leftToRight.get(4)));
    await("the sides to show 3 and 4", () -> sortedValues().matches("33[34]44"));
    screenshot(robot, "03-partition");

    click(centre("healAll"));
    awaitValues(5);
    screenshot(robot, "04-heal");
  }

  private void present() throws Exception {
    press(KeyEvent.VK_F2);
    await("the course to list a scene", () -> firstScene().isPresent());
    screenshot(robot, "05-course");

    var windowed = resting(WINDOW).bounds().getSize();
    click(centre(firstScene().orElseThrow()));
    awaitFullScreen();
    screenshot(robot, "06-scene");

    var title = resting("storyWords").text();
    press(KeyEvent.VK_RIGHT);
    await("the scene to go on", () -> !words().equals(title));
    screenshot(robot, "07-next");

    press(KeyEvent.VK_ESCAPE);
    awaitWindow(windowed);
    screenshot(robot, "08-escape");

    press(KeyEvent.VK_F5);
    awaitFullScreen();
    screenshot(robot, "09-f5");
    var presenting = resting(WINDOW);

    press(KeyEvent.VK_F5);
    screenshot(robot, "10-second-f5");
    press(KeyEvent.VK_N);
    resting("revealNotes"); // so the second F5 has been handled too
    screenshot(robot, "11-notes");
    var now = resting(WINDOW);
    if (!now.bounds().equals(presenting.bounds()) || !now.text().equals(presenting.text())) {
      throw new IllegalStateException("F5 and N changed " + presenting + " to " + now + ".");
    }

    press(KeyEvent.VK_ESCAPE);
    awaitWindow(windowed);
    await("the notes to close", () -> !controls().containsKey("revealNotes"));
    screenshot(robot, "12-end");
  }

  private void awaitFullScreen() throws Exception {
    var screen = Toolkit.getDefaultToolkit().getScreenSize();
    await("the window to fill " + screen, () -> isFullScreen() && hasSize(screen, NOTCH_PIXELS));
  }

  private void awaitWindow(Dimension size) throws Exception {
    await("a window of " + size, () -> !isFullScreen() && hasSize(size, ROUNDING_PIXELS));
  }

  private Optional<String> firstScene() throws IOException {
    return controls().entrySet().stream()
        .filter(it -> it.getKey().startsWith("scene-") && !it.getValue().bounds().isEmpty())
        .min(Comparator.comparing(it -> it.getValue().bounds().y))
        .map(Map.Entry::getKey);
  }

  private String words() throws IOException {
    var words = controls().get("storyWords");
    return words == null ? "" : words.text();
  }

  private boolean isFullScreen() throws IOException {
    return controls().get(WINDOW).text().startsWith("full screen");
  }

  private boolean hasSize(Dimension size, int heightTolerance) throws IOException {
    var bounds = controls().get(WINDOW).bounds();
    return Math.abs(bounds.width - size.width) <= ROUNDING_PIXELS
        && Math.abs(bounds.height - size.height) <= heightTolerance;
  }

  private void press(int key) throws Exception {
    await("Hearsay to have the keyboard", () -> !isDisabled(WINDOW));
    robot.keyPress(key);
    robot.keyRelease(key);
  }

  private void awaitValues(int value) throws Exception {
    var expected = Collections.nCopies(NODES.size(), Integer.toString(value));
    await("all nodes to show " + value, () -> texts("value-").equals(expected));
  }

  private String sortedValues() throws IOException {
    return String.join("", texts("value-").stream().sorted().toList());
  }

  /// Returns the nodes whose cards describe other links than they did.
  private List<String> changedSince(List<String> before) throws IOException {
    var now = texts("node-");
    return NODES.stream()
        .filter(node -> !now.get(NODES.indexOf(node)).equals(before.get(NODES.indexOf(node))))
        .toList();
  }

  /// Returns a text for each node, which is empty if its control is not visible.
  private List<String> texts(String idPrefix) throws IOException {
    var controls = controls();
    return NODES.stream()
        .map(node -> controls.get(idPrefix + node))
        .map(control -> control == null ? "" : control.text())
        .toList();
  }

  private boolean isDisabled(String id) throws Exception {
    return resting(id).isDisabled();
  }

  private int[] pixels(String id) throws Exception {
    var image = robot.createScreenCapture(resting(id).bounds());
    return image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
  }

  private void clickLink(String from, String to) throws Exception {
    var one = centre("node-" + from);
    var other = centre("node-" + to);
    click(new Point((one.x + other.x) / 2, (one.y + other.y) / 2));
  }

  private void click(Point point) {
    // Some systems report the pointer to a window only once it moves inside it.
    robot.mouseMove(point.x - 1, point.y);
    robot.mouseMove(point.x, point.y);
    robot.mousePress(InputEvent.BUTTON1_DOWN_MASK);
    robot.mouseRelease(InputEvent.BUTTON1_DOWN_MASK);
  }

  private Point centre(String id) throws Exception {
    var bounds = resting(id).bounds();
    return new Point((int) bounds.getCenterX(), (int) bounds.getCenterY());
  }

  /// Returns a control once it is visible and has stopped moving.
  private Control resting(String id) throws Exception {
    var last = new Control[1];
    await(
        "#" + id + " to appear and rest",
        () -> {
          var before = last[0];
          last[0] = controls().get(id);
          return before != null && before.equals(last[0]);
        });
    return last[0];
  }

  private void await(String result, Callable<Boolean> isReached) throws Exception {
    var deadline = Instant.now().plus(STEP_LIMIT);
    while (!isReached.call()) {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException(
            "Waited in vain for %s. The nodes show %s, and the window is %s."
                .formatted(result, texts("value-"), controls().get(WINDOW)));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private Map<String, Control> controls() throws IOException {
    questions.println();
    var controls = new HashMap<String, Control>();
    for (var line = answers.readLine(); !"".equals(line); line = answers.readLine()) {
      if (line == null) {
        throw new IOException("Hearsay has stopped answering.");
      }
      var fields = line.split("\t", 7);
      var box = Arrays.stream(fields, 1, 5).mapToInt(Integer::parseInt).toArray();
      var bounds = new Rectangle(box[0], box[1], box[2], box[3]);
      controls.put(fields[0], new Control(bounds, Boolean.parseBoolean(fields[5]), fields[6]));
    }
    return controls;
  }

  private static void screenshot(Robot robot, String name) throws IOException {
    robot.delay(SCREEN_LAG_MILLIS);
    var screen = new Rectangle(Toolkit.getDefaultToolkit().getScreenSize());
    ImageIO.write(robot.createScreenCapture(screen), "png", OUT.resolve(name + ".png").toFile());
  }

  private static Process startBuild(int port) throws IOException {
    var agent = OUT.resolve("probe.jar");
    var manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Probe.class.getName());
    var file = Probe.class.getName() + ".class";
    try (var jar = new JarOutputStream(Files.newOutputStream(agent), manifest);
        var code = Probe.class.getClassLoader().getResourceAsStream(file)) {
      jar.putNextEntry(new JarEntry(file));
      code.transferTo(jar);
    }

    var build =
        System.getProperty("os.name").startsWith("Windows")
            ? new ProcessBuilder("cmd", "/c", ".\\mvnw", "javafx:run")
            : new ProcessBuilder("./mvnw", "javafx:run");
    var option = "-javaagent:" + agent + "=" + port;
    build.environment().merge("JAVA_TOOL_OPTIONS", option, (old, added) -> old + " " + added);
    return build.redirectErrorStream(true).redirectOutput(LOG.toFile()).start();
  }

  private static Socket awaitProbe(ServerSocket server, Process build) throws IOException {
    var deadline = Instant.now().plus(BUILD_LIMIT);
    server.setSoTimeout(POLL_MILLIS);
    while (true) {
      try {
        return server.accept();
      } catch (SocketTimeoutException e) {
        if (!build.isAlive() || Instant.now().isAfter(deadline)) {
          throw new IOException("The first command opened no window.");
        }
      }
    }
  }

  /// Runs inside Hearsay, and answers each line with a list of the visible controls that have an
  /// ID. The main window is listed too, and counts as disabled while no window has the keyboard. It
  /// calls JavaFX by reflection, because the JDK that compiles this file has none.
  public static final class Probe {
    private static Object main;
    private static int fullScreenChanges;

    public static void premain(String port) {
      // Maven and the compiler load the agent too.
      if ("hearsay".equals(System.getProperty("jdk.module.main"))) {
        var thread = new Thread(() -> serve(Integer.parseInt(port)));
        thread.setDaemon(true);
        thread.start();
      }
    }

    private static void serve(int port) {
      try {
        while (Thread.getAllStackTraces().keySet().stream()
            .noneMatch(thread -> thread.getName().equals("JavaFX Application Thread"))) {
          Thread.sleep(POLL_MILLIS);
        }
        var runLater =
            Class.forName("javafx.application.Platform").getMethod("runLater", Runnable.class);
        try (var demo = new Socket("127.0.0.1", port)) {
          var questions = new BufferedReader(new InputStreamReader(demo.getInputStream(), UTF_8));
          while (questions.readLine() != null) {
            var answer = new FutureTask<>(Probe::describeWindows);
            runLater.invoke(null, answer);
            demo.getOutputStream().write((answer.get() + "\n").getBytes(UTF_8));
          }
        }
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    private static String describeWindows() throws ReflectiveOperationException {
      var lines = new StringBuilder();
      boolean hasKeyboard = false;
      for (var window : (List<?>) call(null, "stage.Window", "getWindows")) {
        if (main == null && type("stage.Stage").isInstance(window)) {
          adopt(window);
        }
        hasKeyboard |= (Boolean) call(window, "stage.Window", "isFocused");
        describe(root(window), lines);
      }
      if (main != null) {
        var state = (Boolean) call(main, "stage.Stage", "isFullScreen") ? "full screen" : "framed";
        lines.append(
            line(WINDOW, root(main), !hasKeyboard, state + ", changes: " + fullScreenChanges));
      }
      return lines.toString();
    }

    private static void adopt(Object window) throws ReflectiveOperationException {
      main = window;
      // A window that a background job opens may start behind others.
      var onTop = type("stage.Stage").getMethod("setAlwaysOnTop", boolean.class);
      onTop.invoke(window, true);
      onTop.invoke(window, false);

      // The window could leave full screen and return to it between two questions.
      Runnable count = () -> fullScreenChanges++;
      type("beans.Observable")
          .getMethod("subscribe", Runnable.class)
          .invoke(call(window, "stage.Stage", "fullScreenProperty"), count);
    }

    private static Object root(Object window) throws ReflectiveOperationException {
      return call(call(window, "stage.Window", "getScene"), "scene.Scene", "getRoot");
    }

    private static String line(String id, Object node, boolean isDisabled, String text)
        throws ReflectiveOperationException {
      var bounds =
          type("scene.Node")
              .getMethod("localToScreen", type("geometry.Bounds"))
              .invoke(node, call(node, "scene.Node", "getLayoutBounds"));
      var line = new StringBuilder(id);
      for (var getter : List.of("getMinX", "getMinY", "getWidth", "getHeight")) {
        var value = bounds == null ? 0 : (Double) call(bounds, "geometry.Bounds", getter);
        line.append('\t').append(Math.round(value));
      }
      return line + "\t" + isDisabled + "\t" + text.replaceAll("\\s", " ") + "\n";
    }

    private static void describe(Object node, StringBuilder lines)
        throws ReflectiveOperationException {
      if (!(Boolean) call(node, "scene.Node", "isVisible")) {
        return;
      }
      if (call(node, "scene.Node", "getId") instanceof String id) {
        lines.append(line(id, node, (Boolean) call(node, "scene.Node", "isDisabled"), text(node)));
      }
      if (type("scene.Parent").isInstance(node)) {
        for (var child : (List<?>) call(node, "scene.Parent", "getChildrenUnmodifiable")) {
          describe(child, lines);
        }
      }
    }

    private static String text(Object node) throws ReflectiveOperationException {
      if (type("scene.control.Labeled").isInstance(node)) {
        return String.valueOf(call(node, "scene.control.Labeled", "getText"));
      }
      if (type("scene.Group").isInstance(node)) {
        var words = new StringBuilder();
        for (var child : (List<?>) call(node, "scene.Parent", "getChildrenUnmodifiable")) {
          if (type("scene.text.Text").isInstance(child)) {
            words.append(call(child, "scene.text.Text", "getText"));
          }
        }
        return words.toString();
      }
      var attribute = type("scene.AccessibleAttribute");
      return String.valueOf(
          type("scene.Node")
              .getMethod("queryAccessibleAttribute", attribute, Object[].class)
              .invoke(node, attribute.getField("HELP").get(null), new Object[0]));
    }

    private static Object call(Object target, String type, String getter)
        throws ReflectiveOperationException {
      return type(type).getMethod(getter).invoke(target);
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
      return Class.forName("javafx." + name);
    }
  }
}
