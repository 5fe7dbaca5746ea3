package hearsay.cli.support;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Printable;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Error handlers that print one line for each problem to standard error and log the stack trace at
/// DEBUG level.
public final class Failures {
  private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

  private Failures() {}

  public static int badUsage(ParameterException failure, String[] args) {
    var command = failure.getCommandLine();
    var name = nameOf(command);
    if (failure instanceof Usage.Lines) {
      var lines = String.valueOf(failure.getMessage()).lines().toList();
      for (var line :
          lines.size() == 1 ? List.of(CommandTexts.get("see", lines.getFirst(), name)) : lines) {
        printError(name, line, command.getErr());
      }
      return ExitCode.USAGE;
    }
    var reason = firstLine(failure).replaceFirst("^Error: ", ""); // a prefix that picocli adds
    var message = CommandTexts.translated(reason);
    var hinted =
        reason.contains("'" + LanguageArgument.NAME)
            ? CommandTexts.get("lang.misplaced", message)
            : UsageHints.addTo(message, failure, List.of(args));
    printError(name, CommandTexts.get("see", hinted, name), command.getErr());
    return ExitCode.USAGE;
  }

  public static int failed(Exception failure, CommandLine command, ParseResult parsed) {
    return failed(nameOf(command), failure, command.getErr());
  }

  public static int failed(String name, Throwable failure, PrintWriter err) {
    LOG.debug("{} failed", name, failure);
    printError(name, describe(failure), err);
    return ExitCode.SOFTWARE;
  }

  /// Describes a failure and its cause. The message of a checked exception is written for users and
  /// is complete, whereas an unchecked wrapper often says only what failed.
  private static String describe(Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      // The JVM throws this error for threads too, which a larger heap would not cure.
      return firstLine(failure).contains("thread")
          ? firstLine(failure)
          : CommandTexts.get("memory");
    }
    if (failure instanceof FileSystemException file && file.getReason() == null) {
      return firstLine(file) + ": " + AtomicFile.reason(file); // the message is only a path
    }
    var message = CommandTexts.translated(firstLine(failure));
    var cause = failure.getCause();
    if (cause == null
        || !(failure instanceof IllegalStateException || failure instanceof UncheckedIOException)) {
      return message;
    }
    if (cause.toString().equals(failure.getMessage())) {
      return describe(cause);
    }
    return firstLine(failure).contains(firstLine(cause))
        ? message
        : message + ": " + describe(cause);
  }

  private static void printError(String name, String line, PrintWriter err) {
    err.println(name + ": " + Printable.line(line));
  }

  private static String nameOf(CommandLine command) {
    return command.getCommandSpec().qualifiedName();
  }

  private static String firstLine(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString())
        .lines()
        .findFirst()
        .orElse(failure.toString());
  }
}
