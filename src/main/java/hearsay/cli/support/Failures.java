package hearsay.cli.support;

import hearsay.base.text.NearestWord;
import hearsay.base.text.Printable;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Error handlers that print one line to standard error and log the stack trace at DEBUG level.
public final class Failures {
  private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

  private Failures() {}

  public static int badUsage(ParameterException failure, String[] args) {
    var command = failure.getCommandLine();
    var name = nameOf(command);
    var reason = firstLine(failure).replaceFirst("^Error: ", ""); // a prefix that picocli adds
    var message = CommandTexts.translated(withTypedNames(reason, command, args));
    var hinted =
        reason.contains("'" + LanguageArgument.NAME)
            ? CommandTexts.get("lang.misplaced", message)
            : suggestion(command, args)
                .map(word -> CommandTexts.get("meant", message, word))
                .orElse(message);
    printError(name, CommandTexts.get("see", hinted, name), command.getErr());
    return ExitCode.USAGE;
  }

  /// Replaces option names in an error message with the aliases that the user typed. Picocli itself
  /// always reports the longest alias.
  private static String withTypedNames(String reason, CommandLine command, String[] args) {
    var result = reason;
    for (var arg : args) {
      var typed = arg.split("=", 2)[0];
      var option = command.getCommandSpec().optionsMap().get(typed);
      if (option != null) {
        result = result.replace("'" + option.longestName() + "'", "'" + typed + "'");
      }
    }
    return result;
  }

  private static Optional<String> suggestion(CommandLine command, String[] args) {
    var options = command.getCommandSpec().optionsMap().keySet();
    var commands =
        command.getSubcommands().values().stream()
            .filter(sub -> !sub.getCommandSpec().usageMessage().hidden())
            .map(CommandLine::getCommandName)
            .toList();
    var own = Stream.of(args).skip(nameOf(command).split(" ").length - 1L).toList();
    return Stream.concat(
            own.stream()
                .limit(1)
                .filter(word -> !word.startsWith("-") && !commands.contains(word))
                .map(word -> NearestWord.of(word, commands)),
            own.stream()
                .map(word -> word.split("=", 2)[0])
                .filter(word -> word.matches("--.+") && !options.contains(word))
                .map(word -> NearestWord.of(word, options)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  public static int failed(Exception failure, CommandLine command, ParseResult parsed) {
    return failed(nameOf(command), failure, command.getErr());
  }

  public static int failed(String name, Exception failure, PrintWriter err) {
    LOG.debug("{} failed", name, failure);
    printError(name, CommandTexts.translated(firstLine(failure)), err);
    return ExitCode.SOFTWARE;
  }

  private static void printError(String name, String line, PrintWriter err) {
    err.println(name + ": " + Printable.line(line));
  }

  private static String nameOf(CommandLine command) {
    return command.getCommandSpec().qualifiedName();
  }

  private static String firstLine(Exception failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString())
        .lines()
        .findFirst()
        .orElse(failure.toString());
  }
}
