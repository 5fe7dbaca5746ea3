package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.work.SavedAttempt.Seed;
import java.nio.file.Path;
import java.util.stream.Collectors;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// View model of *Save my answers* and *Save my progress*, which write the files that a student
/// hands in. Application thread only.
public final class HandIn {
  private static final int MAX_NAME_CHARS = 50;

  private final Captions captions;
  private final StringProperty student = new SimpleStringProperty("");

  private Seed seed = Seed.of(0);

  private Runnable onForgotten = () -> {};

  HandIn(Captions captions) {
    this.captions = captions;
  }

  /// The name that the student has entered. It is kept until the window closes.
  public StringProperty studentProperty() {
    return student;
  }

  /// Whether the student has entered a name, or has been given a seed on the command line.
  public boolean isNamed() {
    return !student.get().isBlank() || !seed.typed().isEmpty();
  }

  /// Runs `save` if the student has entered a name, and otherwise asks for it.
  public void ifNamed(Runnable save) {
    if (student.get().isBlank()) {
      captions.showText(Texts.of(HandIn.class).phrase("work.name.first"));
    } else {
      save.run();
    }
  }

  /// The seed that selected the variant of the current lesson.
  public long seed() {
    return seed.value();
  }

  void setSeed(Seed lessonSeed) {
    seed = lessonSeed;
  }

  public SavedAnswers answers(Lessons.View.Playing playing) {
    return SavedAnswers.of(
        student.get(), playing.lesson(), seed.value(), playing.progress().visits());
  }

  /// Returns the task that writes the answers.
  public Recordings.ExportTask saver(Lessons.View.Playing playing, Path file) {
    var answers = answers(playing);
    var typedSeed = seed.typed();
    return _ -> {
      answers.save(file, typedSeed);
      return "";
    };
  }

  public static String fileName(Lesson lesson) {
    return lesson.id() + "-answers.txt";
  }

  /// Returns a name for the file of *Save my progress* that every system allows.
  public String progressFileName() {
    var name = student.get().replaceAll("[^\\p{L}\\p{M}\\p{N}'-]+", " ").strip();
    var shortened =
        name.codePoints()
            .limit(MAX_NAME_CHARS)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    return (name.isEmpty() ? "" : shortened + " - ") + "Hearsay progress.txt";
  }

  /// Sets what else must forget the student's name when all progress is forgotten.
  public void whenForgotten(Runnable forget) {
    onForgotten = forget;
  }

  void forget() {
    student.set("");
    seed = Seed.of(0);
    onForgotten.run();
  }
}
