package hearsay.ui.model.lesson;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile.Result;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.lesson.Lessons.View;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Live reloading of a lesson file while its author edits it. Application thread only.
public final class LessonReloader {
  private final ReadOnlyObjectWrapper<List<Problem>> problems =
      new ReadOnlyObjectWrapper<>(List.of());
  private @Nullable LessonWatch watch;

  private @Nullable Lesson lesson;

  LessonReloader() {}

  /// The problems found by the last reload of the lesson file. After a fatal problem, the previous
  /// version of the lesson keeps running.
  public ReadOnlyObjectProperty<List<Problem>> problemsProperty() {
    return problems.getReadOnlyProperty();
  }

  /// Starts watching the file from which `read` was loaded.
  void follow(LessonWatch file, Lesson read) {
    stopWatching();
    watch = file;
    lesson = read;
  }

  private void stopWatching() {
    if (watch != null) {
      watch.close();
      watch = null;
    }
    problems.set(List.of());
  }

  /// Returns a new version of the lesson, if there is one. Stops watching when the lesson ends.
  @SuppressWarnings("ReferenceEquality") // an equal lesson may come from another source
  Optional<Result> onFrame(long nanos, View view) {
    if (watch == null) {
      return Optional.empty();
    }
    var shown =
        switch (view) {
          case View.Starting(var starting) -> starting;
          case View.Playing(var playing, _) -> playing;
          case View.Closed _, View.Choice _ -> null;
        };
    if (shown != lesson) {
      stopWatching();
      return Optional.empty();
    }
    var read = view instanceof View.Playing ? watch.onFrame(nanos) : Optional.<Result>empty();
    read.ifPresent(result -> problems.set(result.problems()));
    read.flatMap(Result::lesson).ifPresent(version -> lesson = version);
    return read.filter(result -> result.lesson().isPresent());
  }
}
