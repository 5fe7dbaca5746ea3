package hearsay.cli.window;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.text.Printable;
import hearsay.cli.support.CommandTexts;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/// Speaks text through an external command, because JavaFX does not support screen readers on
/// Linux. If several lines arrive while one is being spoken, all but the newest are discarded.
final class SpeechOutput implements Consumer<String> {
  private static final long TIMEOUT_SECONDS = 60;

  private final List<String> command;
  private final PrintWriter err;
  private final SerialExecutor speaker = new SerialExecutor("hearsay-voice");

  private final AtomicReference<String> next = new AtomicReference<>("");

  private final AtomicBoolean hasFailed = new AtomicBoolean();

  private SpeechOutput(List<String> command, PrintWriter err) {
    this.command = command;
    this.err = err;
  }

  /// Returns a thread-safe consumer that speaks each line.
  ///
  /// @param command the speech command, which receives each line as its last argument. If it is
  ///   `-`, the lines are printed instead, for a terminal screen reader or braille display
  /// @throws ParameterException if the command is not installed
  static Consumer<String> of(CommandLine line, String command) {
    if (command.equals("-")) {
      return text ->
          Stream.of(text)
              .filter(each -> !each.isEmpty())
              .map(Printable::line)
              .forEach(line.getOut()::println);
    }
    var words = List.of(command.strip().split("\\s+"));
    if (!isInstalled(words.getFirst(), System.getenv().getOrDefault("PATH", ""))) {
      throw new ParameterException(line, CommandTexts.get("speak.none", words.getFirst()));
    }
    return new SpeechOutput(words, line.getErr());
  }

  /// Searches the working directory and `path`, whose entries may be quoted on Windows. [File] is
  /// used because it does not throw on an entry that is not a valid path.
  static boolean isInstalled(String program, String path) {
    var onPath =
        Stream.of(path.split(File.pathSeparator))
            .map(entry -> entry.replace("\"", "") + File.separator + program);
    return Stream.concat(Stream.of(program), onPath)
        .flatMap(name -> Stream.of(new File(name), new File(name + ".exe")))
        .anyMatch(file -> file.isFile() && file.canExecute());
  }

  @Override
  public void accept(String text) {
    if (next.getAndSet(text).isEmpty()) {
      var _ = speaker.submit(this::speakNext);
    }
  }

  private String speakNext() throws InterruptedException {
    var text = next.getAndSet("");
    // Node names are untrusted, and a leading dash would be parsed as an option.
    var words = (text.startsWith("-") ? " " : "") + Printable.line(text);
    var spoken = Stream.concat(command.stream(), Stream.of(words)).toList();
    try {
      var voice =
          new ProcessBuilder(spoken)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      voice.getOutputStream().close(); // a command that reads its input would hang
      if (!voice.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        voice.destroy();
        warnOnce("> " + TIMEOUT_SECONDS + " s");
      } else if (voice.exitValue() != 0) {
        warnOnce(Integer.toString(voice.exitValue()));
      }
    } catch (IOException e) {
      warnOnce(String.valueOf(e.getMessage()));
    }
    return text;
  }

  private void warnOnce(String reason) {
    if (!hasFailed.getAndSet(true)) {
      err.println("hearsay: " + CommandTexts.get("speak.failed", command.getFirst(), reason));
    }
  }
}
