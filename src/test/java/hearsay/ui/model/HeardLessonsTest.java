package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonLibrary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each lesson as somebody hears it who sees nothing. Read them like pictures: what repeats itself,
/// or can't be understood without looking, is a mistake of the lesson.
///
/// Left out is what differs from run to run: how news travels, and what a node says just then.
/// After a change that is meant, `-Dwrite=yes` writes them anew; read the difference.
@Tag("long")
class HeardLessonsTest {
  private static final Path FOLDER = Path.of("src/test/resources/hearsay/ui/model/heard");
  private static final int AT_ONCE = 6;
  private static final LessonLibrary LIBRARY = LessonLibrary.open();
  private static final ExecutorService CLASSROOMS = Executors.newFixedThreadPool(AT_ONCE);
  private static final Map<String, Future<String>> HEARD = new TreeMap<>();

  static List<String> lessons() {
    return LIBRARY.ids();
  }

  @BeforeAll
  static void play() {
    for (var id : lessons()) {
      var lesson = LIBRARY.find(id, 1).orElseThrow().lesson().orElseThrow();
      HEARD.put(id, CLASSROOMS.submit(() -> Listener.listenTo(lesson)));
    }
  }

  @AfterAll
  static void stop() {
    CLASSROOMS.shutdownNow();
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void lessonIsHeardAsItIsWritten(String id) throws Exception {
    var file = FOLDER.resolve(id + ".txt");

    var heard = HEARD.get(id).get();

    if (!Files.exists(file)) {
      assertThat(heard).isNotBlank(); // played to its end; only a few lessons are approved
    } else if (System.getProperty("write") != null) {
      Files.writeString(file, heard);
    } else {
      assertThat(heard).isEqualTo(Files.readString(file).replace("\r\n", "\n"));
    }
  }
}
