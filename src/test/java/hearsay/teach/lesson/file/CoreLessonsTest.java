package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.Page.Task.Turn;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.MemoryLessons;
import hearsay.teach.lesson.play.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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
  void theNextVariantChangesEveryAnswer(String id) throws IOException {
    var answers = new HashMap<Long, Map<Integer, Value>>();
    long variants = read(id, 0).variants();
    for (long seed = 0; seed < variants; seed++) {
      answers.put(seed, answers(lesson(id, seed), seed));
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

  /// Its answers are similar sums, so one could be right on another page of the next variant.
  @Test
  @Tag("long")
  void noCountOfTheMergeLessonRecursInItsNextVariant() throws IOException {
    var id = "merge-maximum";
    for (long seed = 0; seed < read(id, 0).variants(); seed++) {
      long next = read(id, seed).nextSeed();

      assertThat(answers(lesson(id, next), next).values())
          .as("after seed %d", seed)
          .doesNotContainAnyElementsOf(answers(lesson(id, seed), seed).values());
    }
  }

  /// In the other lessons' tasks, the moves are the idea itself, such as restarting a node.
  @ParameterizedTest
  @ValueSource(strings = {"one-click", "two-at-once"})
  @Tag("long")
  void aTasksSolutionFailsInTheNextVariant(String id) throws IOException {
    for (long seed : List.of(0L, read(id, 0).nextSeed())) {
      var shown = lesson(id, seed).pages().stream().map(Page::task).toList();
      var next = lesson(id, read(id, seed).nextSeed());
      int index =
          IntStream.range(0, shown.size())
              .filter(it -> shown.get(it) instanceof Turn)
              .findFirst()
              .orElseThrow();
      var page = next.pages().get(index);
      var goal = ((Turn) page.task()).goal();
      var repeated =
          new Turn(goal, List.of(), ((Turn) shown.get(index)).solution(), List.of(), List.of());
      var pages = new ArrayList<>(next.pages().subList(0, index));
      pages.add(
          new Page(page.text(), page.unlocks(), page.entryCommands(), page.ready(), repeated));

      assertThat(MemoryLessons.play(next.with(next.setup(), pages), seed).unmet())
          .as("the solution of seed %d", seed)
          .extracting(RunReport.Unmet::page)
          .containsExactly(index + 1);
    }
  }

  /// Plays the lesson, and returns the answers to its questions by page.
  private static Map<Integer, Value> answers(Lesson lesson, long seed) throws IOException {
    var report = MemoryLessons.play(lesson, seed);
    assertThat(report.isSuccess()).as("seed %d: %s", seed, report).isTrue();
    var answers = new HashMap<Integer, Value>();
    report.questions().forEach(result -> answers.put(result.page(), result.key().right()));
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
