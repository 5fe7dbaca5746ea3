package hearsay.engine.wal;

import static hearsay.engine.wal.Logs.OWN;
import static hearsay.engine.wal.Logs.begun;
import static hearsay.engine.wal.Logs.newest;
import static hearsay.engine.wal.Logs.own;
import static hearsay.engine.wal.Logs.recoveredState;
import static hearsay.engine.wal.Logs.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.wal.Log.Appended;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody takes a log's files away while it is in use: nothing is promised that the next start
/// will not find.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes files that are open")
class LossTest {
  @TempDir Path directory;

  private final FaultyDisk disk = new FaultyDisk();
  private Path home;
  private WriteAheadLog log;

  @BeforeEach
  void begin() {
    home = directory.resolve("log");
    log = begun(small(home), disk);
    log.append(OWN, own(1));
  }

  @Test
  void withoutItsDirectoryALogTakesNothingAndSaysSo() {
    assertThat(log.permanentFailure()).isEmpty();
    Backup.delete(home);
    outliveTheLease();

    assertThat(log.append(OWN, own(2))).isNotInstanceOf(Appended.Durable.class);
    assertThat(log.append(OWN, own(2)))
        .isEqualTo(new Appended.NotWritten(log.permanentFailure().orElseThrow()));
    assertThat(log.permanentFailure().orElseThrow()).contains(home + " was removed");
    assertThat(log.close(OWN, own(1))).as("the last snapshot is on disk").isFalse();
    assertThat(home).doesNotExist();
  }

  @Test
  void aLogWhoseLockIsAnothersLeavesTheFilesToIt() throws IOException {
    Files.delete(home.resolve(DirectoryLock.FILE));
    Files.createFile(home.resolve(DirectoryLock.FILE));
    var file = newest(home);
    outliveTheLease();

    assertThat(log.append(OWN, own(2))).isNotInstanceOf(Appended.Durable.class);
    assertThat(log.append(OWN, own(2))).isInstanceOf(Appended.NotWritten.class);
    assertThat(log.close(OWN, own(1))).isFalse();

    assertThat(newest(home)).isEqualTo(file);
  }

  @Test
  void whatGoesWhileTheDiskIsWaitedForIsNoticedBeforeThePromise() {
    disk.duringForce(() -> {
      Backup.delete(home);
      outliveTheLease();
    });

    assertThat(log.append(OWN, own(2))).isInstanceOf(Appended.Unknown.class);
    assertThat(log.append(OWN, own(2))).isInstanceOf(Appended.NotWritten.class);
    log.abandon();
  }

  @Test
  void whoTakesTheLockWhileTheDiskIsWaitedForIsNoticedBeforeThePromise() {
    disk.duringForce(() -> {
      delete(home.resolve(DirectoryLock.FILE));
      outliveTheLease();
    });

    assertThat(log.append(OWN, own(2))).isInstanceOf(Appended.Unknown.class);
    log.abandon();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSegmentThatGoesWhileItIsWrittenToIsFollowedByOneThatHoldsAll(boolean isReplaced) {
    log.append(OWN, Logs.state(1, 9));
    disk.duringForce(() -> {
      takeSegment(isReplaced);
      outliveTheLease();
    });

    assertThat(log.append(OWN, own(2))).isInstanceOf(Appended.Unknown.class);
    assertThat(log.append(OWN, own(3))).isEqualTo(new Appended.Durable());
    log.abandon();

    assertThat(recoveredState(small(home))).isEqualTo(Logs.state(3, 9));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSegmentThatWentWhileTheLogRestedIsMissedByNobody(boolean isReplaced) {
    log.append(OWN, Logs.state(1, 9));
    takeSegment(isReplaced);
    outliveTheLease();

    assertThat(log.append(OWN, own(2))).isEqualTo(new Appended.Durable());
    log.abandon();

    assertThat(recoveredState(small(home))).isEqualTo(Logs.state(2, 9));
  }

  /// Deletes the newest segment, or puts a copy in its place as `rsync` does.
  private void takeSegment(boolean isReplaced) {
    var segment = newest(home);
    try {
      if (isReplaced) {
        // Elsewhere a file that is open can't be replaced.
        assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("posix"));
        var copy = Files.copy(segment, directory.resolve("copy"));
        Files.move(copy, segment, StandardCopyOption.REPLACE_EXISTING);
      } else {
        Files.delete(segment);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void onlyTheOwnerMayLookIntoALog() throws IOException {
    assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("posix"));

    assertThat(rights(home)).isEqualTo("rwx------");
    assertThat(rights(newest(home))).isEqualTo("rw-------");
    assertThat(rights(home.resolve(DirectoryLock.FILE))).isEqualTo("rw-------");
    log.abandon();
  }

  private static void outliveTheLease() {
    long since = System.nanoTime();
    await().until(() -> System.nanoTime() - since > WriteAheadLog.LEASE_NANOS);
  }

  private static String rights(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  private static void delete(Path file) {
    try {
      Files.delete(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
