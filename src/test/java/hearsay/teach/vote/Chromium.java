package hearsay.teach.vote;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The Chromium process that all tests in a JVM share, because starting it takes seconds.
final class Chromium {
  private static @Nullable Chromium shared;

  private final Process process;
  private final URI devTools;

  private Chromium(Path program) throws IOException {
    var profile = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "chromium-");
    process =
        new ProcessBuilder(
                program.toString(),
                "--headless=new",
                "--no-sandbox", // which needs another user than root, as builds often are
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-startup-window",
                // Each window would start renderers for its toolbar, and a spare one.
                "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,"
                    + "InitialWebUI,PreloadTopChromeWebUI,SpareRendererForSitePerProcess",
                "--window-size=500,800",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile)
            .redirectErrorStream(true)
            .redirectOutput(profile.resolve("log").toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
    var file = profile.resolve("DevToolsActivePort");
    await().until(() -> Files.exists(file) && Files.readAllLines(file).size() == 2);
    var portAndPath = Files.readAllLines(file);
    devTools = URI.create("ws://127.0.0.1:" + portAndPath.getFirst() + portAndPath.getLast());
  }

  /// Returns the address of the DevTools socket, and starts Chromium unless it is running.
  static synchronized URI devTools(Path program) throws IOException {
    if (shared == null || !shared.process.isAlive()) {
      shared = new Chromium(program);
    }
    return shared.devTools;
  }
}
