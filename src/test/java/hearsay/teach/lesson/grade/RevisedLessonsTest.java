package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Grade.Status;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevisedLessonsTest {
  @ParameterizedTest
  @CsvSource({
    "decrements, page 3, WRONG, CHECK_BY_HAND",
    "decrements, page 3, MET, MET",
    "decrements, page 2, WRONG, WRONG",
    "cant-have-it-all, page 4, UNANSWERED, CHECK_BY_HAND",
    "cant-have-it-all, page 4, WRONG, WRONG",
    "one-way, page 3, WRONG, WRONG"
  })
  void flagsOnlyChangedQuestions(String lesson, String page, Status given, Status expected) {
    assertThat(RevisedLessons.reviewAnswers(lesson, List.of(new Criterion(page, "", given))))
        .map(Criterion::status)
        .containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "decrements, false, CHECK_BY_HAND",
    "cant-have-it-all, false, CHECK_BY_HAND",
    "cant-have-it-all, true, WRONG",
    "one-way, false, WRONG"
  })
  void flagsRecordingsThatMayBeOlder(String lesson, boolean hasQuorums, Status expected) {
    var level = hasQuorums ? Consistency.MAJORITY : Consistency.EVENTUAL;
    var story = Story.of(Rule.PN, "n1").happens(new JournalEvent.ConsistencyChanged(level));
    var journal = Journal.recorded(story.snapshot(), List.of());

    assertThat(
            RevisedLessons.reviewRecording(
                lesson, journal, List.of(new Criterion("claim", "unmet"))))
        .map(Criterion::status)
        .containsExactly(expected);
  }
}
