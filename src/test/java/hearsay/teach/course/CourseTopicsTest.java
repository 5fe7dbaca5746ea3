package hearsay.teach.course;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.story.Lecture;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.practice.PracticeTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CourseTopicsTest {
  private final LessonLibrary library = LessonLibrary.open();

  @Test
  void eachKindOfProblemBelongsToOneTopic() {
    assertThat(Course.TOPICS.stream().flatMap(it -> it.problems().stream()))
        .containsExactlyInAnyOrder(PracticeTopic.values());
  }

  @Test
  @Tag("long")
  void topicHasItsScenesAsTheLectureHasThem() throws Exception {
    for (var topic : Course.TOPICS) {
      var read = topic.readScenes();

      assertThat(read.warnings()).isEmpty();
      assertThat(read.scenes()).hasSameSizeAs(topic.scenes());
      for (int index = 0; index < topic.scenes().size(); index++) {
        var scene = topic.scenes().get(index);
        var original =
            scene.lecture().read().scenes().stream().filter(it -> it.title().equals(scene.title()));
        assertThat(original.map(CourseTopicsTest::shown))
            .containsExactly(shown(read.scenes().get(index)));
      }
    }
  }

  @Test
  @Tag("long")
  void durationOfATopicIsThatOfItsParts() throws Exception {
    for (var topic : Course.TOPICS) {
      int watch =
          topic.readScenes().scenes().stream().mapToInt(it -> it.minutes().orElseThrow()).sum();
      int practise = topic.problems().isPresent() ? 2 * 4 : 0;
      int sum = watch + lesson(topic.lesson()).minutes() + practise;

      assertThat(topic.minutes()).as(topic.id()).isEqualTo(Math.ceilDiv(sum, 5) * 5);
    }
  }

  private static List<String> shown(Lecture.Part scene) {
    return scene.presses().stream()
        .map(it -> it.text() + it.board() + it.question() + it.taken())
        .toList();
  }

  @Test
  @Tag("long")
  void manualListsTheTopicsAndTheOtherLessons() throws IOException {
    var topics = Course.TOPICS.stream().map(this::row).collect(joining("\n"));
    var more = Course.MORE.stream().map(this::row).collect(joining("\n"));

    assertThat(Files.readString(Path.of("docs/course.md"))).contains(topics, more);
    assertThat(Files.readString(Path.of("README.md")))
        .contains(Course.TOPICS.size() + " topics", Course.LESSONS.size() + " lessons");
  }

  private String row(CourseTopic topic) {
    return "| %d. %s | %s | %s | %s |"
        .formatted(
            topic.number(),
            topic.title(),
            topic.scenes().stream().map(it -> it.title()).collect(joining(" · ")),
            title(topic.lesson()),
            topic.problems().map(it -> "`" + it.keyword() + "`").orElse(""));
  }

  private String row(Course.Group group) {
    return "| %s | %s |"
        .formatted(
            group.title(), group.lessons().stream().map(this::title).collect(joining(" · ")));
  }

  private String title(String id) {
    return "*" + lesson(id).title().in("en") + "*";
  }

  private Lesson lesson(String id) {
    return library.find(id, 1).flatMap(read -> read.lesson()).orElseThrow();
  }
}
