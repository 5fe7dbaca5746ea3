package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.practice.Topic;
import hearsay.ui.model.LessonDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CorePathTest {
  private static final List<String> CORE =
      Course.LESSONS.stream().filter(Course.CORE::contains).toList();

  /// Returns the lessons of a student who takes `first`, and then always chooses *Next lesson*.
  private static List<String> follow(List<String> first) {
    var taken = new ArrayList<>(first);
    for (var next = Course.after(taken.getLast());
        next.isPresent();
        next = Course.after(taken.getLast())) {
      assertThat(Course.firstOpen(taken::contains)).isEqualTo(next);
      taken.add(next.get());
    }
    return taken;
  }

  @Test
  void nextLessonFollowsTheStars() {
    assertThat(follow(List.of("one-click"))).isEqualTo(CORE).hasSameSizeAs(Course.CORE);
    assertThat(Course.firstOpen(CORE::contains)).contains("same-version");
  }

  @Test
  void optionalLessonLeadsToTheOneBelowIt() {

    assertThat(Course.after("when-to-stop")).contains("one-way");
  }

  @Test
  void coreLessonSkipsTheOptionalOnes() {
    assertThat(Course.after("stale-read")).contains("last-writer");
  }

  @Test
  void includesTheLessonOfEveryPracticeTopic() {
    assertThat(CORE.stream().flatMap(id -> Topic.ofLesson(id).stream()))
        .containsExactlyInAnyOrder(Topic.values());
  }

  @Test
  @Tag("long")
  void includesTheLessonThatIntroducesEachUnitAndKindOfRuleOnIt() {
    var introductions = new HashMap<Object, String>();
    for (var unit : Course.UNITS) {
      for (var id : unit.lessons()) {
        var introduction =
            introductions.computeIfAbsent(
                LessonDriver.builtIn(id).setup().rule().family(), _ -> id);
        if (CORE.contains(id)) {
          assertThat(CORE).as("before %s", id).contains(introduction, unit.lessons().getFirst());
        }
      }
    }
  }

  @Test
  @Tag("long")
  void usesNoTermThatOnlyALessonLeftOutHasDefined() {
    var known = new HashSet<String>();
    var missed = new HashSet<String>();
    for (var id : Course.LESSONS) {
      var lesson = LessonDriver.builtIn(id);
      var terms = CORE.contains(id) ? known : missed;
      lesson
          .summary()
          .terms()
          .forEach(it -> terms.add(it.name().in("en").toLowerCase(Locale.ROOT)));
      if (CORE.contains(id)) {
        var text = text(lesson);
        missed.stream().filter(term -> text.contains("called " + term)).forEach(known::add);
        assertThat(missed).as(id).noneMatch(term -> text.contains(term) && !known.contains(term));
      }
    }
  }

  private static String text(Lesson lesson) {
    var texts =
        new ArrayList<>(
            List.of(lesson.idea(), lesson.summary().question(), lesson.summary().answer()));
    for (var page : lesson.pages()) {
      texts.add(page.text());
      if (page.task() instanceof Page.Task.Question question) {
        texts.addAll(List.of(question.text(), question.reveal().text()));
        question.options().forEach(it -> texts.addAll(List.of(it.text(), it.feedback())));
      }
    }
    return texts.stream().map(it -> it.in("en")).toList().toString().toLowerCase(Locale.ROOT);
  }

  @Test
  @Tag("long")
  void manualGivesItsLength() throws IOException {
    int minutes = CORE.stream().map(LessonDriver::builtIn).mapToInt(Lesson::minutes).sum();
    assertThat(Files.readString(Path.of("docs/course.md")))
        .contains(CORE.size() + " lessons and takes " + minutes + " minutes");
  }
}
