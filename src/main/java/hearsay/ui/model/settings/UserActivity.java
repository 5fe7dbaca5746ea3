package hearsay.ui.model.settings;

import hearsay.ui.model.settings.LabSettings.LessonScore;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.ObservableMap;
import javafx.collections.ObservableSet;
import org.jspecify.annotations.Nullable;

/// The recent files, the hints followed and the results of lessons and practice, which are saved
/// between launches. Application thread only.
public final class UserActivity {
  static final int MAX_RECENT_FILES = 8;

  private final ObservableList<Path> recentFiles = FXCollections.observableArrayList();
  private final ObservableSet<String> completedLessons =
      FXCollections.observableSet(new TreeSet<String>());
  private final ObservableMap<String, LessonScore> scores =
      FXCollections.observableMap(new TreeMap<>());
  private final ObservableSet<String> solvedProblems =
      FXCollections.observableSet(new TreeSet<String>());

  private final ObservableSet<String> followedHints =
      FXCollections.observableSet(new TreeSet<String>());
  private final ObservableList<SavedProblem> recentProblems = FXCollections.observableArrayList();

  private final ObservableList<SavedAttempt> attempts = FXCollections.observableArrayList();
  private final ObjectProperty<SavedStudy> study;

  private @Nullable Path directory;

  public UserActivity(LabSettings.Activity saved) {
    saved.recentFiles().reversed().stream()
        .flatMap(UserActivity::parse)
        .forEach(this::addRecentFile);
    completedLessons.addAll(saved.completedLessons());
    saved.lessonScores().reversed().forEach(this::addScore);
    solvedProblems.addAll(saved.solvedProblems());
    followedHints.addAll(saved.followedHints());
    recentProblems.addAll(saved.recentProblems());
    attempts.addAll(saved.attempts());
    study = new SimpleObjectProperty<>(saved.study());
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

  /// The modifiable set of the IDs of completed lessons.
  public ObservableSet<String> completedLessons() {
    return completedLessons;
  }

  /// The best score of each lesson that was played to the end, by ID. Use [#addScore] to change it.
  public ObservableMap<String, LessonScore> scores() {
    return scores;
  }

  /// Records that a lesson was played to the end, which completes it. A retake lowers the score
  /// only if the lesson's total has changed.
  public void addScore(LessonScore score) {
    completedLessons.add(score.lesson());
    var best = scores.get(score.lesson());
    if (best == null || best.total() != score.total() || best.points() < score.points()) {
      scores.put(score.lesson(), score);
    }
  }

  /// The modifiable set of the IDs of the practice problems that were solved without help.
  public ObservableSet<String> solvedProblems() {
    return solvedProblems;
  }

  /// The practice problems last worked on, most recent first.
  public Stream<SavedProblem> recentProblems() {
    return recentProblems.stream();
  }

  /// Replaces what is saved of a problem, and drops the oldest problem if the list is full.
  public void addRecentProblem(SavedProblem problem) {
    var others = recentProblems().filter(it -> !it.isSameProblem(problem));
    recentProblems.setAll(
        Stream.concat(Stream.of(problem), others).limit(SavedProblem.MAX_KEPT).toList());
  }

  /// The kept attempts at lessons, most recent first.
  public List<SavedAttempt> attempts() {
    return List.copyOf(attempts);
  }

  /// Runs `changed` after each change of the [#attempts].
  public void onAttemptsChanged(Runnable changed) {
    attempts.subscribe(changed);
  }

  /// Stores the newest attempt, and drops those that it replaces or that no longer have room.
  public void addAttempt(SavedAttempt attempt) {
    attempts.setAll(
        SavedAttempt.kept(Stream.concat(Stream.of(attempt), attempts.stream()).toList()));
  }

  public void removeAttempt(SavedAttempt attempt) {
    attempts.remove(attempt);
  }

  /// The modifiable set of the IDs of the hints for new users that have ended.
  public ObservableSet<String> followedHints() {
    return followedHints;
  }

  public SavedStudy study() {
    return study.get();
  }

  public void changeStudy(UnaryOperator<SavedStudy> change) {
    var next = change.apply(study.get());
    if (!next.equals(study.get())) {
      study.set(next);
    }
  }

  /// Forgets all results and answers. The recent files and the hints stay.
  public void forgetProgress() {
    attempts.clear();
    recentProblems.clear();
    solvedProblems.clear();
    completedLessons.clear();
    scores.clear();
    changeStudy(it -> SavedStudy.NONE.withTab(it.tab()));
  }

  public Stream<Observable> savedProperties() {
    return Stream.of(
        recentFiles,
        completedLessons,
        scores,
        solvedProblems,
        followedHints,
        recentProblems,
        attempts,
        study);
  }

  public LabSettings.Activity toSettings() {
    return new LabSettings.Activity(
        recentFiles.stream().map(Path::toString).toList(),
        completedLessons.stream().toList(),
        List.copyOf(scores.values()),
        solvedProblems.stream().toList(),
        followedHints.stream().toList(),
        List.copyOf(recentProblems),
        attempts(),
        study.get());
  }
}
