package hearsay.cli;

import hearsay.base.file.TemporaryFolders;
import hearsay.cli.support.Display;
import hearsay.engine.server.StandaloneNode;
import hearsay.engine.server.StandaloneSettings;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.tour.TrainingRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/// `hearsay train`: exercises the program at build time to fill the JVM's class cache. Caching the
/// UI classes is optional, because it increases the start-up time and memory use of servers.
@Command(name = "train", hidden = true)
final class TrainCommand implements Callable<Integer> {
  private static final String HOST = "127.0.0.1";

  /// JavaFX's Linux display classes, which a headless run would not load.
  private static final Pattern DISPLAY =
      Pattern.compile("(com/sun/(glass/ui/gtk|prism/es2)/[^/]+)\\.class");

  /// Arguments that exercise the parser but fail validation, so that no node starts.
  private static final String[] INVALID_ARGS = {
    "node", "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--fanout", "0"
  };

  @Option(names = "--window")
  private boolean isWithWindow;

  @Override
  public Integer call() throws IOException {
    var nowhere = new PrintWriter(Writer.nullWriter());
    RootCommand.execute(nowhere, nowhere, INVALID_ARGS);
    var log = TemporaryFolders.create("train");
    runNode(log);
    runNode(log); // the second run exercises recovery
    if (isWithWindow) {
      RootCommand.execute(nowhere, nowhere, "lab", "--help");
      var settings = new SettingsFile(log.resolve("settings.json"));
      settings.save(LabSettings.DEFAULT);
      settings.load();
    }
    TemporaryFolders.delete(log);
    if (isWithWindow) {
      Display.useHeadless();
      loadDisplay();
      TrainingRun.play();
    }
    return ExitCode.OK;
  }

  private static void loadDisplay() throws IOException {
    var name = "javafx.graphics";
    var toolkit = ModuleLayer.boot().findModule(name).orElseThrow();
    var content = ModuleLayer.boot().configuration().findModule(name).orElseThrow().reference();
    try (var reader = content.open();
        var files = reader.list()) {
      files
          .map(DISPLAY::matcher)
          .filter(Matcher::matches)
          .forEach(file -> Class.forName(toolkit, file.group(1).replace('/', '.')));
    }
  }

  private static void runNode(Path log) throws IOException {
    var http = new InetSocketAddress(InetAddress.ofLiteral(HOST), 0);
    var settings = StandaloneSettings.of("n1", HOST, null, null, http, log);
    try (var node = StandaloneNode.start(settings, line -> {})) {
      increment(node.url().orElseThrow());
    }
  }

  private static void increment(URI api) throws IOException {
    var call = (HttpURLConnection) api.resolve("/increment").toURL().openConnection();
    call.setRequestMethod("POST");
    var status = call.getResponseCode();
    call.disconnect();
    if (status != HttpURLConnection.HTTP_OK) {
      throw new IOException("the node returned HTTP status " + status);
    }
  }
}
