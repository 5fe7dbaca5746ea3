package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.file.LessonLibrary.UnknownLesson;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LessonTitlesTest {
  private static final Texts TEXTS = Texts.of(LessonLibrary.class, "library");
  private static final LessonLibrary LIBRARY =
      new LessonLibrary(
          Map.of(
              "fifo", lesson("{en: \"Isn’t FIFO enough?\", de: Große Lamport-Uhren, tr: İki sıra}"),
              "one", lesson("{en: Twins, de: FIFO}"),
              "two", lesson("{en: Second, de: twins}")));

  private static String lesson(String title) {
    return "format: 1\nid: x\nminutes: 1\nidea: Look.\nsteps: [{say: Look.}]\ntitle: " + title;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "fifo | fifo",
        "FIFO | one",
        "isn't  fifo enough | fifo",
        "“Isn’t FIFO enough?” | fifo",
        "GROSSE LAMPORT–UHREN | fifo",
        "große lamport uhren | fifo",
        "İKİ SIRA | fifo",
        "iki sira | fifo"
      })
  void titleIsFoundAsPeopleTypeIt(String name, String id) throws UnknownLesson {
    assertThat(LIBRARY.idOf(name)).isEqualTo(id);
  }

  @ParameterizedTest
  @CsvSource({
    "twins, ambiguous, 'one, two'",
    "secnod, near, two",
    "./second, near, two",
    "?, none, ''"
  })
  void otherNamesAreRefusedWithWhatExists(String name, String key, String ids) {
    assertThatThrownBy(() -> LIBRARY.idOf(name)).hasMessage(TEXTS.get(key, name, ids));
  }

  @Test
  @Tag("long")
  void noTwoBundledLessonsShareATitle() {
    var library = LessonLibrary.open();
    var titles =
        library.ids().stream()
            .map(id -> library.find(id, 1).orElseThrow().lesson().orElseThrow().title())
            .flatMap(title ->
                title.byLanguage().values().stream().map(LessonLibrary::folded).distinct());

    assertThat(titles).hasSizeGreaterThan(library.ids().size()).doesNotHaveDuplicates();
  }
}
