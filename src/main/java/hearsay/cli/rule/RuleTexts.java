package hearsay.cli.rule;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Printable;
import hearsay.base.text.ShellWord;
import hearsay.base.text.Texts;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The messages of the `rule` commands, and the command lines that they suggest.
final class RuleTexts {
  private RuleTexts() {}

  static String get(String key, Object... arguments) {
    return Texts.of(RuleTexts.class).get(key, arguments);
  }

  static ParameterException usage(CommandSpec spec, String key, Object... arguments) {
    return new ParameterException(
        spec.commandLine(), CommandTexts.withAsciiQuotes(get(key, arguments)));
  }

  static void warn(CommandSpec spec, String message) {
    spec.commandLine().getErr().println(spec.qualifiedName() + ": " + Printable.line(message));
  }

  /// Returns a path in a form that is not mistaken for an option, a rule or the home folder.
  static String argument(Path file) {
    var text = file.toString();
    boolean isAmbiguous = text.matches("(?s)[-@~].*") || Rule.parse(text).isPresent();
    return isAmbiguous ? Path.of(".").resolve(file).toString() : text;
  }

  /// Returns arguments that can be pasted into this system's shell.
  static String quoted(List<String> words) {
    boolean isWindows = OperatingSystem.WINDOWS.isCurrent();
    return words.stream()
        .map(word -> ShellWord.quoted(word, isWindows))
        .collect(Collectors.joining(" "));
  }
}
