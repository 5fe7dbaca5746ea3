package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.SubmissionFolder;
import hearsay.base.file.TextFile;
import hearsay.base.text.Texts;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.teach.lesson.Lesson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// A submitted file and what its content says about its author.
///
/// @param student the author's name, or an empty string if the file states none
record Submission(SubmissionFolder.Item item, String student, SeedReadings seed, Content content) {
  private static final Texts TEXTS = Texts.of(Submission.class);

  /// Anything else in a `Lesson:` line was added by an editor, and does not name another lesson.
  private static final String LESSON_ID = "[\\p{L}\\p{N}_-]+";

  /// A line that can hold neither an answer nor a field, such as a greeting.
  private static final Pattern REMARK = Pattern.compile("[^\\d:=]*+$");

  sealed interface Content {
    record Saved(SavedAnswers answers) implements Content {}

    record Progress(SavedProgress progress) implements Content {}

    record Typed(AnswersFile answers) implements Content {}

    /// A recording. To save memory, it is read again when it is graded.
    record Recording(Path file) implements Content {}

    /// A file that may hold answers, but cannot be read.
    record Unreadable(String reason) implements Content {}

    /// A file that holds no answers to the lesson.
    record Unrelated(String reason) implements Content {}
  }

  private interface TextReader {
    Submission read(String text) throws IOException;
  }

  static SubmissionFolder.Wanted wanted() {
    return new SubmissionFolder.Wanted(
        Submission::isGradable, Submission::isSaved, TEXTS.get("type"));
  }

  static SubmissionFolder.Wanted wantedProgress() {
    return new SubmissionFolder.Wanted(
        Submission::isText, Submission::isSaved, TEXTS.get("progress.type"));
  }

  /// Whether the name is that of typed answers or a recording. Saved answers can have any name.
  private static boolean isGradable(String name) {
    return hasExtension(name, RecordingFile.EXTENSION) || isText(name);
  }

  private static boolean isText(String name) {
    return hasExtension(name, AnswersFile.EXTENSION);
  }

  private static boolean hasExtension(String name, String extension) {
    return name.toLowerCase(Locale.ROOT).endsWith(extension);
  }

  /// Returns the path within the submissions folder, separated by slashes.
  String path() {
    return item.name();
  }

  /// Whether it may hold answers.
  boolean isWork() {
    return !(content instanceof Content.Unrelated);
  }

  boolean isRecording() {
    return content instanceof Content.Recording
        || (content instanceof Content.Unreadable && hasExtension(path(), RecordingFile.EXTENSION));
  }

  String folder() {
    return item.folder();
  }

  /// Returns the names of the enclosing folders, followed by the file name without its extension.
  List<String> names() {
    return List.of(path().replaceFirst("(?i)(?<=[^/])(?:\\.txt|\\.hearsay)+$", "").split("/", -1));
  }

  /// Reads a file that may be for any of these versions of one lesson.
  static Submission read(SubmissionFolder.Item item, List<Lesson> versions) {
    return read(
        item,
        true,
        text ->
            SavedAnswers.isIn(text)
                ? saved(item, text, versions.getFirst())
                : typed(item, text, versions));
  }

  /// Reads a file that should be a progress file. Any other is [Content.Unrelated].
  static Submission readProgress(SubmissionFolder.Item item) {
    return read(
        item,
        false,
        text -> {
          if (!SavedAnswers.isIn(text)) {
            var key = text.isBlank() ? "progress.empty" : "progress.type";
            return anonymous(item, new Content.Unrelated(TEXTS.get(key)));
          }
          var saved = SavedAnswers.parse(text);
          var reason = new Content.Unrelated(TEXTS.get("progress.answers", saved.lesson()));
          return named(item, text, saved.student(), SeedReadings.NONE, reason);
        });
  }

  private static Submission read(
      SubmissionFolder.Item item, boolean isRecordingWanted, TextReader otherText) {
    try {
      if (!item.problem().isEmpty()) {
        boolean isWanted = isRecordingWanted ? isGradable(item.name()) : isText(item.name());
        return anonymous(
            item,
            isWanted && !item.isHidden()
                ? new Content.Unreadable(item.problem())
                : new Content.Unrelated(item.problem()));
      }
      var head = head(item.content());
      if (hasExtension(item.name(), RecordingFile.EXTENSION) && !isSaved(head)) {
        var label = StudentSeed.labelOf(RecordingFile.read(item.content(), _ -> {}));
        var seed = label.isEmpty() ? SeedReadings.NONE : SeedReadings.exactly(label);
        return new Submission(item, "", seed, new Content.Recording(item.content()));
      }
      int limit = SavedProgress.isIn(text(head)) ? SavedProgress.MAX_BYTES : AnswersFile.MAX_BYTES;
      var file = TextFile.read(item.content(), limit);
      var format = RichText.formatOf(file.text());
      if (format.isPresent()) {
        return anonymous(item, new Content.Unreadable(TEXTS.get("rich_text", format.get())));
      }
      var text = file.validText(REMARK);
      if (!SavedProgress.isIn(text)) {
        return otherText.read(text);
      }
      var progress = SavedProgress.parse(text);
      return named(
          item, text, progress.student(), SeedReadings.NONE, new Content.Progress(progress));
    } catch (IOException e) {
      return anonymous(item, new Content.Unreadable(AtomicFile.reason(e)));
    } catch (RecordingException e) {
      return anonymous(item, new Content.Unreadable(String.valueOf(e.getMessage())));
    }
  }

  private static byte[] head(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return in.readNBytes(SubmissionFolder.HEAD_BYTES);
    }
  }

  /// Whether a file that starts with these bytes holds saved answers or progress.
  private static boolean isSaved(byte[] head) {
    var start = text(head);
    // An uncompressed zip file shows the text of its entries.
    return !start.startsWith("PK\3\4") && (SavedAnswers.isIn(start) || SavedProgress.isIn(start));
  }

  /// Keeps the ASCII characters readable, in whatever encoding.
  private static String text(byte[] head) {
    return new String(head, US_ASCII).replace("\0", "");
  }

  private static Submission saved(SubmissionFolder.Item item, String text, Lesson lesson)
      throws IOException {
    var saved = SavedAnswers.parse(text);
    if (!saved.lesson().equalsIgnoreCase(lesson.id())) {
      return saved.lesson().matches(LESSON_ID)
          ? named(
              item,
              text,
              saved.student(),
              SeedReadings.NONE,
              new Content.Unrelated(TEXTS.get("saved.other", saved.lesson())))
          : anonymous(item, new Content.Unreadable(TEXTS.get("saved.damaged", "Lesson")));
    }
    return named(item, text, saved.student(), SeedReadings.of(saved), new Content.Saved(saved));
  }

  private static Submission typed(SubmissionFolder.Item item, String text, List<Lesson> versions) {
    var answers = new AnswersFile(text);
    if (versions.stream().noneMatch(answers::hasAnswers)) {
      return anonymous(item, new Content.Unrelated(TEXTS.get("no_answers")));
    }
    var seed = SeedReadings.typed(answers.seeds());
    return named(item, text, answers.student(), seed, new Content.Typed(answers));
  }

  private static Submission named(
      SubmissionFolder.Item item, String text, String student, SeedReadings seed, Content content) {
    var name = TypedText.asWritten(student, text);
    return new Submission(item, name, seed, content);
  }

  private static Submission anonymous(SubmissionFolder.Item item, Content content) {
    return new Submission(item, "", SeedReadings.NONE, content);
  }
}
