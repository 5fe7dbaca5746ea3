package hearsay.teach.lesson.file;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.base.text.Printable;
import hearsay.base.text.ShellWord;
import hearsay.teach.lesson.Lesson;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The entry point for reading and writing YAML lesson files.
public final class LessonFile {
  public static final String EXTENSION = ".yaml";

  /// The maximum number of bytes to read, just enough to detect a file with too many characters.
  private static final int MAX_BYTES = 4 * YamlParser.MAX_CHARACTERS + 4;

  /// An indented `#` may be a part of a text.
  private static final Pattern COMMENT_LINE = Pattern.compile("#");

  private LessonFile() {}

  /// A parsed lesson and its problems in file order. `lesson` is empty if any problem is fatal.
  ///
  /// @param nextSeed the seed of the variant in which every variable has its next value
  /// @param text the YAML; empty if it could not be read
  public record Result(
      Optional<Lesson> lesson, List<Problem> problems, long nextSeed, String text) {
    public Result {
      problems = List.copyOf(problems);
    }
  }

  public static Result read(Path file, long seed) {
    try {
      return read(text(file), file.toString(), seed);
    } catch (IOException unreadable) {
      return new Result(Optional.empty(), List.of(unreadable(file, unreadable)), seed, "");
    }
  }

  /// Derives the ID of a new lesson from its file name: `Übung 1.yaml` gives `ubung-1`.
  ///
  /// @throws IllegalArgumentException if the name lacks the YAML extension
  public static String id(Path file) {
    var name = String.valueOf(file.getFileName());
    if (!name.toLowerCase(Locale.ROOT).endsWith(EXTENSION)) {
      throw new IllegalArgumentException(
          "'%s' is not a valid lesson file name: add the extension %s".formatted(name, EXTENSION));
    }
    return slug(name);
  }

  static String slug(String fileName) {
    var stem = fileName.replaceFirst("\\.[^.]*$", "").toLowerCase(Locale.ROOT);
    var slug =
        Normalizer.normalize(stem.replace('ı', 'i').replace("ß", "ss"), Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    return slug.isEmpty() ? "lesson" : slug;
  }

  /// Writes a new lesson file, inserting the actual file name into the YAML's usage comments.
  ///
  /// @param text the YAML, whose comments refer to the file by its [#id] plus the extension
  public static void write(Path file, String text) throws IOException {
    var name =
        ShellWord.quoted(
            Printable.line(String.valueOf(file.getFileName())), File.separatorChar == '\\');
    var named =
        text.replaceAll(
            "(?m)^(#.* )" + Pattern.quote(id(file) + EXTENSION),
            "$1" + Matcher.quoteReplacement(name));
    AtomicFile.write(file, out -> out.write(named.getBytes(StandardCharsets.UTF_8)));
  }

  static Problem unreadable(Path file, IOException why) {
    var what = "cannot read the file: " + AtomicFile.reason(why);
    return new Problem(file.toString(), Problem.Place.START, what, Problem.Kind.ERROR);
  }

  static String text(Path file) throws IOException {
    return TextFile.read(file, MAX_BYTES).validText(COMMENT_LINE);
  }

  /// Parses the lesson variant that the seed selects. Invalid input is reported as problems in the
  /// result and never causes an exception.
  public static Result read(String text, String name, long seed) {
    return attempt(text, name, seed).result();
  }

  /// A best-effort parse result, whose lesson may be incomplete if there were errors.
  record Attempt(
      ParseContext context, Optional<Lesson> lesson, long variants, long nextSeed, String text) {
    Result result() {
      return new Result(
          lesson.filter(_ -> !context.hasFailed()), context.problems(), nextSeed, text);
    }
  }

  static Attempt attempt(String text, String name, long seed) {
    var context = new ParseContext(name);
    var reader =
        YamlParser.parse(text, context)
            .map(root -> new LessonReader(new YamlValue(root, context)))
            .filter(LessonReader::checkFormat);
    var lesson = reader.map(readable -> readable.lesson(seed));
    if (!context.hasFailed()) {
      lesson.ifPresent(read -> check(read, reader.orElseThrow().asksForLog(), context));
    }
    return new Attempt(
        context,
        lesson,
        reader.map(LessonReader::variants).orElse(1L),
        reader.map(it -> it.nextSeed(seed)).orElse(seed),
        text);
  }

  private static void check(Lesson lesson, boolean asksForLog, ParseContext context) {
    new TextCheck(lesson, context).run();
    new DataTypeCheck(lesson, asksForLog, context).run();
    new ReferenceCheck(lesson, context).run();
    new GossipCheck(lesson, context).run();
    new ContentCheck(lesson, asksForLog, context).run();
  }
}
