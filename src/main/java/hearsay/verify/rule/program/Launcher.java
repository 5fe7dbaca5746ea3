package hearsay.verify.rule.program;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.project.Project;
import hearsay.verify.rule.project.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The start of a rule's process, up to the point at which it expects the protocol's first request.
final class Launcher {
  /// Begins the line with which a runner announces its interpreter.
  private static final String READY = "hearsay-ready ";

  private static final int MAX_LINES_BEFORE_READY = 1_000;
  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  /// A process and, unless it is the user's command, its language and version.
  record Started(ChildProcess child, @Nullable String interpreter) {}

  private Launcher() {}

  static Started start(RuleSource source, Duration callLimit) throws InterruptedException {
    var command = source.command();
    if (command != null) {
      return new Started(startCommand(command, source), null);
    }
    var file = Objects.requireNonNull(source.file());
    var text = read(file, source.name());
    var sources = new Sources(source.realNames());
    var project = Project.of(sources.scan(file, text), sources);
    requireUnambiguous(project, source.name());
    var settings = Requests.settings(project, text, callLimit);
    if (RuleSource.isJava(file)) {
      return JavaLauncher.start(settings, source.name());
    }
    var started = PythonLauncher.start(source.python());
    started.child().send(settings);
    return started;
  }

  private static void requireUnambiguous(Project project, String name) {
    var first = project.ambiguous().entrySet().stream().findFirst();
    if (first.isPresent()) {
      var folder = Objects.requireNonNull(project.rule().path().getParent());
      var files =
          first.get().getValue().stream()
              .map(it -> it.shownFrom(folder))
              .map(Printable::shortened)
              .collect(Collectors.joining(", "));
      var detail = Detail.of("rule.helper.ambiguous", first.get().getKey(), files);
      throw new Faults(name).of(Kind.MISSING, detail);
    }
  }

  /// Waits until a runner announces itself, and closes the process if it does not. A wrapper or an
  /// installer may print other lines first.
  static Optional<Started> awaitRunner(ChildProcess child) throws InterruptedException {
    Started started = null;
    try {
      for (int i = 0; started == null && i < MAX_LINES_BEFORE_READY; i++) {
        if (!(child.next(START_LIMIT) instanceof ChildProcess.Line(var text))) {
          break;
        }
        if (text.startsWith(READY)) {
          started = new Started(child, text.substring(READY.length()));
        }
      }
      return Optional.ofNullable(started);
    } finally {
      if (started == null) {
        child.close();
      }
    }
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
      return new ChildProcess(
          new ProcessBuilder(words.stream().map(CommandWords::escaped).toList()));
    } catch (IOException _) {
      var program = Printable.shortened(words.getFirst());
      throw new RuleFault(Kind.UNREADABLE, Detail.of("rule.command.start", program), 0);
    }
  }

  private static String read(Path file, String name) {
    try {
      return Sources.code(file, RuleSource.isJava(file));
    } catch (IOException e) {
      var detail = Detail.of("rule.unreadable", name, AtomicFile.reason(e));
      throw new RuleFault(Kind.UNREADABLE, detail, 0);
    }
  }
}
