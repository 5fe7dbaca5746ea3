package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.engine.crdt.Item;
import hearsay.journal.event.CartNames;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import hearsay.ui.export.sheet.PracticeSheet;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What the two sheets print, against `practice --json`.
@Tag("long")
class PracticeSheetsTest {
  private static final String PROBLEMS = System.getProperty("problems", "4");

  @TempDir private Path folder;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void restoreLanguage() {
    Language.set(Locale.ENGLISH);
  }

  private void print(String... arguments) {
    var all =
        Stream.concat(
            Stream.of("practice", "--json", "--out", folder.resolve("s.html").toString()),
            Stream.of(arguments));
    int exit =
        RootCommand.execute(
            new PrintWriter(out, true), new PrintWriter(err, true), all.toArray(String[]::new));
    assertThat(exit).as("%s", err).isZero();
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  private String story(String text) throws IOException {
    return Files.writeString(folder.resolve("own.story"), text).toString();
  }

  private static String expected(JsonNode answer) {
    if (answer.isNumber()) {
      return answer.toString();
    }
    var parts = answer.valueStream().map(JsonNode::asString).toList();
    return answer.path(0).isNumber()
        ? "(" + String.join(", ", parts) + ")"
        : CartNames.items(parts.stream().map(it -> Item.parse(it).orElseThrow()).toList());
  }

  /// The events must be called a, b, c and so on.
  private void checkSheets() throws IOException {
    var keys = out.toString().lines().map(new JsonMapper()::readTree).toList();
    var questions = PrintedFigure.of(read("s.html"));
    var solutions = PrintedFigure.of(read("s-solutions.html"));
    assertThat(err.toString()).isEmpty();
    assertThat(questions).isNotEmpty().hasSameSizeAs(keys);
    for (int i = 0; i < keys.size(); i++) {
      var key = keys.get(i);
      var question = questions.get(i);
      var boxes = question.boxes();
      assertThat(solutions.get(i).shapes()).isEqualTo(question.shapes());
      assertThat(boxes)
          .as("%s", key)
          .hasSameSizeAs(key.get("boxes"))
          .allMatch(it -> question.textIn(it).isEmpty())
          .allMatch(it ->
              question.millimetres(it.getHeight()) >= 7
                  && question.millimetres(it.getWidth()) >= 10);
      assertThat(question.smallestFontPoints()).as("%s", key).isGreaterThanOrEqualTo(8);
      assertThat(
              question.arrowPoints().filter(at -> boxes.stream().anyMatch(it -> it.contains(at))))
          .as("%s", key)
          .isEmpty();
      for (int box = 0; box < boxes.size(); box++) {
        char letter = (char) ('a' + box);
        assertThat(solutions.get(i).answerAt(letter))
            .as("%s in %s", letter, key)
            .isEqualTo(expected(key.get("boxes").get(box).get("answer")));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSolutionIsItsQuestionWithTheAnswerAtEachLetter(PracticeTopic topic) throws IOException {
    print(topic.keyword(), "--difficulty", "hard", "--seed", "exam", "--count", PROBLEMS);

    checkSheets();
    assertThat(read("s.html"))
        .contains(Texts.of(PracticeSheet.class).get("name"))
        .doesNotContainPattern("exam\\b");
    assertThat(read("s-solutions.html")).contains("exam-2");
  }

  @ParameterizedTest
  @CsvSource({
    "version-vectors, x-213, tr",
    "or-set, x-1474, tr",
    "or-set, x-120, de",
    "causal, x-190, en"
  })
  void veryWideProblemsStillFit(String topic, String seed, String language) throws IOException {
    Language.set(Locale.of(language));
    print(topic, "--difficulty", "hard", "--seed", seed);

    assertThat(read("s.html")).contains("lang=\"" + language);
    checkSheets();
  }

  @ParameterizedTest
  @CsvSource({
    "state, rule operations fifo; n1+10>m1=a n1-1>m2=b n1-20>m3=c m3>n2=d m2>n2=e m1>n2=f",
    "version, rule operations causal; n1+1>m1=a m1>n2=b n2+1>m2=c m2>n3=d m1>n3=e m2>n3=f",
    "state, rule lww; n1+milk@20=a n1>m1=b n2+eggs@10=c m1>n2=d",
    "state, rule siblings; n1+milk=a n1+bread>m1=b n2+eggs=c m1>n2=d",
    "vector, names P Q; P+1>m1=a P:restart m1>Q=b Q>m2=c m2>P=d"
  })
  void aTeachersStoryIsSolvedAtEachLetter(String labels, String text) throws IOException {
    print(story(text), "--labels", labels);

    checkSheets();
  }

  @Test
  void onlyTheSolutionTicksTheOrderOfEachPair() throws IOException {
    print("vector", "--seed", "7");
    var pairs =
        Handout.of(Problem.of(PracticeTopic.VECTOR, Difficulty.MEDIUM, "7")).exercise().pairs();

    assertThat(new PrintedFigure(read("s.html")).find("☐")).hasSize(9);
    assertThat(
            new PrintedFigure(read("s-solutions.html")).find("(?s)<th>(.)<.*?☒ ([^<]*).*?<th>(.)<"))
        .map(it -> it.group(1) + it.group(2) + it.group(3))
        .isEqualTo(
            pairs.stream()
                .map(it ->
                    "%c%s%c".formatted('a' + it.first(), it.answer().title(), 'a' + it.second()))
                .toList());
  }

  @Test
  void aFigureThatCannotFitGetsAWarning() throws IOException {
    print(story("n1>n4 ".repeat(20)));

    assertThat(PrintedFigure.of(read("s.html")).getFirst().smallestFontPoints()).isLessThan(8);
    assertThat(err.toString()).contains("A4");
  }
}
