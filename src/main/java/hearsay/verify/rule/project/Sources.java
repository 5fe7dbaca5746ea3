package hearsay.verify.rule.project;

import hearsay.base.file.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// The folders and source files on disk, each of which is read at most once. Not thread-safe.
public final class Sources {
  public static final int MAX_FILE_BYTES = 1 << 20;
  private static final int MAX_FOLDER_ENTRIES = 20_000;

  // A line up to its comment, if no string and no invalid bytes come before it.
  private static final Pattern JAVA_COMMENT = Pattern.compile("[^\"'\\x{fffd}]*/[/*]|\\h*\\*");
  private static final Pattern PYTHON_COMMENT = Pattern.compile("[^\"'\\x{fffd}]*#");

  /// A file or folder, under the name that it was handed in with.
  record Entry(Path path, FileName name) {}

  private final Map<Path, String> names = new HashMap<>();
  private final Map<Path, List<Path>> children = new HashMap<>();
  private final Map<Path, List<Entry>> entries = new HashMap<>();
  private final Map<Path, Optional<SourceFile>> files = new HashMap<>();

  /// Creates an empty cache.
  ///
  /// @param names the real names of the files that were unpacked under other names
  public Sources(Map<Path, String> names) {
    names.forEach((path, name) -> this.names.put(canonical(path), name));
  }

  /// Reads code that is to be run. Only its comments may have invalid bytes.
  public static String code(Path file, boolean isJava) throws IOException {
    return TextFile.read(file, MAX_FILE_BYTES).validText(isJava ? JAVA_COMMENT : PYTHON_COMMENT);
  }

  /// Returns a file, or nothing if it cannot be read as text.
  public Optional<SourceFile> read(Path file) {
    return read(entry(canonical(file)));
  }

  /// Returns a file whose text the caller has read.
  public SourceFile scan(Path file, String text) {
    var source = scan(entry(canonical(file)), text);
    files.put(source.path(), Optional.of(source));
    return source;
  }

  Optional<SourceFile> read(Entry entry) {
    return files.computeIfAbsent(
        entry.path(),
        path -> {
          try {
            return Files.isRegularFile(path)
                ? Optional.of(scan(entry, TextFile.read(path, MAX_FILE_BYTES).text()))
                : Optional.empty();
          } catch (IOException _) {
            return Optional.empty();
          }
        });
  }

  private static SourceFile scan(Entry entry, String text) {
    return entry.name().hasExtension(".java")
        ? JavaScanner.scan(entry.path(), entry.name(), text)
        : PythonFile.scan(entry.path(), entry.name(), text);
  }

  /// Returns the visible files of a folder that have an extension, such as `.py`.
  List<Entry> files(Path folder, String extension) {
    return entries.computeIfAbsent(
        folder.resolve(extension),
        _ ->
            children(folder).stream()
                .filter(path -> hasExtension(path, extension))
                .map(this::entry)
                .toList());
  }

  /// Returns the visible files and folders in a folder, or none if it cannot be listed.
  List<Path> children(Path folder) {
    return children.computeIfAbsent(
        folder,
        _ -> {
          if (!Files.isDirectory(folder)) {
            return List.of();
          }
          try (var paths = Files.list(folder)) {
            return paths
                .limit(MAX_FOLDER_ENTRIES)
                .filter(path -> !nameOf(path).startsWith("."))
                .sorted(Comparator.naturalOrder())
                .toList();
          } catch (IOException | UncheckedIOException _) {
            return List.of();
          }
        });
  }

  /// Returns the folder that a path of package names leads to, if there is one.
  Optional<Path> subfolder(Path folder, List<String> steps) {
    var found = Optional.of(folder);
    for (var step : steps) {
      found =
          found.flatMap(
              it -> children(it).stream().filter(path -> nameOf(path).equals(step)).findFirst());
    }
    return found;
  }

  String nameOf(Path path) {
    var name = names.get(path);
    return name != null ? name : Objects.toString(path.getFileName(), "");
  }

  private boolean hasExtension(Path path, String extension) {
    var name = nameOf(path);
    return name.regionMatches(
        true, name.length() - extension.length(), extension, 0, extension.length());
  }

  private Entry entry(Path path) {
    return new Entry(path, FileName.of(nameOf(path)));
  }

  static Path parent(Path path) {
    return Objects.requireNonNullElse(path.getParent(), path);
  }

  /// A link to a file counts as a file of the link's folder.
  private static Path canonical(Path file) {
    var absolute = file.toAbsolutePath();
    try {
      return parent(absolute).toRealPath().resolve(parent(absolute).relativize(absolute));
    } catch (IOException _) {
      return absolute;
    }
  }
}
