package hearsay.verify.rule.program;

import hearsay.base.file.TextFile;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.project.Project;
import hearsay.verify.rule.project.SourceFile;
import hearsay.verify.rule.project.Sources;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files that a user's rule may read, as far as that can be told without running it.
public final class RuleInputs {
  private static final Pattern QUOTED_FILE =
      Pattern.compile("[\"']([^\"'\\n]{1,255}\\.\\w{1,9})[\"']");

  /// What surrounds a path in `--file=x`, in a class path, or in the argument of `sh -c`.
  private static final Pattern SEPARATOR = Pattern.compile("[\\s=:;,@<\"']+");

  private RuleInputs() {}

  /// Returns the parts of a command that may be paths, or none if the command is malformed.
  public static Stream<String> namedBy(String command) {
    try {
      return CommandWords.split(command).stream()
          .flatMap(word ->
              Stream.concat(
                  Stream.of(word, word.substring(word.indexOf('=') + 1)),
                  SEPARATOR.splitAsStream(word)))
          .distinct();
    } catch (RuleFault _) {
      return Stream.empty();
    }
  }

  /// Returns a source file, its helpers, and the files that they name in quotation marks.
  public static Stream<Path> usedBy(Path file) {
    var sources = new Sources(Map.of());
    return sources.read(file).stream()
        .flatMap(rule -> Stream.concat(Stream.of(rule), Project.of(rule, sources).used()))
        .map(SourceFile::path)
        .flatMap(source -> Stream.concat(Stream.of(source), quotedIn(source)));
  }

  private static Stream<Path> quotedIn(Path source) {
    try {
      return QUOTED_FILE
          .matcher(TextFile.read(source, Sources.MAX_FILE_BYTES).text())
          .results()
          .flatMap(name -> places(name.group(1), source));
    } catch (IOException _) {
      return Stream.empty();
    }
  }

  private static Stream<Path> places(String name, Path source) {
    try {
      return Stream.of(Path.of(name), source.resolveSibling(name));
    } catch (InvalidPathException _) {
      return Stream.empty();
    }
  }
}
