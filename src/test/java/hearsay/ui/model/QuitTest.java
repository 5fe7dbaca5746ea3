package hearsay.ui.model;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.recording.Recordings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The window is closed while a slow disk is written to.
class QuitTest {
  private final Semaphore disk = new Semaphore(0);
  private final AtomicInteger quits = new AtomicInteger();
  private PulsedLab lab;
  private Recordings sessions;

  @TempDir private Path directory;

  @BeforeEach
  void beginToWrite() throws IOException {
    lab = new PulsedLab();
    sessions = lab.model().recordings();
    sessions.export(
        directory.resolve("slow.csv"),
        progress -> {
          disk.acquireUninterruptibly();
          return "";
        });
  }

  @AfterEach
  void stop() {
    disk.release();
    lab.close();
  }

  @Test
  void itSaysThatItWaitsAndClosesOnceWhenAllIsWritten() {
    sessions.save(directory.resolve("run"), file -> {});

    assertThat(mayQuit()).isFalse();
    assertThat(mayQuit()).as("by a double click").isFalse();
    lab.pulse();
    assertThat(sessions.progressProperty().get()).matches(LAB.pattern("progress.quit", ANY));
    assertThat(quits).hasValue(0);

    finish();
    assertThat(quits).hasValue(1);
    assertThat(directory.resolve("run.hearsay")).isNotEmptyFile();
  }

  @Test
  void itStaysToTellOfAFileThatCouldNotBeWritten() {
    sessions.save(directory.resolve("nowhere/run"), file -> {});
    sessions.save(directory.resolve("run"), file -> {});
    mayQuit();

    finish();

    assertThat(quits).hasValue(0);
    assertThat(lab.model().notices().shown()).isNotEmpty();
  }

  @Test
  void whoCancelsKeepsTheWindowAndCanCloseItThoughTheDiskHangs() {
    sessions.save(directory.resolve("run"), file -> {});
    mayQuit();

    sessions.cancel();
    lab.pulse();
    assertThat(sessions.progressProperty().get()).startsWith(LAB.text("progress.cancelled"));
    assertThat(mayQuit()).as("another file waits").isFalse();
    sessions.cancel();
    assertThat(mayQuit()).isTrue();

    finish();
    assertThat(quits).hasValue(0);
  }

  @Test
  void notesWrittenMeanwhileAreAskedAbout() {
    mayQuit();
    lab.model().timeline().bookmarkModel().put(1, "one");

    finish();

    assertThat(quits).hasValue(0);
    assertThat(lab.model().gate().confirmation().questionProperty().get())
        .contains(LAB.text("unsaved.bookmarks"));
  }

  private boolean mayQuit() {
    return lab.model().run().mayQuit(quits::incrementAndGet);
  }

  private void finish() {
    disk.release();
    lab.until(() -> sessions.progressProperty().get().isEmpty());
  }
}
