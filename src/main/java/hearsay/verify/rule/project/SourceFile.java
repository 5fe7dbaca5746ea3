package hearsay.verify.rule.project;

import java.io.File;
import java.nio.file.Path;
import java.util.Set;

/// What the text of a Python or Java file declares and refers to. The text need not compile.
public sealed interface SourceFile permits JavaFile, PythonFile {
  /// The five names that a rule defines.
  Set<String> PARTS = Set.of("TYPE", "empty", "apply", "merge", "value");

  /// A file with this many parts is an attempt at a rule.
  int ENOUGH_PARTS = 3;

  Path path();

  FileName name();

  /// Returns those of the [#PARTS] that the file itself defines.
  Set<String> parts();

  /// Whether it may import or inherit enough further parts to be an attempt at a rule.
  boolean borrowsParts();

  /// Whether it takes more than a type from a file that it uses.
  boolean runsCodeOf(SourceFile used);

  /// Returns the file's name, after the path that leads to it from a folder.
  default String shownFrom(Path folder) {
    var path = folder.relativize(Sources.parent(path())).toString();
    return path.isEmpty() ? name().text() : path + File.separator + name().text();
  }

  default boolean definesType() {
    return parts().contains("TYPE");
  }
}
