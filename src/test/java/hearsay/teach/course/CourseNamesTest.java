package hearsay.teach.course;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.teach.lesson.file.LessonLibrary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CourseNamesTest {
  @ParameterizedTest
  @CsvSource({
    "3, merging",
    "03, merging",
    "3., merging",
    "Topic 13, causal",
    "3. Merging counters: CRDTs, merging",
    "Konu 3: Sayaçları birleştirme: CRDT, merging",
    "zahler zusammenfuhren crdts, merging",
    "4. Merging counters: CRDTs,",
    "0,",
    "14,",
    "-3,",
    "1-3,",
    "1.3,",
    "'1,3',",
    "3.yaml,",
    "'',"
  })
  void topicIsNamedByItsNumberOrTitleOrBoth(String name, String id) {
    assertThat(CourseNames.topic(name).map(CourseTopic::id).orElse(null)).isEqualTo(id);
  }

  @Test
  void eachTitleNamesItsTopicInEachLanguage() {
    for (var topic : Course.TOPICS) {
      for (var language : Language.ALL) {
        assertThat(CourseNames.topic(Language.in(language, topic::title))).contains(topic);
      }
    }
  }

  @Test
  @Tag("long")
  void noTopicTakesTheNameOrTitleOfAnotherLesson() {
    var library = LessonLibrary.open();
    for (var id : library.ids()) {
      var titles = library.find(id, 1).orElseThrow().lesson().orElseThrow().title().byLanguage();

      assertThat(CourseNames.topic(id).map(CourseTopic::lesson).orElse(id)).isEqualTo(id);
      assertThat(titles.values())
          .allMatch(it -> CourseNames.topic(it).map(CourseTopic::lesson).orElse(id).equals(id));
    }
  }
}
