package hearsay.ui.model.lesson;

import static hearsay.teach.lesson.grade.SavedProgress.Readiness.BEGUN;
import static hearsay.teach.lesson.grade.SavedProgress.Readiness.NOT_BEGUN;
import static hearsay.teach.lesson.grade.SavedProgress.Readiness.READY;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.ui.model.lesson.StudyPlan.Next;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.SampleAttempts;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.model.work.StudentWork;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StudyPlanTest {
  private static final CourseTopic FIRST = Course.TOPICS.getFirst();
  private static final CourseTopic MERGING = Course.withId("merging").orElseThrow();

  private final StudentWork stored = new StudentWork();
  private int problems;

  private StudyPlan plan() {
    return plan(Duration.ZERO);
  }

  private StudyPlan plan(Duration later) {
    return StudyPlan.of(new Attempts(stored.get(), null), stored.nextMillis() + later.toMillis());
  }

  private void visit(CourseTopic topic, Part part, String otherLesson) {
    stored.add(new Place(topic.id(), part.name(), otherLesson));
  }

  private void pass(CourseTopic topic) {
    stored.add(new Fact(Fact.Kind.PASSED, topic.lesson()));
  }

  /// Stores a finished attempt at a topic's lesson; see [SampleAttempts] for the `pages`.
  private void take(CourseTopic topic, String pages) {
    visit(topic, Part.TRY, "");
    stored.add(SampleAttempts.of(topic.lesson(), pages, stored.nextMillis()));
  }

  /// `s` is a problem solved unaided, `h` one solved with help, `m` one left after a mistake, and
  /// `o` one that was only opened.
  private void work(String topic, String results) {
    for (int at = 0; at < results.length(); at++) {
      char result = results.charAt(at);
      var seed = "" + problems++;
      boolean isHelped = result == 'h' || result == 'm';
      stored.add(
          new SavedProblem(
              seed, topic, "easy", seed, List.of(), isHelped, result == 's' || result == 'h'));
    }
  }

  @Test
  void topicGoesFromItsScenesToItsLessonAndOnToTheNextTopic() {
    for (var scene : FIRST.scenes()) {
      assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.WATCH));
      stored.add(new Fact(Fact.Kind.WATCHED, scene.id()));
    }
    assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.TRY));
    assertThat(plan().readyTopics()).isZero();

    pass(FIRST);

    assertThat(plan().readyTopics()).isOne();
    assertThat(plan().next()).isEqualTo(new Next.InTopic(Course.TOPICS.get(1), Part.WATCH));
  }

  @ParameterizedTest
  @CsvSource({
    "o,0", "s,1", "ss,2", "sss,2", "sos,2", "shs,1", "sms,1", "sh,0", "hh,0", "mss,2", "ssm,2"
  })
  void onlyUnaidedProblemsInARowCount(String results, int inARow) {
    pass(MERGING);
    work("merge", results);
    work("lamport", "m");

    assertThat(plan().of(MERGING).problemsInARow()).isEqualTo(inARow);
    assertThat(plan().of(MERGING).isReady()).isEqualTo(inARow == 2);
  }

  @Test
  void problemsAloneDoNotMakeATopicReady() {
    work("merge", "ss");
    visit(MERGING, Part.PRACTISE, "");

    assertThat(plan().readyTopics()).isZero();
    assertThat(plan().next()).isEqualTo(new Next.InTopic(MERGING, Part.WATCH));
  }

  @Test
  void oneProblemSolvedTwiceCountsOnce() {
    for (var id : List.of("a", "b")) {
      stored.add(new SavedProblem(id, "merge", "easy", "7", List.of(), false, true));
    }

    assertThat(plan().of(MERGING).problemsInARow()).isOne();
  }

  @Test
  void missedQuestionReturnsAfterTheNextLesson() {
    var second = Course.TOPICS.get(1);
    take(FIRST, "rcwc");
    assertThat(plan().of(FIRST).missed()).isOne();
    assertThat(plan().next()).isEqualTo(new Next.InTopic(second, Part.WATCH));

    take(second, "wh");
    assertThat(plan().next()).isEqualTo(new Next.Review(FIRST));

    take(FIRST, "--c-");
    assertThat(plan().of(FIRST).isReady()).isTrue();
    assertThat(plan().next())
        .as("a review makes no other due")
        .isEqualTo(new Next.InTopic(MERGING, Part.WATCH));
    assertThat(plan(StudyPlan.REVIEW_DELAY).next()).isEqualTo(new Next.Review(second));
  }

  @Test
  void missedQuestionFollowsItsTopicsProblems() {
    take(MERGING, "wc");
    assertThat(plan().next()).isEqualTo(new Next.InTopic(MERGING, Part.PRACTISE));
    visit(MERGING, Part.PRACTISE, "");
    work("merge", "s");
    assertThat(plan().next()).isEqualTo(new Next.InTopic(MERGING, Part.PRACTISE));

    work("merge", "s");

    assertThat(plan().next()).isEqualTo(new Next.Review(MERGING));
    assertThat(plan().of(MERGING).isReady()).isFalse();
  }

  @Test
  void missedQuestionDoesNotWaitIfNothingElseIsLeft() {
    for (var topic : Course.TOPICS.subList(1, Course.TOPICS.size())) {
      pass(topic);
      stored.add(new Fact(Fact.Kind.PRACTISED, topic.id()));
    }
    take(FIRST, "cw");

    assertThat(plan().next()).isEqualTo(new Next.Review(FIRST));
  }

  @Test
  void topicIsBegunByWorkButNotByOpeningIt() {
    visit(MERGING, Part.PRACTISE, "");
    work("merge", "o");
    take(FIRST, "cc");
    take(Course.TOPICS.get(1), "cw");
    stored.add(new Fact(Fact.Kind.WATCHED, Course.TOPICS.get(3).scenes().getFirst().id()));

    assertThat(plan().topics().subList(0, 5))
        .extracting(StudyPlan.Standing::readiness)
        .containsExactly(READY, BEGUN, NOT_BEGUN, BEGUN, NOT_BEGUN);
  }

  @Test
  void studentWhoSkipsAheadStaysThereAndLaterReturnsToWhatIsMissing() {
    var last = Course.TOPICS.getLast();
    visit(last, Part.PRACTISE, "");
    assertThat(plan().next()).isEqualTo(new Next.InTopic(last, Part.PRACTISE));

    pass(last);
    stored.add(new Fact(Fact.Kind.PRACTISED, last.id()));

    assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.WATCH));
  }

  @Test
  void topicThatWasLeftComesBeforeThoseAfterADetour() {
    var second = Course.TOPICS.get(1);
    var fifth = Course.TOPICS.get(4);
    stored.add(new Fact(Fact.Kind.WATCHED, second.scenes().getFirst().id()));
    visit(fifth, Part.TRY, "");
    assertThat(plan().next()).isEqualTo(new Next.InTopic(fifth, Part.TRY));

    pass(fifth);

    assertThat(plan().next()).isEqualTo(new Next.InTopic(second, Part.TRY));
  }

  @Test
  void otherLessonComesFirstOnlyWhileItIsUnfinished() {
    stored.add(SampleAttempts.of("begun", "c.", 1));
    stored.add(SampleAttempts.of("finished", "cc", 1));
    visit(MERGING, Part.TRY, "begun");
    assertThat(plan().next()).isEqualTo(new Next.OtherLesson("begun", "begun"));

    visit(MERGING, Part.TRY, "finished");
    assertThat(plan().next()).isEqualTo(new Next.InTopic(MERGING, Part.TRY));
  }

  @Test
  void placeThatTheCourseDoesNotKnowLeadsToItsStart() {
    stored.add(new Place("sharding", "READ", ""));

    assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.WATCH));
  }
}
