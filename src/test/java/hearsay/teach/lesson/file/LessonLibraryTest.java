package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LessonLibraryTest {
  private final LessonLibrary library = LessonLibrary.open();

  @Test
  void everyLessonOfTheProjectIsThere() throws IOException {
    try (var files = Files.list(Path.of("assets", "lessons"))) {
      var names =
          files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".yaml"));

      assertThat(library.ids().stream().map(id -> id + ".yaml"))
          .containsExactlyInAnyOrderElementsOf(names.toList());
    }
  }

  @Test
  @Tag("long")
  void everyLessonIsWithoutMistakeInEachOfItsVariantsAndSpeaksEveryLanguage() throws IOException {
    assertThat(library.ids()).isNotEmpty();
    for (var id : library.ids()) {
      var name = id + ".yaml";
      var text = Files.readString(Path.of("assets", "lessons", name));

      assertThat(LessonCheck.read(text, name)).isEmpty();
      assertThat(library.find(id, 1).orElseThrow().lesson().orElseThrow().title().byLanguage())
          .containsOnlyKeys(Language.ALL.stream().map(Locale::getLanguage).toList());
    }
  }

  @Test
  void anUnknownIdFindsNothing() {
    assertThat(library.find("no-such-lesson", 1)).isEmpty();
  }
}
