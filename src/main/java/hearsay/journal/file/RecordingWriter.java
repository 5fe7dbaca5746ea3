package hearsay.journal.file;

import hearsay.journal.Journal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.DoubleConsumer;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.ObjectWriter;

/// A single-use writer for the format described in [RecordingFile].
final class RecordingWriter {
  private static final int CHUNK = 1_024;
  private static final int BUFFER_BYTES = 1 << 16;

  private final StateTable states = new StateTable();
  private final ObjectWriter json =
      RecordingJson.MAPPER.writer().withAttribute(StateTable.class, states);
  private final OutputStream out;

  private RecordingWriter(OutputStream out) {
    this.out = out;
  }

  /// Writes the recording. `journal` must be a read-only copy of the recording's journal.
  static void write(
      OutputStream file, Recording recording, Journal journal, DoubleConsumer progress)
      throws IOException {
    var packed = new GZIPOutputStream(file, BUFFER_BYTES);
    new RecordingWriter(packed).write(recording, journal, progress);
    packed.finish();
  }

  private void write(Recording recording, Journal journal, DoubleConsumer progress)
      throws IOException {
    var header = RecordingHeader.of(recording, journal);
    line(header);
    if (header.begin() > 0) {
      line(new RecordingLine.Base(BroadcastTreeLimit.apply(journal.base())));
    }
    for (long next = header.begin(); next < journal.end(); next += CHUNK) {
      progress.accept((double) (next - header.begin()) / header.entries());
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("writing was cancelled");
      }
      for (var entry : journal.read(next, CHUNK)) {
        line(entry);
      }
    }
    line(new RecordingLine.End(header.entries()));
    progress.accept(1);
  }

  private void line(Object value) throws IOException {
    var text = json.writeValueAsString(value);
    for (var state : states.takeUnwritten()) {
      put(json.writeValueAsString(state));
    }
    put(text);
  }

  private void put(String line) throws IOException {
    if (line.length() > RecordingReader.MAX_LINE_CHARS) {
      throw new IOException("the cluster is too large to save as a recording");
    }
    out.write(line.getBytes(StandardCharsets.US_ASCII));
    out.write('\n');
  }
}
