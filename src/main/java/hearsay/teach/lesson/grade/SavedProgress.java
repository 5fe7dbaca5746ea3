package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;

/// The file that *Save my progress* writes, as described in `docs/grading.md`.
///
/// @param topics by the ID of each topic, in the order of the course
/// @param attempts every attempt at a whole lesson that has work of the student's own, the most
///   recent first
public record SavedProgress(
    String student, SequencedMap<String, Readiness> topics, List<Attempt> attempts) {
  public enum Readiness {
    READY,
    BEGUN,
    NOT_BEGUN;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /// One attempt at a lesson.
  ///
  /// @param typedSeed the value of `--seed`, or empty if there was none
  public record Attempt(SavedAnswers answers, String typedSeed) {}

  public SavedProgress {
    topics = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(topics));
    attempts = List.copyOf(attempts);
  }

  /// Writes the file in UTF-8.
  public void save(Path file) throws IOException {
    var text = new StringBuilder("Hearsay progress, format 1\n");
    text.append("Student: " + Printable.line(student) + "\n\n");
    topics.forEach((id, state) -> text.append("Topic " + id + ": " + state.text() + "\n"));
    attempts.forEach(it -> text.append("\n" + it.answers().text(it.typedSeed())));
    AtomicFile.write(file, out -> out.write(text.toString().getBytes(UTF_8)));
  }
}
