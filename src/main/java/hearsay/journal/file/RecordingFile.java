package hearsay.journal.file;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Texts;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// File I/O for recordings. The methods block, so do not call them on the JavaFX thread. They can
/// be interrupted.
///
/// A recording is gzipped JSON Lines: a header, an optional base snapshot, the journal entries and
/// an entry count. The base snapshot is present if the journal has evicted old entries. Each
/// PN-counter state is defined on its own line before its first use. Uncompressed recordings are
/// also accepted.
public final class RecordingFile {
  private static final Texts TEXTS = Texts.of(RecordingFile.class);

  public static final String EXTENSION = ".hearsay";

  private static final int BUFFER_BYTES = 1 << 16;

  /// A parser for a file's decompressed content. Its input stream supports [InputStream#mark].
  public interface Parser {
    Recording parse(InputStream text) throws IOException, RecordingException;
  }

  private RecordingFile() {}

  /// Atomically writes a recording and returns the number of entries written. Other threads may
  /// append to the journal during the call. Progress is reported from 0 to 1.
  public static long write(Path file, Recording recording, DoubleConsumer progress)
      throws IOException {
    var journal = recording.journal().recordedUntil(recording.journal().end());
    AtomicFile.write(file, out -> RecordingWriter.write(out, recording, journal, progress));
    return journal.end() - journal.begin();
  }

  /// Reads a recording and validates it by replay. Progress is reported from 0 to 1.
  ///
  /// @throws RecordingException if the file is not a valid recording
  public static Recording read(Path file, DoubleConsumer progress)
      throws IOException, RecordingException {
    return read(file, progress, text -> new RecordingReader(text).read());
  }

  public static Recording read(Path file, DoubleConsumer progress, Parser parser)
      throws IOException, RecordingException {
    try (var raw = Files.newInputStream(file)) {
      var counted = new ProgressStream(raw, Math.max(1, Files.size(file)), progress);
      var recording = parser.parse(new BufferedInputStream(decompressed(counted), BUFFER_BYTES));
      progress.accept(1);
      return recording;
    } catch (IOException e) {
      throw new IOException(TEXTS.get("unreadable", file.toString(), AtomicFile.reason(e)), e);
    }
  }

  /// Returns a buffered stream of the content, which is unzipped if necessary.
  public static InputStream decompressed(InputStream file) throws IOException, RecordingException {
    var bytes = new BufferedInputStream(file, BUFFER_BYTES);
    bytes.mark(2);
    int magic = bytes.read() | bytes.read() << Byte.SIZE;
    bytes.reset();
    try {
      return magic == GZIPInputStream.GZIP_MAGIC ? new GZIPInputStream(bytes, BUFFER_BYTES) : bytes;
    } catch (ZipException | EOFException e) {
      throw RecordingException.atLine(1, TEXTS.get("damaged"));
    }
  }

  private static final class ProgressStream extends FilterInputStream {
    private final long size;
    private final DoubleConsumer progress;
    private long read;

    ProgressStream(InputStream in, long size, DoubleConsumer progress) {
      super(in);
      this.size = size;
      this.progress = progress;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      read += Math.max(0, count);
      progress.accept(Math.min(1, (double) read / size));
      return count;
    }
  }
}
