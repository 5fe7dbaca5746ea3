package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.file.RecordingReader;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleConsumer;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// The entry point for opening a recording or a trace. The format is detected from the content.
public final class RecordingLoader {
  private static final Texts TEXTS = Texts.of(RecordingLoader.class);

  private static final int SIGNATURE_BYTES = 1 << 12;
  private static final Pattern RECORDING = Pattern.compile("\\x{feff}?\\s*\\{\\s*\"hearsay\"");

  private RecordingLoader() {}

  /// Reads a recording or a trace. The call blocks and can be interrupted.
  ///
  /// @param progress receives values from 0 to 1
  /// @throws RecordingException if the format is unknown or the content is invalid
  /// @throws IOException if the file cannot be read
  public static Recording read(Path file, DoubleConsumer progress)
      throws IOException, RecordingException {
    return RecordingFile.read(file, progress, text -> parse(file, text));
  }

  /// Returns the start of a file's decompressed content, as far as formats are detected in it.
  public static byte[] head(Path file) throws IOException, RecordingException {
    try (var raw = Files.newInputStream(file);
        var text = new BufferedInputStream(RecordingFile.decompressed(raw))) {
      var signature = peek(text, SIGNATURE_BYTES);
      return isRecording(signature) ? signature : peek(text, TraceReader.HEAD_BYTES);
    }
  }

  /// Whether content that starts with these bytes is a recording.
  public static boolean isRecording(byte[] head) {
    return RECORDING.matcher(new String(head, StandardCharsets.UTF_8)).lookingAt();
  }

  /// Whether these lines have events in the format of a trace.
  public static boolean isTrace(List<String> lines) {
    return TraceReader.formatOfEvents(lines.stream().map(TraceReader::plain).toList()) != null;
  }

  private static Recording parse(Path file, InputStream text)
      throws IOException, RecordingException {
    var format = traceFormat(file, text);
    return format == null
        ? new RecordingReader(text).read()
        : TraceReader.read(
            format, text, Files.getLastModifiedTime(file).toMillis(), RecordingReader.maxBytes());
  }

  /// Detects the trace format, or returns null if the file should be read as a recording.
  private static TraceReader.@Nullable Format traceFormat(Path file, InputStream text)
      throws IOException, RecordingException {
    var start = new String(peek(text, SIGNATURE_BYTES), StandardCharsets.UTF_8);
    if (start.isEmpty() || RECORDING.matcher(start).lookingAt()) {
      return null;
    }
    var format = TraceReader.format(peek(text, TraceReader.HEAD_BYTES));
    if (format == null
        && !file.toString().toLowerCase(Locale.ROOT).endsWith(RecordingFile.EXTENSION)
        && !start.contains("\"hearsay\"")) {
      throw RecordingException.atLine(1, TEXTS.get("trace.format", ShivizTrace.CLOCK_FIRST));
    }
    return format;
  }

  /// Returns the stream's first bytes without consuming them, and ignores decompression errors.
  private static byte[] peek(InputStream text, int maxBytes) throws IOException {
    text.mark(maxBytes);
    var head = new ByteArrayOutputStream();
    try {
      int next = text.read();
      while (next >= 0) {
        head.write(next);
        next = head.size() < maxBytes ? text.read() : -1;
      }
    } catch (EOFException | ZipException e) {
      // The full read will hit the same error and report it.
    }
    text.reset();
    return head.toByteArray();
  }
}
