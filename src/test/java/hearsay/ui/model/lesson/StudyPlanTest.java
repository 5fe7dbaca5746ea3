package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.ui.model.lesson.StudyPlan.Next;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SavedProblem;
import hearsay.ui.model.settings.SavedStudy.Place;
import hearsay.ui.model.settings.UserActivity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StudyPlanTest {
  private static final CourseTopic FIRST = Course.TOPICS.getFirst();
  private static final CourseTopic MERGING = Course.withId("merging").orElseThrow();

  private final UserActivity activity = new UserActivity(LabSettings.Activity.NONE);
  private int problems;

  private StudyPlan plan() {
    return StudyPlan.of(
        activity.toSettings(), key -> Optional.of("Begun").filter(_ -> key.equals("begun")));
  }

  private void visit(CourseTopic topic, Part part, String otherLesson) {
    activity.changeStudy(it -> it.at(new Place(topic.id(), part.name(), otherLesson)));
  }

  private void pass(CourseTopic topic) {
    activity.changeStudy(it -> it.withPassed(topic.lesson()));
  }

  /// `s` is a problem solved unaided, `h` one solved with help, `m` one left after a mistake, and
  /// `o` one that was only opened.
  private void work(String topic, String results) {
    for (int at = 0; at < results.length(); at++) {
      char result = results.charAt(at);
      var seed = "" + problems++;
      boolean isHelped = result == 'h' || result == 'm';
      activity.addRecentProblem(
          new SavedProblem(
              topic, "easy", seed, List.of(), isHelped, result == 's' || result == 'h'));
      if (result == 's') {
        activity.solvedProblems().add(topic + " easy " + seed);
      }
    }
  }

  @Test
  void topicGoesFromItsScenesToItsLessonAndOnToTheNextTopic() {
    for (var scene : FIRST.scenes()) {
      assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.WATCH));
      activity.changeStudy(it -> it.withWatched(scene.id()));
    }
    assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.TRY));
    assertThat(plan().readyTopics()).isZero();

    pass(FIRST);

    assertThat(plan().readyTopics()).isOne();
    assertThat(plan().next()).isEqualTo(new Next.InTopic(Course.TOPICS.get(1), Part.WATCH));
  }

  @ParameterizedTest
  @CsvSource({"o,0", "s,1", "ss,2", "sss,2", "sos,2", "shs,1", "sms,1", "sh,0", "hh,0", "mss,2"})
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
  void mistakeThatHasLeftTheRecentProblemsStillBreaksTheRow() {
    work("merge", "shs");
    work("lamport", "o".repeat(SavedProblem.MAX_KEPT - 1));

    assertThat(plan().of(MERGING).problemsInARow()).isOne();
  }

  @Test
  void unaidedProblemsOfAReleaseWithoutTheirOrderCount() {
    activity.solvedProblems().addAll(List.of("merge easy 1", "merge hard 2"));

    assertThat(plan().of(MERGING).isDone(Part.PRACTISE)).isTrue();
  }

  @Test
  void studentWhoSkipsAheadStaysThereAndLaterReturnsToWhatIsMissing() {
    var last = Course.TOPICS.getLast();
    visit(last, Part.PRACTISE, "");
    assertThat(plan().next()).isEqualTo(new Next.InTopic(last, Part.PRACTISE));

    pass(last);
    activity.changeStudy(it -> it.withPractised(last.id()));

    assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.WATCH));
  }

  @Test
  void otherLessonComesFirstOnlyWhileItIsUnfinished() {
    visit(MERGING, Part.TRY, "begun");
    assertThat(plan().next()).isEqualTo(new Next.OtherLesson("begun", "Begun"));

    visit(MERGING, Part.TRY, "finished");
    assertThat(plan().next()).isEqualTo(new Next.InTopic(MERGING, Part.TRY));
  }

  @Test
  void placeThatTheCourseDoesNotKnowLeadsToItsStart() {
    activity.changeStudy(it -> it.at(new Place("sharding", "READ", "")));

    assertThat(plan().next()).isEqualTo(new Next.InTopic(FIRST, Part.WATCH));
  }
}
