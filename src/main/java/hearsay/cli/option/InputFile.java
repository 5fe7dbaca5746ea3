package hearsay.cli.option;

import hearsay.base.text.NearestWord;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Usage;
import hearsay.story.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/// Checks of a file that the command line names as an input.
public final class InputFile {
  private InputFile() {}

  /// Fails as for a file that cannot be read, naming the right command, if it is of another kind.
  public static void require(Path file, FileKind wanted) throws IOException {
    var refusal = wanted.refusal(file);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
  }

  /// Like [#require], but a wrong rule is a usage error.
  public static void requireRule(CommandSpec spec, Path file) {
    refuse(spec, FileKind.RULE.refusal(file));
  }

  /// Returns a message that suggests a similar file if this one is missing. Explorer and the Finder
  /// hide extensions, so they show `talk.story.txt` as `talk.story`.
  public static Optional<String> nearMiss(Path file) {
    var missing = CommandTexts.get("file.missing", file);
    return Files.exists(file)
        ? Optional.empty()
        : similar(file).map(name -> CommandTexts.get("meant", missing, file.resolveSibling(name)));
  }

  /// Throws a usage error for a [#nearMiss].
  public static void refuseNearMiss(CommandSpec spec, Path file) {
    refuse(spec, nearMiss(file));
  }

  private static void refuse(CommandSpec spec, Optional<String> problem) {
    if (problem.isPresent()) {
      throw Usage.lines(spec, List.of(problem.get()));
    }
  }

  private static Optional<String> similar(Path file) {
    var name = String.valueOf(file.getFileName());
    var folder = file.toAbsolutePath().resolveSibling(".").toFile();
    var names = Stream.ofNullable(folder.list()).flatMap(Stream::of).sorted().toList();
    return names.stream()
        .filter(it -> it.startsWith(name + "."))
        .min(Comparator.comparing(it -> FileKind.of(file.resolveSibling(it))))
        .or(() -> name.contains(".") ? NearestWord.of(name, names) : Optional.empty());
  }
}
