package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.play.PageVisit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The file that *Save my answers* writes; see `docs/grading-reference.md`. Its keywords are never
/// translated. Everything that decides a mark is ASCII.
///
/// @param hash the [LessonHash] of the variant that the student took
/// @param steps that variant's [LessonHash#withoutWording]; empty if the file does not state it
/// @param pages the student's work by page number, counted from 1
public record SavedAnswers(
    String student, String lesson, String hash, String steps, long seed, Map<Integer, Work> pages) {
  private static final Texts TEXTS = Texts.of(SavedAnswers.class);
  private static final int FORMAT = 1;
  private static final String TITLE = "Hearsay answers, format ";
  private static final Pattern HEADER =
      Pattern.compile("(?i)hearsay\\W{1,3}answers\\W{1,3}format\\W{1,3}(\\d{1,9})");
  private static final Pattern PAGE = Pattern.compile("(?i)page\\s+(\\d{1,4})");
  private static final Pattern SEED = Pattern.compile("-?\\d{1,19}");
  private static final String SHOW_ME = "Show me";
  private static final String SKIP = "Skip";

  public SavedAnswers {
    pages = Map.copyOf(pages);
  }

  /// What the window told the student about a page.
  public enum Result {
    READ,
    DONE,
    NOT_DONE,
    CORRECT,
    /// The answer was wrong, or the task was done after a mistake that it had flagged.
    WRONG,
    UNANSWERED,
    /// The student answered, but left the page before the outcome appeared.
    NOT_REVEALED,
    /// The page earned its point only in a review. Only a [SavedProgress] has this result.
    CORRECTED;

    public boolean earnsPoint() {
      return this == DONE || this == CORRECT || this == CORRECTED;
    }

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /// A student's work on one page. The answer, its reason and the outcome are free text, which is
  /// empty if there was none.
  public record Work(
      String answer,
      String reason,
      String outcome,
      Result result,
      boolean isSolutionShown,
      boolean isSkipped) {

    public static Work of(Task task, PageVisit visit) {
      var isShown = visit.isSolutionShown();
      if (!(task instanceof Task.Question question)) {
        var unaided = visit.hasMistake() ? Result.WRONG : Result.DONE;
        var done = isShown || visit.isSkipped() ? Result.NOT_DONE : unaided;
        var result = task instanceof Task.Read ? Result.READ : done;
        return new Work("", "", "", result, isShown, visit.isSkipped());
      }
      var given = visit.answer();
      var seen = visit.outcome();
      var answer = given == null ? "" : AnswersFile.shown(question, given.prediction());
      var outcome = "";
      var result = Result.NOT_REVEALED;
      if (seen != null) {
        outcome = seen.isRight() ? answer : AnswersFile.shown(question, seen.key().right());
        result = seen.isRight() ? Result.CORRECT : Result.WRONG;
      }
      return new Work(
          TypedText.plain(answer),
          given == null ? "" : given.reason(),
          TypedText.plain(outcome),
          given == null ? Result.UNANSWERED : result,
          isShown,
          visit.isSkipped());
    }

    /// Names the buttons with which the student had the page completed, or returns `none`.
    String help() {
      var used = (isSolutionShown ? SHOW_ME : "") + ", " + (isSkipped ? SKIP : "");
      return isSolutionShown || isSkipped ? used.replaceAll("^, |, $", "") : "none";
    }
  }

  /// Collects a student's work on the variant of a lesson that `seed` selected.
  public static SavedAnswers of(String student, Lesson lesson, long seed, List<PageVisit> visits) {
    var pages = new HashMap<Integer, Work>();
    for (int page = 0; page < visits.size(); page++) {
      pages.put(page + 1, Work.of(lesson.pages().get(page).task(), visits.get(page)));
    }
    return new SavedAnswers(
        student.strip(),
        lesson.id(),
        LessonHash.of(lesson),
        LessonHash.withoutWording(lesson),
        seed,
        pages);
  }

  /// Writes the file in UTF-8. `typedSeed` is the value of `--seed`, or empty if there was none.
  public void save(Path file, String typedSeed) throws IOException {
    AtomicFile.write(file, out -> out.write(text(typedSeed).getBytes(UTF_8)));
  }

  String text(String typedSeed) {
    return TITLE + FORMAT + "\n" + line("Student", student) + body(typedSeed);
  }

  /// Returns the lines that follow the student's name.
  String body(String typedSeed) {
    var text = new StringBuilder(line("Lesson", lesson));
    text.append(line("Lesson hash", hash))
        .append(line("Steps hash", steps))
        .append(line("Seed", seed + (typedSeed.isEmpty() ? "" : " (--seed " + typedSeed + ")")));
    new TreeMap<>(pages)
        .forEach((page, work) ->
            text.append("\nPage " + page + "\n")
                .append(line("Answer", work.answer()))
                .append(line("Reason", work.reason()))
                .append(line("Outcome", work.outcome()))
                .append(line("Result", work.result().text()))
                .append(line("Help", work.help())));
    return text.toString();
  }

  static String line(String key, String value) {
    return value.isBlank() ? "" : key + ": " + Printable.line(value) + "\n";
  }

  /// Counts the pages on which the student saw that they had earned a point.
  public int points() {
    return (int) pages.values().stream().filter(it -> it.result().earnsPoint()).count();
  }

  /// Returns these answers with a point for each missed page whose number `isCorrected` accepts.
  public SavedAnswers corrected(IntPredicate isCorrected) {
    var next = new HashMap<>(pages);
    next.replaceAll((page, it) ->
        it.result == Result.READ || it.result.earnsPoint() || !isCorrected.test(page)
            ? it
            : new Work(
                it.answer,
                it.reason,
                it.outcome,
                Result.CORRECTED,
                it.isSolutionShown,
                it.isSkipped));
    return new SavedAnswers(student, lesson, hash, steps, seed, next);
  }

  static boolean isIn(String text) {
    return HEADER.matcher(text).find();
  }

  /// Reads saved answers. Text around them, such as a greeting, is ignored.
  ///
  /// @throws IOException if the format is unknown, or if a line is missing, repeated or invalid
  static SavedAnswers parse(String text) throws IOException {
    var header = HEADER.matcher(text);
    if (header.find() && Integer.parseInt(header.group(1)) != FORMAT) {
      throw new IOException(TEXTS.get("saved.format", header.group(1)));
    }
    var saved = parse(text.lines().map(TypedText::plain).toList());
    if (saved.lesson.isEmpty() || saved.hash.isEmpty()) {
      throw damaged(saved.lesson.isEmpty() ? "Lesson" : "Lesson hash");
    }
    return saved;
  }

  /// Reads lines that have been made [plain][TypedText#plain]. The lesson and hash may be empty.
  static SavedAnswers parse(List<String> lines) throws IOException {
    var head = new Fields();
    var sections = new TreeMap<Integer, Fields>();
    var current = head;
    for (var line : lines) {
      var page = PAGE.matcher(line);
      if (page.matches()) {
        current = sections.computeIfAbsent(Integer.valueOf(page.group(1)), _ -> new Fields());
      } else {
        current.add(line);
      }
    }
    var pages = new HashMap<Integer, Work>();
    for (var section : sections.entrySet()) {
      pages.put(section.getKey(), work(section.getValue()));
    }
    return new SavedAnswers(
        head.optional("Student"),
        head.optional("Lesson"),
        head.optional("Lesson hash"),
        head.optional("Steps hash"),
        seed(head.required("Seed")),
        pages);
  }

  private static long seed(String text) throws IOException {
    var number = SEED.matcher(text);
    try {
      return Long.parseLong(number.lookingAt() ? number.group() : text);
    } catch (NumberFormatException e) {
      throw new IOException(TEXTS.get("saved.damaged", "Seed"), e);
    }
  }

  private static Work work(Fields fields) throws IOException {
    var result = fields.required("Result");
    var help = fields.required("Help");
    var work =
        new Work(
            fields.optional("Answer"),
            fields.optional("Reason"),
            fields.optional("Outcome"),
            Stream.of(Result.values())
                .filter(each -> each.text().equalsIgnoreCase(result))
                .findFirst()
                .orElseThrow(() -> damaged("Result")),
            help.contains(SHOW_ME),
            help.contains(SKIP));
    if (!work.help().equalsIgnoreCase(help)) {
      throw damaged("Help");
    }
    return work;
  }

  private static IOException damaged(String key) {
    return new IOException(TEXTS.get("saved.damaged", key));
  }

  /// The `Key: value` lines of the file's head or of one page.
  static final class Fields {
    private final Map<String, List<String>> values = new HashMap<>();

    static Fields of(List<String> lines) {
      var fields = new Fields();
      lines.forEach(fields::add);
      return fields;
    }

    void add(String line) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        values
            .computeIfAbsent(TypedText.fold(line.substring(0, colon)), _ -> new ArrayList<>())
            .add(line.substring(colon + 1).strip());
      }
    }

    String optional(String key) throws IOException {
      var found = values.getOrDefault(TypedText.fold(key), List.of());
      if (found.stream().distinct().count() > 1) {
        throw damaged(key);
      }
      return found.isEmpty() ? "" : found.getFirst();
    }

    String required(String key) throws IOException {
      var value = optional(key);
      if (value.isEmpty()) {
        throw damaged(key);
      }
      return value;
    }
  }
}
