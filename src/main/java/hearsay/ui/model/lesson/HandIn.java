package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.mode.UnsavedWork;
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
  private static final Texts TEXTS = Texts.of(HandIn.class);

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

  public long seed() {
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
    return saver(new Kept(playing.lesson(), seed, playing.progress(), List.of()), file);
  }

  private Sessions.ExportTask saver(Kept attempt, Path file) {
    var visits = attempt.progress.visits();
    var answers = SavedAnswers.of(student.get(), attempt.lesson, attempt.seed, visits);
    var unnamed = SavedAnswers.of("", attempt.lesson, attempt.seed, visits);
    return _ -> {
      answers.save(file, typedSeed);
      saved.add(unnamed);
      return "";
    };
  }

  public static String fileName(Lesson lesson) {
    return lesson.id() + "-answers.txt";
  }

  /// Describes an attempt for the question about unsaved work.
  UnsavedWork work(Kept attempt, Sessions sessions) {
    return new UnsavedWork(
        new UnsavedWork.Answers(attempt.lesson.id()),
        TEXTS.phrase("unsaved.answers", attempt.lesson.title().in(Lessons.language())),
        (dialogs, then) ->
            withName(
                dialogs,
                () ->
                    dialogs.chooseFile(
                        fileName(attempt.lesson),
                        file -> sessions.export(file, saver(attempt, file), then))));
  }

  private void withName(SaveDialogs dialogs, Runnable then) {
    if (student.get().isBlank()) {
      dialogs.askStudentName(
          name -> {
            student.set(name);
            then.run();
          });
    } else {
      then.run();
    }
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

  List<Kept> keptAttempts() {
    forgetSaved();
    return List.copyOf(kept.values());
  }

  void forget(String id) {
    kept.remove(id);
  }

  /// A write may end after its lesson has been left.
  private void forgetSaved() {
    kept.values().removeIf(it -> !isUnsaved(it.lesson, it.seed, it.progress));
  }
}
