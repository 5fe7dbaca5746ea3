package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.RunReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A text file with a student's answers. For example, the line `4: n3` gives `n3` as the answer to
/// the question on page 4.
final class AnswersFile {
  static final String EXTENSION = ".txt";
  static final int MAX_BYTES = 1_000_000;

  private static final Texts TEXTS = Texts.of(AnswersFile.class);
  private static final int MAX_LINE_CHARACTERS = 500;
  private static final int MAX_QUOTED_LINES = 5;
  private static final Pattern LINE =
      Pattern.compile(
          "(?iu)[-*•(\\s]*(?:(?<word>page|seite|sayfa|[ps]\\.?)"
              + "|(?<ordinal>question|frage|aufgabe|soru|q))?\\s*(?<page>\\p{Nd}{1,3}+)"
              + "(?: (?:of|von|/) \\d+|\\.? ?(?:sayfa|seite))?\\**"
              + "(?:\\.?\\s*(?<colon>:)|\\.?\\)|\\.(?!\\d)|\\s*(?:=>?|->|→|-\\s)|\\s)(?<text>.*)");
  private static final Pattern TIME =
      Pattern.compile("(?i)\\d\\d?:(?:0\\d\\b|[0-5]\\d(?::\\d\\d| ?(?:[ap]\\.?m|uhr|h)\\b))");

  /// A line of an answers file that starts with a number.
  ///
  /// @param isExplicit whether the line is clearly an answer, unlike a heading such as "3.
  ///   Semester"
  /// @param isOrdinal whether the number counts questions, as in "question 2", rather than pages
  private record Line(int page, String text, boolean isExplicit, boolean isOrdinal) {}

  private final List<String> lines;
  private final List<Line> numbered;

  AnswersFile(String text) {
    lines =
        text.lines()
            .map(line -> line.substring(0, Math.min(line.length(), MAX_LINE_CHARACTERS)))
            .map(TypedText::plain)
            .filter(line -> !line.isEmpty())
            .toList();
    numbered = lines.stream().flatMap(line -> line(line).stream()).toList();
  }

  private static Optional<Line> line(String text) {
    var line = LINE.matcher(text);
    if (!line.matches() || TIME.matcher(text).lookingAt()) {
      return Optional.empty();
    }
    return Optional.of(
        new Line(
            Integer.parseInt(line.group("page")),
            line.group("text").strip(),
            line.group("colon") != null || line.group("word") != null,
            line.group("ordinal") != null));
  }

  /// Returns the name in the `Student:` line, or an empty string.
  String student() {
    return fields("student(?:in)?|name|öğrenci|isim|adı?(?: soyadı?)?").stream()
        .findFirst()
        .orElse("");
  }

  /// Returns the distinct values of the `Seed:` lines.
  List<String> seeds() {
    return fields("seed|startwert|tohum");
  }

  /// Returns the values of the lines that start with a word that matches `names` and a colon.
  private List<String> fields(String names) {
    var field =
        Pattern.compile("(?iu)[-#*• ]*(?:" + names + ")[*\\s]*[:=][*\\s\"'“„]*+(.*?)[*\"'”“]*");
    return lines.stream()
        .map(field::matcher)
        .filter(line -> line.matches())
        .map(line -> line.group(1))
        .filter(value -> !value.isEmpty())
        .distinct()
        .toList();
  }

  /// Whether any line is an attempt to answer the lesson, unlike a receipt or a blank form.
  boolean hasAnswers(Lesson lesson) {
    var parsers =
        lesson.pages().stream()
            .map(Page::task)
            .filter(Task.Question.class::isInstance)
            .map(task -> TypedAnswer.to((Task.Question) task, lesson.setup().nodes()))
            .map(parser -> parser.withNames(lesson.setup().names()))
            .toList();
    var hasSeed = !seeds().isEmpty();
    return numbered.stream()
        .filter(line -> line.page() >= 1 && line.page() <= lesson.pages().size())
        .anyMatch(line ->
            line.text().isEmpty()
                ? line.isExplicit() && mentions(line.page())
                : line.isExplicit()
                    || hasSeed
                    || parsers.stream().anyMatch(each -> each.parse(line.text()).isPresent()));
  }

  /// Grades the answers against the report's answer keys and returns one result per question.
  List<Criterion> mark(Lesson lesson, RunReport report) {
    var pages = report.questions().stream().map(RunReport.QuestionResult::page).toList();
    if (isMisnumbered(pages)) {
      return pages.stream()
          .map(page -> Criterion.byHand("page " + page, TEXTS.get("numbering")))
          .toList();
    }
    return report.questions().stream().map(each -> mark(lesson, each.page(), each.key())).toList();
  }

  /// Whether the answers seem to be labelled with something other than page numbers.
  private boolean isMisnumbered(List<Integer> pages) {
    return !numbered.stream().map(Line::page).toList().containsAll(pages)
        && (numbered.isEmpty()
            || numbered.stream()
                .anyMatch(line ->
                    line.page() <= pages.size()
                        && pages.indexOf(line.page()) + 1 != line.page()
                        && (line.isOrdinal() || !pages.contains(line.page()))));
  }

  private Criterion mark(Lesson lesson, int page, AnswerKey key) {
    var question = (Task.Question) lesson.pages().get(page - 1).task();
    var name = "page " + page;
    var parser = TypedAnswer.to(question, key).withNames(lesson.setup().names());
    var written = written(page);
    if (written.isEmpty()) {
      return mentions(page)
          ? Criterion.byHand(name, TEXTS.get("numbering"))
          : Criterion.unanswered(name);
    }
    var readings = readings(written, parser, key);
    var right = shown(question, key.right());
    if (readings.size() != 1 || readings.getFirst().isEmpty()) {
      var quoted = written.stream().map(Line::text).limit(MAX_QUOTED_LINES).collect(joining(" | "));
      return Criterion.byHand(name, TEXTS.get("unclear", quoted, right));
    }
    var answer = readings.getFirst().orElseThrow();
    var comment = key.accepts(answer) ? "" : TEXTS.get("wrong", right, shown(question, answer));
    return !comment.isEmpty() && lesson.dependsOnStudent(page - 1)
        ? Criterion.byHand(name, TEXTS.get("own_actions", shown(question, answer), right))
        : new Criterion(name, comment);
  }

  private List<Line> written(int page) {
    return numbered.stream().filter(line -> line.page() == page && !line.text().isEmpty()).toList();
  }

  private static List<Optional<Value>> readings(
      List<Line> written, TypedAnswer parser, AnswerKey key) {
    return written.stream()
        .filter(line -> line.isExplicit() || isAnswer(line.text(), parser, key))
        .map(line -> parser.parse(line.text()))
        .distinct()
        .toList();
  }

  /// Returns how well the text on each answered page fits a variant of the lesson.
  Map<Integer, AnswerFit> fit(Lesson lesson, RunReport report) {
    var fits = new HashMap<Integer, AnswerFit>();
    numbered.stream()
        .filter(line -> !line.text().isEmpty())
        .forEach(line -> fits.put(line.page(), AnswerFit.NO_QUESTION));
    for (var each : report.questions()) {
      fits.computeIfPresent(each.page(), (page, _) -> fit(lesson, page, each.key()));
    }
    return fits;
  }

  private AnswerFit fit(Lesson lesson, int page, AnswerKey key) {
    var question = (Task.Question) lesson.pages().get(page - 1).task();
    var parser = TypedAnswer.to(question, key).withNames(lesson.setup().names());
    return readings(written(page), parser, key).stream()
        .flatMap(Optional::stream)
        .map(answer -> key.accepts(answer) ? AnswerFit.RIGHT : AnswerFit.WRONG)
        .reduce(AnswerFit.UNREADABLE, AnswerFit::max);
  }

  /// Whether the text after a mere number is an answer. In "3. 2026", it may be a year as well as a
  /// vector, so it counts only if it is right.
  private static boolean isAnswer(String text, TypedAnswer parser, AnswerKey key) {
    boolean isDoubtful = parser.form() == Page.Form.VECTOR && text.matches("\\d[\\d.]+(?: \\D.*)?");
    return parser.parse(text).filter(it -> !isDoubtful || key.accepts(it)).isPresent();
  }

  /// Whether the file may contain the answer for `page` in a nonstandard form, such as in prose.
  private boolean mentions(int page) {
    var number = "(?<![\\p{L}\\d])" + page;
    var inProse = Pattern.compile(number + "(?!\\d)").asPredicate();
    var midLine = Pattern.compile(number + "[:.)] ?\\S").asPredicate();
    var isAfterLabel = false;
    for (var text : lines) {
      var line = line(text);
      if (line.isEmpty() ? isAfterLabel || inProse.test(text) : midLine.test(line.get().text())) {
        return true;
      }
      isAfterLabel = line.isPresent() && line.get().page() == page;
    }
    return false;
  }

  /// Formats a value as a student would type it.
  static String shown(Task.Question question, Value value) {
    return switch (value) {
      case Value.Count(var number) when question.form() == Page.Form.CHOICE ->
          letter(number.intValue());
      case Value.Ranking(var options) ->
          options.stream().map(AnswersFile::letter).collect(joining(" "));
      default -> value.text();
    };
  }

  private static String letter(int option) {
    return option < 1 ? "?" : Character.toString('A' + option - 1);
  }
}
