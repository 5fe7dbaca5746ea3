package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CartGradingTest {
  private static Lesson lesson(String id) {
    return LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "eggs and milk; milk, eggs",
        "{Milk, eggs}; milk, eggs",
        "Milch und Eier; milk, eggs",
        "SÜT ve EKMEK; milk, bread",
        "Yalnızca yumurta; eggs",
        "eggs (the eggs are newer); eggs",
        "milk (eggs too); unclear",
        "leer; empty",
        "Boş; empty",
        "no milk; unclear",
        "-milk; unclear",
        "milk or eggs; unclear",
        "milk  eggs?; unclear",
        "2; unclear"
      })
  void typedCartIsReadOrLeftToTheTeacher(String typed, String reading) {
    var answer = new TypedAnswer(Page.Form.CART, List.of(), 0).parse(typed);

    assertThat(answer.map(Value::text).orElse("unclear")).isEqualTo(reading);
  }

  @Test
  void typedAnswersAreComparedWithTheCluster() throws IOException {
    var lesson = lesson("wrong-clock");
    var model = LessonRun.play(lesson, 1);

    assertThat(new AnswersFile("2: B\n3: Milch").mark(lesson, model))
        .hasSize(2)
        .allMatch(Grade.Criterion::isMet);
    assertThat(new AnswersFile("2: A\n3: milk, eggs").mark(lesson, model))
        .hasSize(2)
        .allMatch(mark -> mark.status() == Grade.Status.WRONG);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"last-writer", "wrong-clock", "version-vectors", "removed-item", "or-set"})
  @Tag("long")
  void onlyACompleteRecordingGetsFullMarks(String id) throws IOException {
    var lesson = lesson(id);
    var run = LessonRun.record(lesson, 1, _ -> {});

    assertThat(RecordingGrader.mark(lesson, run)).isNotEmpty().allMatch(Grade.Criterion::isMet);
    assertThat(RecordingGrader.mark(lesson, run.recordedUntil(run.end() / 4)))
        .anyMatch(criterion -> !criterion.isMet());
  }
}
