package hearsay.story;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.base.file.TextLines;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.ShellWord;
import hearsay.base.text.Texts;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.importer.RecordingLoader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a user's file holds. Editors and mail programs change extensions, so the content decides.
/// The name counts only for a rule, and where the content leaves the question open. The kinds that
/// a user is most likely to open come first.
public enum FileKind {
  STORY(StoryFile.EXTENSION),
  RECORDING(RecordingFile.EXTENSION),
  TRACE(".jsonl", ".json", ".log"),
  LESSON(".yaml", ".yml"),
  PRESET(".preset"),
  RULE(".py", ".java"),
  /// A file from *Save my progress*, or from the store of a student's work.
  PROGRESS,
  /// A word processor's file, slides or a PDF.
  DOCUMENT,
  /// A web page, such as one that Hearsay has exported.
  PAGE,
  UNKNOWN;

  private static final Texts TEXTS = Texts.of(FileKind.class, "kinds");

  /// The first bytes of PDF, RTF, old Office files, and the zip files of Office, LibreOffice and
  /// Pages.
  private static final Pattern DOCUMENT_START =
      Pattern.compile(
          "(?s)%PDF-|\\{\\\\rtf|\\xD0\\xCF\\x11\\xE0|PK\\x03\\x04.{26}"
              + "(?:\\[Content_Types]|_rels/|docProps/|word/|ppt/|mimetype|Index[./])");

  private static final Pattern PAGE_START = Pattern.compile("(?i)<!doctype html|<html");

  private static final Pattern PROGRESS_START =
      Pattern.compile("Hearsay (?:progress|work), format ");

  /// A list of steps, which every lesson has and no story.
  private static final Pattern LESSON_STEPS = Pattern.compile("steps\\h*+:\\h*+(?:$|[#\\[])");

  private static final Pattern LESSON_KEY = Pattern.compile("(?:format|id|idea|minutes)\\h*+:");

  private static final Pattern PRESET_LINE =
      Pattern.compile(
          "(?i)(?:level|stage|projector|dark|inspector|timeline|tab|hide|nodes|rule|delivery"
              + "|topology|gossip|hop|log|lesson)\\h*+[:=][^;]*+$");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> extensions;

  FileKind(String... extensions) {
    this.extensions = List.of(extensions);
  }

  /// The usual extensions, in lower case and with their dots.
  public List<String> extensions() {
    return extensions;
  }

  /// Reads the start of a file to tell its kind. A file with mistakes has the kind that it was
  /// meant to have. One that cannot be read, or only once, is judged by its name.
  public static FileKind of(Path file) {
    var named = ofName(file);
    if (named == RULE || !Files.isRegularFile(file)) {
      return named;
    }
    try {
      var head = RecordingLoader.head(file);
      if (DOCUMENT_START.matcher(new String(head, ISO_8859_1)).lookingAt()) {
        return DOCUMENT;
      }
      return RecordingLoader.isRecording(head) ? RECORDING : ofText(lines(head), named);
    } catch (IOException | RecordingException _) {
      return named; // the reader of that kind reports the cause
    }
  }

  /// Returns the kind that the extension suggests, without touching the disk.
  public static FileKind ofName(Path file) {
    var name = file.toString().toLowerCase(Locale.ROOT);
    return Stream.of(values())
        .filter(kind -> kind.extensions.stream().anyMatch(name::endsWith))
        .findFirst()
        .orElse(UNKNOWN);
  }

  private static List<String> lines(byte[] head) throws IOException {
    var lines = new ArrayList<String>();
    var source = new TextLines(new ByteArrayInputStream(head), head.length);
    for (var line = source.next(); line != null; line = source.next()) {
      if (!line.text().isBlank()) {
        lines.add(line.text());
      }
    }
    return lines;
  }

  private static FileKind ofText(List<String> lines, FileKind named) {
    if (lines.isEmpty() || lines.getFirst().indexOf('\0') >= 0) {
      return named;
    }
    if (PROGRESS_START.matcher(lines.getFirst()).lookingAt()) {
      return PROGRESS;
    }
    if (count(lines, LESSON_STEPS) > 0 && count(lines, LESSON_KEY) > 0) {
      return LESSON;
    }
    var story = new StoryLines(lines);
    if (story.isCertain() && (named == STORY || (named != LESSON && story.isPredominant()))) {
      return STORY;
    }
    // A lecture may quote a log on its board, and a log's events may read like steps.
    if (RecordingLoader.isTrace(story.others())) {
      return TRACE;
    }
    if (PAGE_START.matcher(lines.getFirst()).lookingAt()) {
      return PAGE;
    }
    if (named != STORY && story.size() > 0 && count(lines, PRESET_LINE) == story.size()) {
      return PRESET;
    }
    return switch (named) {
      case STORY -> STORY;
      case LESSON -> story.hasScene() || story.hasStep() || story.isValid() ? STORY : LESSON;
      case PRESET -> story.isCertain() ? STORY : PRESET;
      default -> story.isCertain() || story.isLikely() ? STORY : UNKNOWN;
    };
  }

  private static long count(List<String> lines, Pattern start) {
    return lines.stream().filter(line -> start.matcher(line).lookingAt()).count();
  }

  /// Whether to pass the file to [RecordingLoader], which also explains what it cannot recognise.
  public boolean isReplayed() {
    return this == RECORDING || this == TRACE || this == UNKNOWN;
  }

  /// Returns a message that names the file's kind and the way to use it, unless the file may be of
  /// this kind.
  public Optional<String> refusal(Path file) {
    var found = of(file);
    return found == this || found == UNKNOWN || (found != RULE && !Files.isRegularFile(file))
        ? Optional.empty()
        : Optional.of(found.advice(file));
  }

  /// Says that `file` is of this kind, and how to use it. Not for [#UNKNOWN].
  public String advice(Path file) {
    var name = file.toString();
    return TEXTS.get(
        name().toLowerCase(Locale.ROOT),
        name,
        ShellWord.quoted(name, OperatingSystem.WINDOWS.isCurrent()));
  }
}
