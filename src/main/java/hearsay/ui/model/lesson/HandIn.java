package hearsay.ui.model.lesson;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.SavedAnswers;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// View model of *Save my answers*. Application thread only.
public final class HandIn {
  private final LessonLoader loader;
  private final StringProperty student = new SimpleStringProperty("");
  private String typedSeed = "";

  HandIn(LessonLoader loader) {
    this.loader = loader;
  }

  /// The name that the student has entered. It is kept until the window closes.
  public StringProperty studentProperty() {
    return student;
  }

  /// Notes the seed of the lesson that the command line named. `typed` is the value of `--seed`, or
  /// empty if there was none.
  public void assign(Lesson lesson, long seed, String typed) {
    loader.remember(lesson, seed);
    typedSeed = typed;
  }

  public String typedSeed() {
    return typedSeed;
  }

  public SavedAnswers answers(Lessons.View.Playing playing) {
    var lesson = playing.lesson();
    return SavedAnswers.of(
        student.get(), lesson, loader.seedOf(lesson), playing.progress().visits());
  }
}
