package hearsay.verify.rule.program;

import hearsay.base.file.Resources;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.program.Launcher.Started;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The start of the runner in the resource folder `python`.
final class PythonLauncher {
  private static final String MIN_PYTHON = "3.8";

  /// Each module imports only earlier ones.
  private static final List<String> MODULES =
      List.of("faults", "outline", "states", "chance", "helpers", "rule", "limits", "main");

  private PythonLauncher() {}

  /// Starts the given Python or, if that is null, the first suitable one.
  static Started start(@Nullable String python) throws InterruptedException {
    var places = PythonPlaces.here();
    var complaints = new ArrayList<Detail>();
    var candidates = python == null ? places.candidates() : List.of(places.resolve(python));
    var started = startFirst(candidates, complaints::add);
    if (started.isPresent()) {
      return started.get();
    }
    var detail =
        python == null
            ? Detail.of("rule.python.none", MIN_PYTHON, advice())
            : Detail.of("rule.python.wrong", Printable.shortened(python), MIN_PYTHON);
    if (!complaints.isEmpty()) {
      detail = Detail.of("rule.python.said", detail, complaints.getFirst());
    }
    throw new RuleFault(Kind.NO_PYTHON, detail, 0);
  }

  /// Starts the runner on the first candidate that can run it. That rules out old versions, and the
  /// placeholder that Windows has instead of Python.
  static Optional<Started> startFirst(List<String> candidates, Consumer<Detail> complaints)
      throws InterruptedException {
    for (var python : candidates) {
      var builder = new ProcessBuilder(python, "-B", "-c", bootstrap());
      builder.environment().put("PYTHONHASHSEED", "0");
      builder.environment().keySet().removeAll(List.of("PYTHONINSPECT", "PYTHONWARNINGS"));
      try {
        var child = new ChildProcess(builder);
        child.send(loader());
        child.send(modules());
        var started = Launcher.awaitRunner(child);
        if (started.isPresent()) {
          return started;
        }
        var lines = child.errors().strip().lines().toList();
        if (!lines.isEmpty()) {
          var said = Printable.shortened(lines.getLast());
          complaints.accept(Detail.of("rule.at", Printable.shortened(python), said));
        }
      } catch (IOException _) {
        // Not a program.
      }
    }
    return Optional.empty();
  }

  /// Returns code that reads the loader from standard input. It has no character that a Windows
  /// batch file would interpret.
  static String bootstrap() {
    return "import sys;exec(sys.stdin.buffer.read(" + loader().length + "))";
  }

  static byte[] loader() {
    return resource("loader").getBytes(StandardCharsets.UTF_8);
  }

  static byte[] modules() {
    return Requests.sources(MODULES, PythonLauncher::resource);
  }

  private static String resource(String module) {
    return Resources.text(PythonLauncher.class, "python/" + module + ".py");
  }

  private static Detail advice() {
    return switch (OperatingSystem.current()) {
      case LINUX -> Detail.of("rule.python.linux");
      case MAC -> Detail.of("rule.python.mac");
      case WINDOWS -> Detail.of("rule.python.windows");
    };
  }
}
