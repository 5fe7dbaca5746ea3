package hearsay.ui.model.lesson;

import hearsay.journal.Journal;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.session.Sessions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// View model of *Save my answers*. It keeps the answers of a lesson that has been left until they
/// are saved or discarded. Application thread only.
public final class HandIn {
  /// An attempt that can be continued.
  ///
  /// @param journals the cluster's journal for each completed page
  record Kept(Lesson lesson, long seed, Progress progress, List<Journal> journals) {}

  private final StringProperty student = new SimpleStringProperty("");

  /// At most one attempt for each lesson ID.
  private final Map<String, Kept> kept = new LinkedHashMap<>();

  /// What has been written, without the student's name. The thread that writes adds to it.
  private final Set<SavedAnswers> saved = ConcurrentHashMap.newKeySet();

  private String typedSeed = "";

  /// The seed that selected the variant of the current lesson.
  private long seed;

  HandIn() {}

  /// The name that the student has entered. It is kept until the window closes.
  public StringProperty studentProperty() {
    return student;
  }

  /// Notes the seed of the lesson that the command line named. `typed` is the value of `--seed`, or
  /// empty if there was none.
  public void assign(long lessonSeed, String typed) {
    seed = lessonSeed;
    typedSeed = typed;
  }

  long seed() {
    return seed;
  }

  void setSeed(long lessonSeed) {
    seed = lessonSeed;
  }

  public SavedAnswers answers(Lessons.View.Playing playing) {
    return SavedAnswers.of(student.get(), playing.lesson(), seed, playing.progress().visits());
  }

  /// Returns the task that writes the answers. They count as saved only if it succeeds.
  public Sessions.ExportTask saver(Lessons.View.Playing playing, Path file) {
    var answers = answers(playing);
    var unnamed = SavedAnswers.of("", playing.lesson(), seed, playing.progress().visits());
    return _ -> {
      answers.save(file, typedSeed);
      saved.add(unnamed);
      return "";
    };
  }

  /// Whether an attempt holds work of the student's own that is in no file.
  boolean isUnsaved(Lesson lesson, long lessonSeed, Progress progress) {
    return progress.hasOwnWork(lesson)
        && !saved.contains(SavedAnswers.of("", lesson, lessonSeed, progress.visits()));
  }

  void keep(Lesson lesson, Progress progress, List<Journal> journals) {
    kept.put(lesson.id(), new Kept(lesson, seed, progress, journals));
    forgetSaved();
  }

  Optional<Kept> find(String id) {
    forgetSaved();
    return Optional.ofNullable(kept.get(id));
  }

  List<Lesson> keptLessons() {
    forgetSaved();
    return kept.values().stream().map(Kept::lesson).toList();
  }

  void forget(String id) {
    kept.remove(id);
  }

  /// A write may end after its lesson has been left.
  private void forgetSaved() {
    kept.values().removeIf(it -> !isUnsaved(it.lesson, it.seed, it.progress));
  }
}
