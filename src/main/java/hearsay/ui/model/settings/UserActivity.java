package hearsay.ui.model.settings;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.ObservableSet;

/// The recent files and completed lessons, which are saved between launches. Application thread
/// only.
public final class UserActivity {
  static final int MAX_RECENT_FILES = 8;

  private final ObservableList<Path> recentFiles = FXCollections.observableArrayList();
  private final ObservableSet<String> completedLessons =
      FXCollections.observableSet(new TreeSet<String>());

  public UserActivity(LabSettings.Activity saved) {
    saved.recentFiles().reversed().stream()
        .flatMap(UserActivity::parse)
        .forEach(this::addRecentFile);
    completedLessons.addAll(saved.completedLessons());
  }

  /// Skips a path that is invalid here, as in settings copied from another operating system.
  private static Stream<Path> parse(String path) {
    try {
      return path.isBlank() ? Stream.empty() : Stream.of(Path.of(path));
    } catch (InvalidPathException e) {
      return Stream.empty();
    }
  }

  /// The files last opened or saved, most recent first. They may no longer exist.
  public ObservableList<Path> recentFiles() {
    return recentFiles;
  }

  /// Moves a file to the front of the list, and drops the oldest file if the list is full.
  public void addRecentFile(Path file) {
    var all = Stream.concat(Stream.of(file.toAbsolutePath().normalize()), recentFiles.stream());
    recentFiles.setAll(all.distinct().limit(MAX_RECENT_FILES).toList());
  }

  /// The modifiable set of the IDs of completed lessons.
  public ObservableSet<String> completedLessons() {
    return completedLessons;
  }

  public Stream<Observable> savedProperties() {
    return Stream.of(recentFiles, completedLessons);
  }

  public LabSettings.Activity toSettings() {
    return new LabSettings.Activity(
        recentFiles.stream().map(Path::toString).toList(), completedLessons.stream().toList());
  }
}
