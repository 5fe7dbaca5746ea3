package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The YAML library reads 1,024 characters at a time, which can split a surrogate pair.
class EmojiInLessonTest {
  @ParameterizedTest
  @ValueSource(ints = {1022, 1023, 1024, 1025, 1026, 2047, 2048, 2049})
  void aLessonIsReadWithAnEmojiAtTheEndOfABuffer(int offset, @TempDir Path folder)
      throws IOException {
    var lesson = Files.readString(Path.of("assets/lessons/one-click.yaml"));
    var file = folder.resolve("one-click.yaml");
    Files.writeString(file, "#".repeat(offset) + "👍\n" + lesson);

    assertThat(LessonFile.read(file, 1).lesson()).isPresent();
  }
}
