package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// The file that *Save my progress* writes; see `docs/grading-reference.md`. Its keywords are never
/// translated. A student's text always follows a keyword on its line, so it cannot pose as one.
///
/// @param topics by the ID of each topic, in the order of the course
/// @param attempts every attempt at a whole lesson that has work of the student's own, the most
///   recent first
public record SavedProgress(
    String student, SequencedMap<String, Readiness> topics, List<Attempt> attempts) {
  /// Room for thousands of attempts.
  public static final int MAX_BYTES = 20_000_000;

  private static final Texts TEXTS = Texts.of(SavedProgress.class);

  /// Format 1 lacks only the results of reviews and of mistakes in tasks.
  private static final int FORMAT = 2;

  private static final Pattern HEADER =
      Pattern.compile("(?i)\\W*+hearsay\\W{1,3}progress\\W{1,3}format\\W{1,3}(\\d{1,9})");
  private static final Pattern END =
      Pattern.compile("(?i)\\W*+end of hearsay progress\\W{1,3}checksum\\W{1,3}(\\w+)");
  private static final Pattern TOPIC = Pattern.compile("(?i)topic ([\\w-]+) ?: ?(.*)");
  private static final Pattern ATTEMPT = Pattern.compile("(?i)attempt \\d+$");
  private static final Pattern TYPED_SEED = Pattern.compile("\\(--seed (.*)\\)");
  private static final Pattern MAIL_QUOTE = Pattern.compile("^[> ]+");

  /// The constants are ordered from best to worst.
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
  /// @param answers without the pages that the student has not reached. A task that is still open
  ///   must be left out too.
  /// @param typedSeed the value of `--seed`, or empty if there was none
  public record Attempt(SavedAnswers answers, String typedSeed) {}

  public SavedProgress {
    topics = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(topics));
    attempts = List.copyOf(attempts);
  }

  /// Whether this has at least as many attempts as `other`, and is as far in every topic.
  public boolean isAsFarAs(SavedProgress other) {
    return attempts.size() >= other.attempts.size()
        && topics.keySet().stream().allMatch(id -> state(id).compareTo(other.state(id)) <= 0);
  }

  private Readiness state(String topic) {
    return topics.getOrDefault(topic, Readiness.NOT_BEGUN);
  }

  /// Returns the part of the file that the grader reads. Other text may follow it.
  public String text() {
    var text = new StringBuilder("Hearsay progress, format " + FORMAT + "\n");
    text.append(SavedAnswers.line("Student", student)).append('\n');
    topics.forEach((id, state) -> text.append(SavedAnswers.line("Topic " + id, state.text())));
    for (int index = 0; index < attempts.size(); index++) {
      var attempt = attempts.get(index);
      text.append("\nAttempt " + (index + 1) + "\n")
          .append(attempt.answers().body(attempt.typedSeed()));
    }
    return text + "\nEnd of Hearsay progress, checksum " + checksum() + "\n";
  }

  /// Covers the values that decide a cell of a table, so it detects damage but no forgery. It
  /// leaves out the layout and the student's own words, which editors and mail programs change. Its
  /// definition is part of the format.
  private String checksum() {
    var values = new ArrayList<Object>();
    topics.forEach((id, state) -> values.addAll(List.of(id, state.text())));
    for (var attempt : attempts) {
      var saved = attempt.answers();
      values.addAll(List.of(saved.lesson(), saved.hash(), saved.steps(), saved.seed()));
      new TreeMap<>(saved.pages())
          .forEach((page, work) ->
              values.addAll(
                  List.of(page, work.answer(), work.outcome(), work.result().text(), work.help())));
    }
    var sum = new CRC32();
    for (var value : values) {
      sum.update((TypedText.fold(Printable.line(value.toString())) + "\n").getBytes(UTF_8));
    }
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }

  /// Whether a line of the text is the first or the last of a progress file.
  static boolean isIn(String text) {
    return text.lines()
        .map(TypedText::spaced)
        .anyMatch(line -> HEADER.matcher(line).lookingAt() || END.matcher(line).lookingAt());
  }

  /// Reads a progress file. Text around it, such as a greeting, is ignored.
  ///
  /// @throws IOException if the format is unknown, or if the file is cut off or damaged
  public static SavedProgress parse(String text) throws IOException {
    var lines =
        text.lines().map(it -> MAIL_QUOTE.matcher(TypedText.spaced(it)).replaceFirst("")).toList();
    var headers = positions(HEADER, lines);
    var ends = positions(END, lines);
    if (headers.size() > 1) {
      throw new IOException(TEXTS.get("progress.several"));
    }
    for (int header : headers) {
      var format = value(HEADER, lines.get(header));
      if (Integer.parseInt(format) < 1 || Integer.parseInt(format) > FORMAT) {
        throw new IOException(TEXTS.get("progress.format", format));
      }
    }
    if (headers.isEmpty() || ends.isEmpty() || ends.getLast() < headers.getFirst()) {
      throw new IOException(TEXTS.get("progress.cut_off"));
    }
    SavedProgress progress;
    try {
      progress = parse(lines.subList(headers.getFirst(), ends.getLast()));
    } catch (IOException e) {
      throw new IOException(TEXTS.get("progress.damaged"), e);
    }
    if (!progress.checksum().equalsIgnoreCase(value(END, lines.get(ends.getLast())))) {
      throw new IOException(TEXTS.get("progress.damaged"));
    }
    return progress;
  }

  /// A line that cannot be read is left out, which changes the checksum.
  private static SavedProgress parse(List<String> lines) throws IOException {
    var bounds = new ArrayList<>(positions(ATTEMPT, lines));
    bounds.add(lines.size());
    var head = lines.subList(0, bounds.getFirst());
    var student = SavedAnswers.Fields.of(head).optional("Student");
    var topics = new LinkedHashMap<String, Readiness>();
    for (var topic : head.stream().map(TOPIC::matcher).filter(Matcher::matches).toList()) {
      Stream.of(Readiness.values())
          .filter(state -> state.text().equalsIgnoreCase(topic.group(2)))
          .forEach(state -> topics.put(topic.group(1).toLowerCase(Locale.ROOT), state));
    }
    var attempts = new ArrayList<Attempt>();
    for (int index = 1; index < bounds.size(); index++) {
      var body = lines.subList(bounds.get(index - 1), bounds.get(index));
      var seed = body.stream().filter(line -> line.startsWith("Seed")).findFirst().orElse("");
      attempts.add(new Attempt(SavedAnswers.parse(body), value(TYPED_SEED, seed)));
    }
    return new SavedProgress(student, topics, attempts);
  }

  private static List<Integer> positions(Pattern start, List<String> lines) {
    return IntStream.range(0, lines.size())
        .filter(index -> start.matcher(lines.get(index)).lookingAt())
        .boxed()
        .toList();
  }

  /// Returns the pattern's first group, or an empty string if it does not occur.
  private static String value(Pattern pattern, String line) {
    var match = pattern.matcher(line);
    return match.find() ? match.group(1) : "";
  }
}
