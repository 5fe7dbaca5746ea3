package hearsay.engine.wal;

import static hearsay.engine.wal.Logs.OWN;
import static hearsay.engine.wal.Logs.begun;
import static hearsay.engine.wal.Logs.own;
import static hearsay.engine.wal.Logs.segments;
import static hearsay.engine.wal.Logs.small;
import static hearsay.engine.wal.Logs.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.wal.format.RecordWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// At every byte of a log of two segments. The older one is there as after a crash between the
/// making of the newer and its own deletion. However it is damaged: either it is refused, or all
/// that was acknowledged is there, or the node counts on as another, below whom nothing can hide.
class DamageTest {
  private static final int RECORDS = 75;
  private static final int SEEDS = Integer.getInteger("hearsay.damage.seeds", 2_000);

  @TempDir Path directory;

  /// Every state that was ever acknowledged, the empty one included.
  private final Set<CounterState> history = new HashSet<>();

  private FilesInMemory files;
  private Path older;
  private Path newest;
  private byte[] whole;
  private int contentBytes;

  @BeforeEach
  void writeALog() throws IOException {
    var disk = new FaultyDisk();
    var log = begun(small(directory), disk);
    disk.failDeletes();
    history.add(PnCounter.empty());
    for (int i = 1; i <= RECORDS; i++) {
      var state = i % 7 == 0 ? state(i, i) : own(i);
      log.append(OWN, state);
      history.add(state(i, i - i % 7));
    }
    log.abandon();
    assertThat(segments(directory)).as("the log has two segments").hasSize(2);
    older = segments(directory).getFirst();
    newest = segments(directory).getLast();
    whole = Files.readAllBytes(newest);
    contentBytes = whole.length;
    while (whole[contentBytes - 1] == 0) {
      contentBytes--;
    }
    files = new FilesInMemory(disk.stat(newest));
    files.put(older.getFileName().toString(), Files.readAllBytes(older));
    put(whole);
  }

  @Test
  void cutAnywhereItGivesAPrefixOfTheHistoryOrRefuses() {
    for (int at = 0; at < whole.length; at++) {
      put(Arrays.copyOf(whole, at));

      check("cut at " + at);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0x01, 0x02, 0x04, 0x08, 0x10, 0x20, 0x40, 0x80, 0x55, 0xff})
  @Tag("long")
  void flippedAnywhereItGivesAPrefixOfTheHistoryOrRefuses(int bits) {
    for (int at = 0; at < whole.length; at++) {
      var flipped = whole.clone();
      flipped[at] ^= (byte) bits;
      put(flipped);

      check("bits %x flipped at %d".formatted(bits, at));
    }
  }

  @Test
  void damageToAnOlderSegmentDoesNotMatter() throws IOException {
    var bytes = Files.readAllBytes(older);
    for (int at = 0; at < bytes.length; at++) {
      var flipped = bytes.clone();
      flipped[at] ^= 0x10;
      files.put(older.getFileName().toString(), flipped);

      assertThat(read().state()).isEqualTo(state(RECORDS, 70));
    }
  }

  @Test
  void damageBeforeTheLastRecordIsRefusedByNameAndPlace() throws IOException {
    var flipped = whole.clone();
    flipped[contentBytes / 2] ^= 1;
    Files.write(newest, flipped);

    assertThatThrownBy(() -> WriteAheadLog.open(small(directory)))
        .isInstanceOf(WalException.class)
        .hasMessageContaining(newest.toString())
        .hasMessageContaining("at offset")
        .hasMessageContaining("does not match its checksum")
        .hasMessageContaining("--repair");
    assertThat(Files.readAllBytes(newest)).as("the file is untouched").isEqualTo(flipped);
  }

  /// From nowhere on is a log that was wiped out taken for a whole one.
  @Test
  void wipedOutFromAnywhereOnItGivesAPrefixOfTheHistoryOrRefuses() {
    for (int at = 0; at < contentBytes; at++) {
      var wiped = whole.clone();
      Arrays.fill(wiped, at, whole.length, (byte) 0);
      put(wiped);

      check("zeros from %d on".formatted(at));
    }
  }

  @Test
  void whateverIsDoneToItTheNodeKnowsAllOrCountsOnAsAnother() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      var random = new Random(seed);
      var damaged = whole.clone();
      for (int blow = random.nextInt(3); blow >= 0; blow--) {
        damaged = hit(damaged, random);
      }
      put(damaged);

      check("seed " + seed);
    }
  }

  private byte[] hit(byte[] bytes, Random random) {
    // Most of it near the end, where the doubt is.
    int at = Math.max(0, contentBytes - random.nextInt(random.nextBoolean() ? 200 : contentBytes));
    int to = Math.min(bytes.length, at + 1 + random.nextInt(random.nextBoolean() ? 8 : 1_024));
    if (at >= to) {
      return bytes;
    }
    switch (random.nextInt(5)) {
      case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
      case 1 -> Arrays.fill(bytes, at, to, (byte) 0);
      case 2 -> Arrays.fill(bytes, at, to, (byte) random.nextInt(256));
      case 3 ->
          System.arraycopy(bytes, random.nextInt(bytes.length - to + at + 1), bytes, at, to - at);
      default -> {
        return Arrays.copyOf(bytes, at);
      }
    }
    return bytes;
  }

  @Test
  void aDamagedLastRecordIsSaidToBeOne() {
    var flipped = whole.clone();
    flipped[contentBytes - RecordWriter.END_BYTES - 10] ^= 1;
    put(flipped);

    assertThat(read().dropped())
        .contains("a record that was damaged, most likely after it was written");
    assertThat(read().state()).isEqualTo(state(RECORDS - 1, 70));
    assertThat(read().actor()).isEmpty();
  }

  @Test
  void garbageInTheTailIsDroppedAndSaid() {
    var random = new Random(5);
    for (int round = 0; round < 200; round++) {
      var garbage = whole.clone();
      int from = contentBytes + 8 + random.nextInt(whole.length - contentBytes - 300);
      for (int i = from; i < from + 256; i++) {
        garbage[i] = (byte) random.nextInt(256);
      }
      put(garbage);

      var recovery = read();

      assertThat(recovery.state()).as("round %d", round).isEqualTo(state(RECORDS, 70));
      assertThat(recovery.dropped()).contains(newest.getFileName().toString());
    }
  }

  @Test
  void aFileOfZerosOrOfAnythingElseIsRefused() throws IOException {
    Files.write(newest, new byte[4_096]);
    assertThatThrownBy(() -> WriteAheadLog.open(small(directory)))
        .isInstanceOf(WalException.class)
        .hasMessageContaining("header is not a Hearsay log");

    Files.write(newest, new byte[0]);
    assertThatThrownBy(() -> WriteAheadLog.open(small(directory)))
        .isInstanceOf(WalException.class)
        .hasMessageContaining("header is missing");
  }

  private void check(String damage) {
    try {
      var recovery = read();
      assertThat(history).as(damage).contains(recovery.state());
      if (recovery.actor().isPresent()) {
        assertThat(recovery.state()).as(damage).isEqualTo(state(RECORDS, 70));
      } else {
        assertThat(recovery.dropped()).as(damage).isNotEmpty();
      }
    } catch (WalException refused) {
      assertThat(refused).as(damage).hasMessageContaining(newest.toString());
    } catch (RuntimeException other) {
      fail(damage, other);
    }
  }

  private void put(byte[] bytes) {
    files.put(newest.getFileName().toString(), bytes);
  }

  private Recovery read() {
    var log = WriteAheadLog.open(small(directory), files);
    log.abandon();
    return log.recovery();
  }
}
