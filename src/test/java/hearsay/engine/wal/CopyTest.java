package hearsay.engine.wal;

import static hearsay.engine.wal.Logs.OWN;
import static hearsay.engine.wal.Logs.begun;
import static hearsay.engine.wal.Logs.newest;
import static hearsay.engine.wal.Logs.own;
import static hearsay.engine.wal.Logs.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.wal.format.LastWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever way an older or a second log gets into a directory, a node that goes on from it counts
/// under an actor of its own, or what it counts would hide below what its peers remember.
class CopyTest {
  private static final ActorId SECOND = new ActorId("n1", 0xc3);

  @TempDir Path directory;

  private final FaultyDisk disk = new FaultyDisk();
  private Path original;
  private Path elsewhere;

  @BeforeEach
  void writeALog() {
    original = directory.resolve("original");
    elsewhere = directory.resolve("elsewhere");
    var log = begun(small(original), disk);
    log.append(OWN, own(5));
    log.abandon();
  }

  @Test
  void aCopyHasTheHistoryAndNeedsAnActorOfItsOwn() {
    Backup.copy(original, elsewhere);

    assertThat(recovered(elsewhere).isCopy()).isTrue();
    assertThat(recovered(elsewhere).actor()).isEmpty();
    assertThat(recovered(elsewhere).state()).isEqualTo(own(5));
    assertThat(recovered(original).isCopy()).isFalse();
    assertThat(recovered(original).actor()).contains(OWN);
  }

  @Test
  void aCopyMadeWhileTheLogIsWrittenToIsACopy() throws IOException {
    assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("unix"));
    var log = begun(small(original), Disk.real());
    log.append(OWN, own(6));
    Backup.copy(original, elsewhere);
    log.append(OWN, own(7));
    log.abandon();

    assertThat(Logs.recovered(small(elsewhere)).actor()).isEmpty();
    assertThat(Logs.recovered(small(original)).actor()).contains(OWN);
  }

  @Test
  void aFileThatIsOlderThanItsLastWriteIsACopy() {
    var last = new LastWrite(10_000, 7, 1, false);

    assertThat(last.isLastIn(7, 1, 10_000 - LastWrite.TOLERANCE_MILLIS)).isTrue();
    assertThat(last.isLastIn(7, 1, 10_000 - LastWrite.TOLERANCE_MILLIS - 1)).isFalse();
  }

  @Test
  void aCopyThatHasBegunIsALogOfItsOwn() {
    Backup.copy(original, elsewhere);
    var log = WriteAheadLog.open(small(elsewhere), disk);
    log.begin(SECOND, log.recovery().state());
    log.abandon();

    assertThat(recovered(elsewhere).isCopy()).isFalse();
    assertThat(recovered(elsewhere).actor()).contains(SECOND);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers and ctime")
  void aBackupPutBackInPlaceOfTheOriginalIsACopy() {
    Backup.copy(original, elsewhere);
    Backup.delete(original);
    Backup.copy(elsewhere, original);

    assertThat(recovered(original).actor()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers and ctime")
  void aBackupWrittenOverTheSameFilesIsACopy(boolean isGraceful) throws IOException {
    var log = begun(small(original), disk);
    Backup.copy(original, elsewhere);
    log.append(OWN, own(6));
    if (isGraceful) {
      log.close(OWN, own(6));
    } else {
      log.abandon();
    }
    var before = disk.stat(newest(original));

    Backup.copyOver(elsewhere, original);
    disk.forget();

    if (!isGraceful) {
      assertThat(disk.stat(newest(original)).inode()).isEqualTo(before.inode());
      assertThat(recovered(original).state()).as("what the backup held").isEqualTo(own(5));
      assertThat(recovered(original).actor()).isEmpty();
    } else {
      assertThat(recovered(original).state()).as("the newer one counts").isEqualTo(own(6));
    }
  }

  @Test
  void aDiskSetBackUnderARunningLogNeedsANewActor() throws IOException {
    var log = begun(small(original), disk);
    var image = disk.image(original);
    log.append(OWN, own(6));
    log.abandon();

    disk.setBack(original, image);

    assertThat(recovered(original).isCopy()).as("the files tell nothing").isFalse();
    assertThat(recovered(original).mayBeRolledBack()).isTrue();
    assertThat(recovered(original).state()).isEqualTo(own(5));
    assertThat(recovered(original).actor()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whereTheMachineStartedAnewOnlyALogThatWasClosedKeepsItsActor(boolean isGraceful) {
    var log = begun(small(original), disk);
    if (isGraceful) {
      log.close(OWN, own(5));
    } else {
      log.abandon();
    }

    disk.startMachine();

    assertThat(recovered(original).state()).isEqualTo(own(5));
    assertThat(recovered(original).actor().isPresent()).isEqualTo(isGraceful);
  }

  @Test
  void linuxSaysWhenTheMachineStarted() {
    assumeTrue(Files.exists(Path.of("/proc/stat")));

    assertThat(Disk.real().bootMillis()).isBetween(1L, System.currentTimeMillis());
  }

  @Test
  void aSegmentAloneIsACopy() throws IOException {
    Files.createDirectory(elsewhere);
    Files.copy(newest(original), elsewhere.resolve(newest(original).getFileName()));

    assertThat(recovered(elsewhere).actor()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHardLinkToASegmentThatWasFollowedIsACopy(boolean isGraceful) throws IOException {
    if (isGraceful) {
      begun(small(original), disk).close(OWN, own(5));
    }
    Files.createDirectory(elsewhere);
    Files.createLink(elsewhere.resolve(newest(original).getFileName()), newest(original));
    var log = begun(small(original), disk);
    log.append(OWN, own(6));
    log.abandon();

    assertThat(recovered(elsewhere).state()).isEqualTo(own(5));
    assertThat(recovered(elsewhere).actor()).isEmpty();
    assertThat(recovered(original).actor()).contains(OWN);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers and ctime")
  void aDirectoryThatWasRenamedIsTheSame() throws IOException {
    Files.move(original, elsewhere);

    assertThat(recovered(elsewhere).actor()).contains(OWN);
  }

  @Test
  void ownerAndRightsMayBeSetAnewAfterAGracefulEnd() throws IOException {
    assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("posix"));
    begun(small(original), disk).close(OWN, own(5));

    Files.setPosixFilePermissions(newest(original), PosixFilePermissions.fromString("rw-r-----"));
    disk.forget();

    assertThat(recovered(original).actor()).contains(OWN);
  }

  private Recovery recovered(Path place) {
    var log = WriteAheadLog.open(small(place), disk);
    log.abandon();
    return log.recovery();
  }
}
