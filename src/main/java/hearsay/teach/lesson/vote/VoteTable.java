package hearsay.teach.lesson.vote;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.CsvLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The CSV export of a lesson's votes, with one row for each option of each question.
public record VoteTable(String lesson, List<Question> questions) {
  private static final List<String> HEADER =
      List.of(
          "lesson",
          "page",
          "question",
          "option",
          "text",
          "right",
          "first vote",
          "second vote",
          "normalised gain");

  public VoteTable {
    questions = List.copyOf(questions);
  }

  /// A question that the class voted on.
  ///
  /// @param page the page number, counted from 1
  /// @param right whether each option is correct; empty until the answer is revealed
  public record Question(
      int page, String text, List<String> options, List<Boolean> right, ClassVote vote) {
    public Question {
      options = List.copyOf(options);
      right = List.copyOf(right);
    }
  }

  public static String letter(int option) {
    return String.valueOf((char) ('A' + option));
  }

  /// Writes the table, replacing any existing file. Errors have user-facing messages.
  public void save(Path file) throws IOException {
    var csv = csv();
    // Without a byte order mark, Excel garbles everything but ASCII.
    var mark = StandardCharsets.US_ASCII.newEncoder().canEncode(csv) ? "" : "\uFEFF";
    var bytes = (mark + csv).getBytes(StandardCharsets.UTF_8);
    AtomicFile.write(file, out -> out.write(bytes));
  }

  /// Formats the table as CSV, leaving unknown values empty. The normalised learning gain appears
  /// in the correct option's row.
  String csv() {
    return CsvLine.of(HEADER)
        + questions.stream()
            .flatMap(question ->
                IntStream.range(0, question.options().size())
                    .mapToObj(option -> CsvLine.of(row(question, option))))
            .collect(Collectors.joining());
  }

  private List<String> row(Question question, int option) {
    var isAnswered = !question.right().isEmpty();
    var isRight = isAnswered && question.right().get(option);
    return List.of(
        lesson,
        String.valueOf(question.page()),
        cell(question.text()),
        letter(option),
        cell(question.options().get(option)),
        isAnswered ? (isRight ? "yes" : "no") : "",
        votes(question, 0, option),
        votes(question, 1, option),
        isRight ? gain(question) : "");
  }

  private static String cell(String text) {
    return CsvLine.escapeFormulas(text.strip().replace('\n', ' '));
  }

  private static String votes(Question question, int round, int option) {
    var rounds = question.vote().rounds();
    return round < rounds.size() ? String.valueOf(rounds.get(round).votes().get(option)) : "";
  }

  private static String gain(Question question) {
    var gain = question.vote().gain(question.right());
    return gain.isPresent() ? String.format(Locale.ROOT, "%.2f", gain.getAsDouble()) : "";
  }
}
