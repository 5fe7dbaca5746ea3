package hearsay.journal.file;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.FILE;
import static hearsay.base.text.Wording.RECORDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Rule;
import hearsay.journal.RandomStory;
import hearsay.journal.importer.RecordingLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionFileTest {
  @TempDir private Path directory;

  private final Recording session =
      SessionFixtures.of(
          SessionFixtures.journal(RandomStory.of(Rule.PN, 1, 3_000).entries(), 100_000));

  @Test
  @Tag("long")
  void aFileIsWrittenAndReadWithProgressFromZeroToOne() throws Exception {
    var file = directory.resolve("lesson.hearsay");
    var writing = new ArrayList<Double>();
    var reading = new ArrayList<Double>();

    RecordingFile.write(file, session, writing::add);
    var read = RecordingFile.read(file, reading::add);

    SessionFixtures.assertSame(read.journal(), session.journal(), 500);
    assertThat(writing).isSorted().allMatch(part -> part >= 0 && part <= 1).endsWith(1.0);
    assertThat(reading).isSorted().allMatch(part -> part >= 0 && part <= 1).endsWith(1.0);
    assertThat(files()).containsExactly(file);
  }

  @Test
  void whereNothingCanBeWrittenIsSaid() {
    var nowhere = directory.resolve("no/lesson.hearsay");

    assertThatThrownBy(() -> RecordingFile.write(nowhere, session, part -> {}))
        .isInstanceOf(IOException.class)
        .hasMessage(FILE.text("unwritable", nowhere, FILE.text("nowhere")));
    assertThatThrownBy(() -> RecordingFile.write(directory, session, part -> {}))
        .isInstanceOf(IOException.class)
        .hasMessage(FILE.text("unwritable", directory, FILE.text("directory")));
    assertThatThrownBy(() -> RecordingFile.read(nowhere, part -> {}))
        .isInstanceOf(IOException.class)
        .hasMessage(RECORDING.text("unreadable", nowhere, FILE.text("missing")));
    assertThatThrownBy(() -> RecordingFile.read(directory, part -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith(RECORDING.text("unreadable", directory, ""));
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(directory)) {
      return files.toList();
    }
  }

  @Test
  @Tag("long")
  void aPackedFileThatBreaksOffSaysWhere() throws Exception {
    var whole = SessionFixtures.packed(session);
    var file =
        Files.write(directory.resolve("half.hearsay"), Arrays.copyOf(whole, whole.length / 2));

    assertThatThrownBy(() -> RecordingLoader.read(file, part -> {}))
        .isInstanceOf(RecordingException.class)
        .hasMessageMatching(RECORDING.pattern("line", ANY, RECORDING.text("breaks_off")));
  }
}
