package hearsay.base.file;

import static hearsay.base.platform.OperatingSystem.LINUX;
import static hearsay.base.platform.OperatingSystem.MAC;
import static hearsay.base.platform.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HeldFilesTest {
  private static final String DONE = "done";

  private final IOException denied = new AccessDeniedException("a");
  private int attempts;

  /// Returns the result or the exception of an operation that succeeds after these failures.
  private Object outcome(OperatingSystem system, List<IOException> failures) {
    var left = new ArrayDeque<>(failures);
    HeldFiles.Attempt<String> operation =
        () -> {
          attempts++;
          if (left.isEmpty()) {
            return DONE;
          }
          throw left.remove();
        };
    var outcomes = new ArrayList<Object>();
    system.simulate(() -> {
      try {
        outcomes.add(HeldFiles.retry(operation));
      } catch (IOException e) {
        outcomes.add(e);
      }
    });
    return outcomes.getFirst();
  }

  @Test
  void onWindowsAnOperationSucceedsOnceTheFileIsReleased() {
    var inUse = new FileSystemException("a", "b", "used by another process");

    assertThat(outcome(WINDOWS, List.of(denied, inUse, new DirectoryNotEmptyException("a"))))
        .isEqualTo(DONE);
    assertThat(attempts).isEqualTo(4);
  }

  @Test
  @Tag("long")
  void aLastingFailureIsThrownAfterTheLastAttempt() {
    assertThat(outcome(WINDOWS, Collections.nCopies(HeldFiles.MAX_ATTEMPTS, denied)))
        .isSameAs(denied);
    assertThat(attempts).isEqualTo(HeldFiles.MAX_ATTEMPTS);
  }

  @Test
  void aFailureThatWaitingCannotCureIsThrownAtOnce() {
    assertThat(
            List.of(
                new NoSuchFileException("a"),
                new FileAlreadyExistsException("a"),
                new IOException("disk full")))
        .allSatisfy(it -> assertThat(outcome(WINDOWS, List.of(it))).isSameAs(it));
    assertThat(outcome(LINUX, List.of(denied))).isSameAs(denied);
    assertThat(outcome(MAC, List.of(denied))).isSameAs(denied);
  }

  @Test
  void anInterruptEndsTheWaitAndIsKept() {
    Thread.currentThread().interrupt();
    var outcome = outcome(WINDOWS, List.of(denied));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(outcome).isSameAs(denied);
  }
}
