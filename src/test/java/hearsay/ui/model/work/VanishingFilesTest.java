package hearsay.ui.model.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Other programs rename, hide and restore the files of a student's work.
class VanishingFilesTest {
  @TempDir private Path directory;
  private final List<String> heard = new ArrayList<>();
  private final List<StudentWork> windows = new ArrayList<>();
  private Path folder;

  @BeforeEach
  void placeFolder() {
    folder = directory.resolve("work");
  }

  @AfterEach
  void close() {
    windows.forEach(StudentWork::close);
  }

  private StudentWork open() {
    var work = new StudentWork();
    work.setOnErased(() -> heard.add("erased"));
    work.setListener(
        new StudentWork.Listener() {
          @Override
          public void onDamaged() {
            heard.add("damaged");
          }

          @Override
          public void onUnread(String reason) {
            heard.add("unread");
          }
        });
    work.openAndRead(new WorkFolder(folder));
    windows.add(work);
    return work;
  }

  private static void settle(StudentWork work) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          work.onFrame(0);
          return !work.hasJob();
        });
  }

  private static void watch(StudentWork work, String scene) {
    work.add(new Fact(Fact.Kind.WATCHED, scene));
    settle(work);
  }

  private static void refresh(StudentWork work) {
    work.refresh();
    settle(work);
  }

  private List<String> stored() throws IOException {
    return Work.NONE.with(new WorkFolder(folder).read().entries()).entries().reversed().stream()
        .map(it -> ((Fact) it.entry()).name())
        .toList();
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(folder)) {
      return files.toList();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "renamed, focus", "hidden, focus", "emptied, focus", "moved, focus",
    "hidden, answer", "emptied, answer", "moved, answer", "hidden, quit"
  })
  void windowSavesAgainWhatHasVanished(String accident, String occasion) throws IOException {
    watch(open(), "earlier");
    var work = open();
    watch(work, "own");

    for (var file : files()) {
      switch (accident) {
        case "renamed" -> Files.move(file, Path.of(file + " (conflicted copy).work"));
        case "hidden" -> Files.move(file, Path.of(file + ".icloud"));
        case "emptied" -> Files.writeString(file, "");
        default -> {}
      }
    }
    if (accident.equals("moved")) {
      Files.move(folder, directory.resolve("elsewhere"));
    }
    switch (occasion) {
      case "focus" -> refresh(work);
      case "answer" -> watch(work, "next");
      default -> work.close();
    }

    assertThat(stored()).startsWith("earlier", "own");
    assertThat(heard).isEmpty();
  }

  @Test
  void restoredFileReplacesNoLaterWork() throws IOException {
    var work = open();
    watch(work, "before");
    var file = files().getFirst();
    var hidden = Files.move(file, directory.resolve("hidden"));
    watch(work, "after");
    work.close();

    Files.move(hidden, file, StandardCopyOption.REPLACE_EXISTING);

    assertThat(stored()).containsExactly("before", "after");
  }

  @Test
  void erasureReachesTheOtherWindowOnceAndLeavesNoCopy() throws IOException {
    var other = open();
    other.addAll(List.of(new Dated(1, new Fact(Fact.Kind.WATCHED, "old"))));
    settle(other);
    Files.copy(files().getFirst(), folder.resolve("a.work.bak"));
    var one = open();

    one.erase();
    settle(one);
    watch(one, "new");
    refresh(one);
    refresh(other);
    refresh(other);

    assertThat(heard).containsExactly("erased");
    assertThat(other.get().entries()).isEqualTo(one.get().entries());
    assertThat(stored()).containsExactly("new");
    assertThat(folder.resolve("a.work.bak")).doesNotExist();
  }

  @Test
  void quittingDoesNotBringErasedWorkBack() throws IOException {
    var other = open();
    watch(other, "old");
    var one = open();
    one.erase();
    settle(one);

    other.close();

    assertThat(stored()).isEmpty();
  }

  @Test
  void oldErasureThatComesBackErasesNothing() throws IOException {
    var work = open();
    watch(work, "kept");

    Files.createFile(folder.resolve("erased-1000"));
    refresh(work);

    assertThat(heard).isEmpty();
    assertThat(work.get().hasAny()).isTrue();
  }

  @Test
  void unreadableFileIsReportedEachTime() throws IOException {
    var unreadable = Files.createDirectories(folder.resolve("a.work"));

    refresh(open());
    var later = open();
    Files.delete(unreadable);
    refresh(later);

    assertThat(heard).containsExactly("unread", "unread", "unread");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
  void driveThatIsNotConnectedIsReported() throws IOException {
    Files.createSymbolicLink(folder, directory.resolve("drive"));

    open();

    assertThat(heard).containsExactly("unread");
  }

  @Test
  void companionFileOfMacOsIsNoDamage() throws IOException {
    Files.write(Files.createDirectory(folder).resolve("._a.work"), new byte[] {0, 5, 22, 7});

    open();

    assertThat(heard).isEmpty();
  }
}
