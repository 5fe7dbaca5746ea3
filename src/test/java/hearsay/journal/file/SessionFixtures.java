package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;

/// Sessions and their files, for tests.
public final class SessionFixtures {
  private SessionFixtures() {}

  /// A journal of these events, a millisecond apart, that keeps some `capacity` of them.
  public static Journal journal(List<JournalEntry> entries, int capacity) {
    var clock = new AtomicLong();
    var journal = new Journal(() -> clock.getAndAdd(1_000_000), capacity);
    entries.forEach(entry -> journal.append(entry.event()));
    return journal;
  }

  static Journal journal(JournalEvent... events) {
    var clock = new AtomicLong();
    var journal = new Journal(() -> clock.getAndAdd(1_000_000));
    List.of(events).forEach(journal::append);
    return journal;
  }

  static Recording of(Journal journal) {
    return new Recording(
        journal,
        List.of(new Bookmark(journal.begin(), "the „beginning“")),
        Map.of("n1", new Recording.Position(0.1 + 0.2, 1e-17)),
        1_700_000_000_123L);
  }

  static byte[] packed(Recording session) throws IOException {
    var out = new ByteArrayOutputStream();
    RecordingWriter.write(
        out, session, session.journal().recordedUntil(session.journal().end()), part -> {});
    return out.toByteArray();
  }

  /// The lines of a session's file.
  static List<String> lines(Recording session) throws IOException {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(packed(session)))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  static Recording read(byte[] file) throws IOException, RecordingException {
    return new RecordingReader(RecordingFile.decompressed(new ByteArrayInputStream(file))).read();
  }

  static Recording read(List<String> lines) throws IOException, RecordingException {
    return read(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
  }

  /// The same entries, and the same to be seen everywhere.
  static void assertSame(Journal read, Journal written, int step) {
    assertThat(read.begin()).isEqualTo(written.begin());
    assertThat(read.end()).isEqualTo(written.end());
    int all = (int) (written.end() - written.begin());
    assertThat(read.read(0, all)).isEqualTo(written.read(0, all));
    assertThat(read.base()).isEqualTo(written.base());
    for (long position = written.begin(); position <= written.end(); position += step) {
      var snapshot = read.snapshotAt(position);
      assertThat(snapshot).isEqualTo(written.snapshotAt(position));
      assertThat(snapshot.groups()).isEqualTo(written.snapshotAt(position).groups());
      assertThat(Verdict.of(snapshot)).isEqualTo(Verdict.of(written.snapshotAt(position)));
    }
  }
}
