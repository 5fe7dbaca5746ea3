package hearsay.ui.model.work;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.story.FileKind;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkFolderTest {
  private static final Path SAMPLE =
      Path.of("src/test/resources/hearsay/ui/model/attempts/format-1.work");
  private static final List<Dated> FACTS =
      List.of(fact(1, "a \"scene\"\nwith breaks"), fact(2, "Işık \uD800"), fact(3, "c"));

  @TempDir private Path directory;

  private static Dated fact(long millis, String name) {
    return new Dated(millis, new Fact(Fact.Kind.WATCHED, name));
  }

  @Test
  void storedSampleHasEveryKindOfEntry() throws IOException {
    var log = WorkLog.read(SAMPLE);
    var work = Work.NONE.with(log.entries());

    assertThat(log.damage()).isEmpty();
    assertThat(log.entries().stream().<Class<?>>map(it -> it.entry().getClass()).distinct())
        .containsExactlyInAnyOrder(Entry.class.getPermittedSubclasses());
    assertThat(work.hasPassed("one-click")).isTrue();
    assertThat(
            work.answered("crash-and-recover")
                .findFirst()
                .orElseThrow()
                .answers("")
                .pages()
                .get(2)
                .answer())
        .isEqualTo("25");
    assertThat(FileKind.of(Files.copy(SAMPLE, directory.resolve("renamed.txt"))))
        .isEqualTo(FileKind.PROGRESS);
  }

  @Test
  void anyDamagedByteCostsAtMostItsOwnEntryAndIsReported() throws IOException {
    var bytes = WorkLog.bytes(FACTS, true);
    for (int at = 0; at < bytes.length; at++) {
      var damaged = bytes.clone();
      damaged[at] = (byte) (at % 2 == 0 ? 0xff : 0);

      var log = WorkLog.read(Files.write(directory.resolve("a"), damaged));

      assertThat(log.entries()).as("byte %d", at).isSubsetOf(FACTS).hasSizeGreaterThan(1);
      assertThat(log.damage()).as("byte %d", at).isNotEmpty();
    }
  }

  @Test
  void entriesThatFollowACutOffOneAreRead() throws IOException {
    var first = WorkLog.bytes(FACTS.subList(0, 2), true);
    var file = Files.write(directory.resolve("a"), Arrays.copyOf(first, first.length - 9));
    Files.write(file, WorkLog.bytes(FACTS.subList(2, 3), false), StandardOpenOption.APPEND);

    assertThat(WorkLog.read(file).entries()).containsExactlyInAnyOrder(FACTS.get(0), FACTS.get(2));
  }
}
