package hearsay.verify.rule.program;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.RuleFault.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The start of a rule's process, up to the point at which it expects the protocol's first request.
final class Launcher {
  static final int MAX_FILE_BYTES = 1 << 20;

  private static final List<String> PYTHONS = List.of("python3", "python", "py");
  private static final String MIN_PYTHON = "3.8";
  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  private Launcher() {}

  /// Returns code that reads the runner from standard input, so that no file is written. It first
  /// takes the working folder off the module path, where a student's `json.py` would hide the
  /// standard module.
  private static String bootstrap(int runnerBytes) {
    return "import sys;sys.version_info<(3,8) and sys.exit(1);sys.path[0] or sys.path.pop(0);"
        + ("exec(sys.stdin.buffer.read(" + runnerBytes + "))");
  }

  static ChildProcess start(RuleSource source, Duration callLimit) throws InterruptedException {
    var command = source.command();
    if (command != null) {
      return startCommand(command, source);
    }
    var file = Objects.requireNonNull(source.file());
    if (file.toString().endsWith(".java")) {
      throw new RuleFault(Kind.UNREADABLE, Detail.of("rule.java", source.name()), 0, true);
    }
    var settings = Requests.settings(file.toAbsolutePath(), read(file, source.name()), callLimit);
    var python = source.python();
    var child =
        python == null
            ? findPython(PYTHONS).orElseThrow(Launcher::noPython)
            : findPython(List.of(python)).orElseThrow(() -> wrongPython(python));
    child.send(settings);
    return child;
  }

  static byte[] resource(String name) {
    try (var in = Objects.requireNonNull(Launcher.class.getResourceAsStream(name))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Starts the runner on the first candidate that can run it. That rules out old versions, and the
  /// placeholder that Windows has instead of Python.
  static Optional<ChildProcess> findPython(List<String> candidates) throws InterruptedException {
    var runner = resource("runner.py");
    for (var python : candidates) {
      var builder = new ProcessBuilder(python, "-B", "-c", bootstrap(runner.length));
      builder.environment().put("PYTHONHASHSEED", "0");
      builder.environment().keySet().removeAll(List.of("PYTHONINSPECT", "PYTHONWARNINGS"));
      ChildProcess child;
      try {
        child = new ChildProcess(builder);
      } catch (IOException _) {
        continue;
      }
      boolean isReady = false;
      try {
        child.send(runner);
        isReady = child.next(START_LIMIT).equals(new ChildProcess.Line("ready"));
      } finally {
        if (!isReady) {
          child.close();
        }
      }
      if (isReady) {
        return Optional.of(child);
      }
    }
    return Optional.empty();
  }

  private static ChildProcess startCommand(String command, RuleSource source) {
    var words = new ArrayList<>(CommandWords.split(command));
    var file = source.file();
    if (file != null) {
      if (!Files.exists(file)) {
        read(file, source.name()); // fails with the usual reason
      }
      // A file's name must not pass for an option.
      words.add((file.toString().startsWith("-") ? Path.of(".").resolve(file) : file).toString());
    }
    try {
      return new ChildProcess(new ProcessBuilder(words));
    } catch (IOException _) {
      var program = Printable.shortened(words.getFirst());
      throw new RuleFault(Kind.UNREADABLE, Detail.of("rule.command.start", program), 0, true);
    }
  }

  private static String read(Path file, String name) {
    try {
      return TextFile.read(file, MAX_FILE_BYTES).text();
    } catch (IOException e) {
      var detail = Detail.of("rule.unreadable", name, AtomicFile.reason(e));
      throw new RuleFault(Kind.UNREADABLE, detail, 0, true);
    }
  }

  private static RuleFault noPython() {
    var advice =
        switch (OperatingSystem.current()) {
          case LINUX -> Detail.of("rule.python.linux");
          case MAC -> Detail.of("rule.python.mac");
          case WINDOWS -> Detail.of("rule.python.windows");
        };
    return new RuleFault(
        Kind.NO_PYTHON, Detail.of("rule.python.none", MIN_PYTHON, advice), 0, true);
  }

  private static RuleFault wrongPython(String python) {
    var detail = Detail.of("rule.python.wrong", Printable.shortened(python), MIN_PYTHON);
    return new RuleFault(Kind.NO_PYTHON, detail, 0, true);
  }
}
