package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Passing a topic's lesson counts towards being ready, so neither guessing nor remembering the
/// answers of the last attempt may be enough.
class CoreLessonsTest {
  private static final Set<Form> TYPED = Set.of(Form.NUMBER, Form.VECTOR);

  static List<String> lessons() {
    return Course.TOPICS.stream().map(CourseTopic::lesson).toList();
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void everyChoiceHasAtLeastThreeOptions(String id) throws IOException {
    assertThat(questions(id))
        .filteredOn(question -> question.form() == Form.CHOICE)
        .allSatisfy(choice -> assertThat(choice.options()).hasSizeGreaterThanOrEqualTo(3));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void atLeastTwoAnswersMustBeWorkedOut(String id) throws IOException {
    assertThat(questions(id))
        .extracting(Question::form)
        .filteredOn(form -> TYPED.contains(form) || form == Form.CART)
        .hasSizeGreaterThanOrEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("lessons")
  @Tag("long")
  void theNextVariantChangesEveryNumberAndVector(String id) throws IOException {
    var answers = new HashMap<Long, Map<Integer, Value>>();
    long variants = read(id, 0).variants();
    for (long seed = 0; seed < variants; seed++) {
      answers.put(seed, typedAnswers(lesson(id, seed), seed));
    }

    for (var variant : answers.entrySet()) {
      long next = read(id, variant.getKey()).nextSeed();
      for (var answer : variant.getValue().entrySet()) {
        assertThat(answers.get(next))
            .as("answers by page for seed %d, which follows seed %d", next, variant.getKey())
            .containsKey(answer.getKey())
            .doesNotContainEntry(answer.getKey(), answer.getValue());
      }
    }
  }

  /// Plays the lesson, and returns the answers to its number and vector questions by page.
  private static Map<Integer, Value> typedAnswers(Lesson lesson, long seed) throws IOException {
    var report = LessonRun.play(lesson, seed);
    assertThat(report.isSuccess()).as("seed %d: %s", seed, report).isTrue();
    var answers = new HashMap<Integer, Value>();
    for (var result : report.questions()) {
      if (lesson.pages().get(result.page() - 1).task() instanceof Question question
          && TYPED.contains(question.form())) {
        answers.put(result.page(), result.key().right());
      }
    }
    return answers;
  }

  private static List<Question> questions(String id) throws IOException {
    return lesson(id, 0).pages().stream()
        .map(Page::task)
        .filter(Question.class::isInstance)
        .map(Question.class::cast)
        .toList();
  }

  private static Lesson lesson(String id, long seed) throws IOException {
    var result = read(id, seed).result();
    return result.lesson().orElseThrow(() -> new AssertionError(result.problems()));
  }

  private static LessonFile.Attempt read(String id, long seed) throws IOException {
    var file = Path.of("assets", "lessons", id + LessonFile.EXTENSION);
    return LessonFile.attempt(Files.readString(file), file.toString(), seed);
  }
}
