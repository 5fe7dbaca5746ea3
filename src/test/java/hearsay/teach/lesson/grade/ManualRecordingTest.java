package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.file.LessonLibrary;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualRecordingTest {
  @ParameterizedTest
  @CsvSource({
    "break-fifo, OPERATIONS_FIFO, n1+1>m1 n1+1>m2 m2>n2 m1>n3 n3-1>m3 m3>n2, true",
    "break-fifo, OPERATIONS_FIFO, n1+1>m1 n1+1>m2 m2>n2, false",
    "break-fifo, OPERATIONS_ARRIVAL, n1+1>m1 n1+1>m2 m2>n2, false",
    "overtaken, OPERATIONS_FIFO, n1+9>m1 n1-1>m2 m2>n3 m1>n3, true",
    "overtaken, OPERATIONS_FIFO, n1+9>m1 n1-1>m2 m2>n3, false"
  })
  void operationTaskIsMetOnlyInItsOwnDeliveryOrder(
      String id, Rule rule, String story, boolean isMet) throws Exception {
    var lesson = ReleasedLessons.of(id);
    var journal = Stories.record(rule, story).journal();

    assertThat(RecordingGrader.mark(lesson, journal).getFirst().isMet()).isEqualTo(isMet);
  }

  @ParameterizedTest
  @CsvSource({
    "n1+1>m1 m1>n2 n2-1>m2 m2>n3 m1>n3, true",
    "n1+1>m1 m1>n2 n2-1>m2 m1>n3 m2>n3, false"
  })
  void goalCountsEvenIfTheNextDeliveryEndsIt(String story, boolean isMet) throws Exception {
    var lesson = LessonLibrary.open().find("effect-before-cause", 1).orElseThrow().lesson();
    var journal = Stories.record(Rule.PN, story).journal();

    assertThat(RecordingGrader.mark(lesson.orElseThrow(), journal))
        .extracting(Grade.Criterion::isMet)
        .containsExactly(isMet, isMet);
  }
}
