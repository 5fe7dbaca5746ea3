package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.verify.rule.StoryParser;
import hearsay.verify.rule.StoryStepper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualRecordingTest {
  @ParameterizedTest
  @CsvSource({
    "n1+1>m1 m1>n2 n2-1>m2 m2>n3 m1>n3, true",
    "n1+1>m1 m1>n2 n2-1>m2 m1>n3 m2>n3, false"
  })
  void goalCountsEvenIfTheNextDeliveryEndsIt(String story, boolean isMet) throws Exception {
    var lesson = LessonLibrary.open().find("effect-before-cause", 1).orElseThrow().lesson();
    var journal = StoryStepper.record(Rule.PN, StoryParser.parse(story), 0).journal();

    assertThat(SessionReplay.mark(lesson.orElseThrow(), journal))
        .extracting(Grade.Criterion::isMet)
        .containsExactly(isMet, isMet);
  }
}
