package hearsay.base.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Recognises a file under another path. The file system decides, so links of both kinds count, and
/// so does the case of a name where the disk ignores it.
public final class SameFile {
  private SameFile() {}

  /// Whether both paths lead to one file, or will do so once it is written.
  public static boolean test(Path one, Path other) {
    try {
      return (Files.exists(one) || Files.exists(other))
          ? Files.isSameFile(one, other)
          : one.equals(other) || AtomicFile.target(one).equals(AtomicFile.target(other));
    } catch (IOException _) {
      return false; // one of them leads nowhere
    }
  }

  /// Returns a path under which a folder holds the file. Like [SubmissionFolder], it follows links
  /// to folders only at the top, and opens no hidden folder.
  public static Optional<Path> find(Path file, Path folder) {
    var level = children(folder);
    int visited = 0;
    for (int depth = 0; !level.isEmpty(); depth++) {
      var next = new ArrayList<Path>();
      for (var path : level) {
        if (test(path, file)) {
          return Optional.of(path);
        }
        if (++visited <= SubmissionFolder.MAX_FILES && isSearched(path, depth)) {
          next.addAll(children(path));
        }
      }
      level = next;
    }
    return Optional.empty();
  }

  private static boolean isSearched(Path path, int depth) {
    try {
      SubmissionFolder.checkSearchable(path, depth);
      return Files.isDirectory(path)
          && !SubmissionFolder.isHidden(String.valueOf(path.getFileName()));
    } catch (IOException _) {
      return false;
    }
  }

  private static List<Path> children(Path folder) {
    try (var paths = Files.list(folder)) {
      return paths.limit(SubmissionFolder.MAX_FILES).toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of();
    }
  }
}
