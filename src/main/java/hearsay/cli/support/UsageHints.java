package hearsay.cli.support;

import hearsay.base.text.NearestWord;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// The likely cause of a usage error, which picocli's own messages do not name.
///
/// @param words the arguments that follow the command's name
record UsageHints(CommandLine command, List<String> words) {
  static String addTo(String message, ParameterException failure, List<String> args) {
    var command = failure.getCommandLine();
    int depth = command.getCommandSpec().qualifiedName().split(" ", -1).length - 1;
    var hints = new UsageHints(command, args.stream().skip(depth).toList());
    return Optional.of(failure)
        .filter(UnmatchedArgumentException.class::isInstance)
        .flatMap(_ -> hints.splitName().or(hints::dash).or(hints::forgottenExport))
        .map(hint -> message + "; " + hint)
        .or(() -> hints.nearestWord().map(word -> CommandTexts.get("meant", message, word)))
        .or(() -> hints.missing(failure).map(hint -> message + "; " + hint))
        .orElse(message);
  }

  /// Finds a file whose name the shell has split at its spaces.
  private Optional<String> splitName() {
    for (int from = 0; from < words.size(); from++) {
      for (int to = from + 2; to <= words.size(); to++) {
        var name = String.join(" ", words.subList(from, to));
        if (new File(name).exists()) {
          return Optional.of(CommandTexts.get("hint.spaces", name));
        }
      }
    }
    return Optional.empty();
  }

  /// Finds an option whose hyphens a word processor has replaced.
  private Optional<String> dash() {
    return words.stream()
        .filter(word -> word.matches("[–—−].+"))
        .findFirst()
        .map(word -> CommandTexts.get("hint.dash", word));
  }

  private Optional<String> forgottenExport() {
    return command.getParent() == null && options().anyMatch(it -> it.matches("--as|--out"))
        ? Optional.of(CommandTexts.get("hint.export"))
        : Optional.empty();
  }

  private Optional<String> nearestWord() {
    var known = command.getCommandSpec().optionsMap().keySet();
    var commands = commands();
    return Stream.concat(
            words.stream()
                .limit(1)
                .filter(word -> !word.startsWith("-") && !commands.contains(word))
                .map(word -> NearestWord.of(word, commands)),
            options().filter(it -> !known.contains(it)).map(it -> NearestWord.of(it, known)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /// Describes what is missing, or lists the commands if none was named.
  private Optional<String> missing(ParameterException failure) {
    if (failure instanceof MissingParameterException missing) {
      var _ = command.getHelp(); // loads the descriptions
      return missing.getMissing().stream()
          .flatMap(arg -> Stream.of(arg.description()))
          .findFirst()
          .map(text -> text.replaceFirst("\\.$", ""));
    }
    boolean isWindow = command.getParent() == null;
    if (isWindow
        && failure instanceof UnmatchedArgumentException unmatched
        && !unmatched.isUnknownOption()
        && !new File(words.getFirst()).exists()
        && new File(unmatched.getUnmatched().getFirst()).isFile()) {
      return Optional.of(CommandTexts.get("hint.open", unmatched.getUnmatched().getFirst()));
    }
    return isWindow || commands().isEmpty()
        ? Optional.empty()
        : Optional.of(CommandTexts.get("hint.commands", String.join(", ", commands())));
  }

  private Stream<String> options() {
    return words.stream().map(word -> word.split("=", 2)[0]).filter(word -> word.matches("--.+"));
  }

  private List<String> commands() {
    return command.getSubcommands().values().stream()
        .filter(sub -> !sub.getCommandSpec().usageMessage().hidden())
        .map(CommandLine::getCommandName)
        .toList();
  }
}
