package hearsay.ui.model.settings;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.ObservableSet;
import org.jspecify.annotations.Nullable;

/// The recent files, the hints followed and the course panel's tab, which are saved between
/// launches. Application thread only.
public final class UserActivity {
  static final int MAX_RECENT_FILES = 8;

  private final ObservableList<Path> recentFiles = FXCollections.observableArrayList();
  private final ObservableSet<String> followedHints =
      FXCollections.observableSet(new TreeSet<String>());
  private final StringProperty courseTab;

  private @Nullable Path directory;

  public UserActivity(LabSettings.Activity saved) {
    saved.recentFiles().reversed().stream()
        .flatMap(UserActivity::parse)
        .forEach(this::addRecentFile);
    followedHints.addAll(saved.followedHints());
    courseTab = new SimpleStringProperty(saved.courseTab());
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

  /// Where file dialogs start: beside the file that was last opened or chosen.
  public Optional<Path> directory() {
    return Optional.ofNullable(directory);
  }

  public void useDirectoryOf(Path file) {
    directory = file.toAbsolutePath().normalize().getParent();
  }

  /// Moves a file to the front of the list, and drops the oldest file if the list is full.
  public void addRecentFile(Path file) {
    useDirectoryOf(file);
    var all = Stream.concat(Stream.of(file.toAbsolutePath().normalize()), recentFiles.stream());
    recentFiles.setAll(all.distinct().limit(MAX_RECENT_FILES).toList());
  }

  /// The modifiable set of the IDs of the hints for new users that have ended.
  public ObservableSet<String> followedHints() {
    return followedHints;
  }

  /// The name of the course panel's tab; empty if none was chosen.
  public StringProperty courseTabProperty() {
    return courseTab;
  }

  public Stream<Observable> savedProperties() {
    return Stream.of(recentFiles, followedHints, courseTab);
  }

  public LabSettings.Activity toSettings() {
    return new LabSettings.Activity(
        recentFiles.stream().map(Path::toString).toList(),
        followedHints.stream().toList(),
        courseTab.get());
  }
}
