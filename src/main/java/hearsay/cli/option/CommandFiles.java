package hearsay.cli.option;

import hearsay.base.file.SameFile;
import hearsay.base.file.TextFile;
import hearsay.cli.support.MarksWriter;
import hearsay.cli.support.Usage;
import hearsay.verify.rule.program.RuleInputs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/// The files that a command reads and writes, which are compared before it starts. No output may be
/// an input or another output. Every method ignores null, the value of an option that was not
/// given.
public final class CommandFiles {
  private static final int MAX_ARGUMENT_BYTES = 1 << 20;

  /// An `@file` in an argument file, with or without quotation marks.
  private static final Pattern NESTED = Pattern.compile("(?<=([\"']))@.+?(?=\\1)|@\\S+");

  /// A command that may replace a file, or a mixin of such a command.
  public interface User {
    void declare(CommandFiles files);
  }

  /// @param extension the usual extension of the content, or null if the name is not checked here
  /// @param isEarlierReport whether the file holds what an earlier run of the command wrote
  private record Output(Path file, @Nullable String extension, boolean isEarlierReport) {}

  private final Set<Path> inputs = new HashSet<>();
  private final List<Path> folders = new ArrayList<>();
  private final List<Path> rules = new ArrayList<>();
  private final List<Output> outputs = new ArrayList<>();

  private CommandFiles() {}

  /// Throws a usage error if the command would destroy one of its files, or misname an output.
  public static void check(ParseResult parsed) {
    var spec = parsed.asCommandLineList().getLast().getCommandSpec();
    var files = new CommandFiles();
    files.collect(spec);
    if (!files.outputs.isEmpty()) {
      parsed.originalArgs().forEach(files::readsArguments);
      files.compare(spec);
    }
  }

  private void collect(CommandSpec part) {
    if (part.userObject() instanceof User user) {
      user.declare(this);
    }
    for (var mixin : part.mixins().values()) {
      collect(mixin);
    }
  }

  /// Returns the path that an argument names, or null if it cannot be one.
  public static @Nullable Path path(@Nullable String word) {
    try {
      return word == null || word.isEmpty() ? null : new PathConverter().convert(word);
    } catch (TypeConversionException _) {
      return null; // the command reports this if it needs a path
    }
  }

  public void reads(@Nullable Path file) {
    if (file != null) {
      inputs.add(file);
    }
  }

  /// Declares a file, or a folder with everything in it.
  public void readsAll(@Nullable Path root) {
    reads(root);
    if (root != null && Files.isDirectory(root)) {
      folders.add(root);
    }
  }

  /// Declares a file and, if it is a rule's source, the files that it uses.
  public void runs(@Nullable Path file) {
    reads(file);
    if (file != null) {
      rules.add(file);
    }
  }

  /// Declares an output whose content usually has this extension, such as `.csv`.
  public void writes(@Nullable Path file, String extension) {
    if (file != null) {
      outputs.add(new Output(file, extension, false));
    }
  }

  /// Declares a table of marks, which may replace an earlier one inside an input folder.
  public void writesMarks(@Nullable Path file, List<String> columns) {
    if (file != null) {
      // MarksWriter has its own message for a wrong extension.
      var extension = String.valueOf(file.getFileName()).contains(".") ? null : ".csv";
      outputs.add(new Output(file, extension, MarksWriter.isTable(file, columns)));
    }
  }

  /// Declares a folder in which the command may replace each file whose name matches `regex`.
  public void writesInto(@Nullable Path folder, String regex) {
    if (folder != null) {
      var own = folder.toFile().listFiles((_, name) -> name.matches(regex));
      Stream.concat(Stream.of(folder), Stream.ofNullable(own).flatMap(Stream::of).map(File::toPath))
          .forEach(file -> outputs.add(new Output(file, null, false)));
    }
  }

  /// Picocli does not tell which argument files it has expanded.
  private void readsArguments(String word) {
    var file = word.startsWith("@") ? path(word.substring(1)) : null;
    if (file != null && Files.isRegularFile(file) && inputs.add(file)) {
      try {
        NESTED
            .matcher(TextFile.read(file, MAX_ARGUMENT_BYTES).text())
            .results()
            .forEach(nested -> readsArguments(nested.group()));
      } catch (IOException _) {
        // What is not text names no further files.
      }
    }
  }

  private void compare(CommandSpec spec) {
    for (int i = 0; i < outputs.size(); i++) {
      var output = outputs.get(i);
      var input = inputReplacedBy(output);
      if (input.isPresent()) {
        throw Usage.error(spec, "out.input", output.file(), input.get());
      }
      var extension = output.extension();
      if (extension != null) {
        for (var earlier : outputs.subList(0, i)) {
          if (SameFile.test(earlier.file(), output.file())) {
            throw Usage.error(spec, "out.twice", earlier.file(), output.file());
          }
        }
        OutputExtension.check(spec, output.file(), extension);
      }
    }
  }

  private Optional<Path> inputReplacedBy(Output output) {
    var file = output.file();
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    var found =
        Stream.concat(
            rules.stream().flatMap(RuleInputs::usedBy),
            folders.stream().flatMap(folder -> SameFile.find(file, folder).stream()));
    return Stream.concat(inputs.stream(), output.isEarlierReport() ? Stream.empty() : found)
        .filter(input -> SameFile.test(input, file))
        .findFirst();
  }
}
