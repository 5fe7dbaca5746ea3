package hearsay.teach.lesson.grade;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.journal.file.SessionException;
import hearsay.journal.file.SessionFile;
import java.io.IOException;
import java.util.Locale;

/// A submitted homework file with details about its author. Missing details are empty strings.
///
/// @param student the author's name, if stated in the file
/// @param seed the value of `--seed`, if stated in the file
/// @param isSeedGuessed whether the seed was read using a guessed character encoding
/// @param problem why the file cannot be graded
record Submission(
    SubmissionFolder.Item item,
    SubmissionName name,
    String student,
    String seed,
    boolean isSeedGuessed,
    String problem) {

  private Submission(SubmissionFolder.Item item, SubmissionName name, String problem) {
    this(item, name, "", "", false, problem);
  }

  static boolean isGradable(String name) {
    return isRecording(name) || name.toLowerCase(Locale.ROOT).endsWith(AnswersFile.EXTENSION);
  }

  private static boolean isRecording(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(SessionFile.EXTENSION);
  }

  boolean isRecording() {
    return isRecording(item.name());
  }

  /// Reads a submitted file's author and seed. To save memory, the file's content is not kept.
  static Submission read(SubmissionFolder.Item item, String lessonId) {
    var name = SubmissionName.parse(item.name(), lessonId);
    var anonymous = new Submission(item, name, item.problem());
    if (!item.problem().isEmpty()) {
      return anonymous;
    }
    try {
      if (anonymous.isRecording()) {
        var seed = StudentSeed.labelOf(SessionFile.read(item.content(), _ -> {}));
        return new Submission(item, name, "", seed, false, "");
      }
      var text = TextFile.read(item.content(), AnswersFile.MAX_BYTES);
      var answers = new AnswersFile(text.text());
      var student = answers.field("student(?:in)?|name|öğrenci|isim|adı?(?: soyadı?)?");
      var seed = answers.field("seed|startwert|tohum");
      var isGuessed = !text.guessedLines().isEmpty() && seed.chars().anyMatch(c -> c > 127);
      return new Submission(item, name, student, seed, isGuessed, "");
    } catch (IOException e) {
      return new Submission(item, name, AtomicFile.reason(e));
    } catch (SessionException e) {
      return new Submission(item, name, String.valueOf(e.getMessage()));
    }
  }

  AnswersFile answers() throws IOException {
    return new AnswersFile(TextFile.read(item.content(), AnswersFile.MAX_BYTES).text());
  }
}
