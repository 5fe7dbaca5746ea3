package hearsay.cli.rule;

import hearsay.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/// The rule files in a folder and its subfolders, in the order of their names.
final class RuleFolder {
  static final int MAX_ENTRIES = 20_000;

  /// Folders that Python and macOS make by themselves.
  private static final Set<String> GENERATED = Set.of("__pycache__", "__MACOSX");

  private final Path root;
  private final Predicate<Path> isRule;
  private final List<Path> rules = new ArrayList<>();
  private final List<Path> skipped = new ArrayList<>();
  private int entries;

  private RuleFolder(Path root, Predicate<Path> isRule) {
    this.root = root;
    this.isRule = isRule;
  }

  /// Lists a folder.
  ///
  /// @throws IOException with a message for the user, if it is unreadable, too large or has no rule
  static RuleFolder read(Path root, Predicate<Path> isRule) throws IOException {
    var folder = new RuleFolder(root, isRule);
    List<Path> children;
    try {
      children = children(root);
    } catch (IOException e) {
      throw new IOException(
          RuleTexts.get("table.unreadable", root.toString(), AtomicFile.reason(e)), e);
    }
    folder.addAll(children);
    if (folder.rules.isEmpty()) {
      throw new IOException(RuleTexts.get("table.empty", root.toString()));
    }
    return folder;
  }

  static boolean isPython(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".py");
  }

  List<Path> rules() {
    return List.copyOf(rules);
  }

  /// Returns what may be a student's work but is not checked, such as an archive.
  List<Path> skipped() {
    return List.copyOf(skipped);
  }

  private void addAll(List<Path> paths) throws IOException {
    for (var path : paths) {
      if (++entries > MAX_ENTRIES) {
        throw new IOException(RuleTexts.get("table.large", root.toString(), MAX_ENTRIES));
      }
      var name = String.valueOf(path.getFileName());
      if (name.startsWith(".") || GENERATED.contains(name)) {
        continue;
      }
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        addAll(searchable(path));
      } else if (Files.isRegularFile(path) && isRule.test(path)) {
        rules.add(path);
      } else {
        skipped.add(path);
      }
    }
  }

  /// A virtual environment is left out, because it holds thousands of other people's programs.
  private List<Path> searchable(Path folder) {
    if (Files.exists(folder.resolve("pyvenv.cfg"))) {
      skipped.add(folder);
      return List.of();
    }
    try {
      return children(folder);
    } catch (IOException _) {
      skipped.add(folder);
      return List.of();
    }
  }

  private static List<Path> children(Path folder) throws IOException {
    try (var children = Files.list(folder)) {
      return children.limit(MAX_ENTRIES + 1).sorted(Comparator.comparing(Path::toString)).toList();
    }
  }
}
