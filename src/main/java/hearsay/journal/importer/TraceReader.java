package hearsay.journal.importer;

import hearsay.base.file.TextLines;
import hearsay.base.text.Texts;
import hearsay.journal.RowOrder;
import hearsay.journal.file.MalformedValueException;
import hearsay.journal.file.MemoryBudget;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// The import pipeline, which detects a trace's format and converts the trace to a [Recording].
final class TraceReader {
  private static final Texts TEXTS = Texts.of(TraceReader.class);

  /// The number of leading bytes that are searched to detect the format. The number is large
  /// because logs often begin with unrelated output.
  static final int HEAD_BYTES = 2 << 20;

  /// The maximum line length, enough for a whole trace written as a JSON array on one line.
  static final int MAX_LINE_MEBIBYTES = 16;

  private static final int MAX_LINE_BYTES = MAX_LINE_MEBIBYTES << 20;

  private static final long LINE_BYTES = 56;

  private static final int SAMPLE_EVENTS = 200;

  private static final Pattern ANSI_COLOUR = Pattern.compile("\\e\\[[\\d;]*+[mK]");

  private TraceReader() {}

  enum Format {
    SHIVIZ,
    JSON,
    MAELSTROM
  }

  /// Returns the trace format that matches the most events in `head`, or null if no format matches.
  static @Nullable Format format(byte[] head) throws IOException {
    var lines =
        lines(
            new ByteArrayInputStream(head), new MemoryBudget(Long.MAX_VALUE), new TraceCollector());
    var format = formatOfEvents(lines);
    return format == null && lines.stream().anyMatch(MaelstromLog::isJepsenLine)
        ? Format.MAELSTROM
        : format;
  }

  static @Nullable Format formatOfEvents(List<String> lines) {
    if (ShivizTrace.expressionIndex(lines) >= 0) {
      return Format.SHIVIZ;
    }
    long shiviz = lines.stream().filter(ShivizLayout::hasClock).limit(SAMPLE_EVENTS).count();
    long maelstrom = lines.stream().filter(MaelstromLog::isEvent).limit(SAMPLE_EVENTS).count();
    long json =
        Stream.generate(new JsonObjects(lines)::next)
            .takeWhile(Objects::nonNull)
            .filter(JsonTrace::isEvent)
            .limit(SAMPLE_EVENTS)
            .count();
    long most = Math.max(json, Math.max(shiviz, maelstrom));
    if (most == 0) {
      return null;
    }
    return most == shiviz ? Format.SHIVIZ : most == maelstrom ? Format.MAELSTROM : Format.JSON;
  }

  /// Reads a trace. Lines that were skipped are listed in [Recording#warnings].
  ///
  /// @param savedMillis the epoch time at which the file was last modified
  static Recording read(Format format, InputStream text, long savedMillis, long maxMemoryBytes)
      throws IOException, RecordingException {
    var budget = new MemoryBudget(maxMemoryBytes);
    var found = new TraceCollector();
    try {
      var lines = lines(text, budget, found);
      var exported = format == Format.JSON ? JsonTrace.journal(lines, budget) : null;
      if (exported != null) {
        return new Recording(
            exported, List.of(), Map.of(), RowOrder.DEFAULT, savedMillis, found.warnings());
      }
      switch (format) {
        case SHIVIZ -> ShivizTrace.read(lines, found);
        case JSON -> JsonTrace.read(lines, found);
        case MAELSTROM -> MaelstromLog.read(lines, found);
      }
      var events = found.events();
      var order = new TraceOrder(events);
      found.reportUnmatched(order);
      found.reportCrossedTexts(order);
      found.reportDoubtfulNodes();
      var journal = TraceJournal.of(events, order, budget);
      if (format == Format.MAELSTROM) {
        var layout = new MaelstromLayout(events);
        return new Recording(
            journal, List.of(), layout.places(), layout.rows(), savedMillis, found.warnings());
      }
      return new Recording(
          journal, List.of(), Map.of(), RowOrder.DEFAULT, savedMillis, found.warnings());
    } catch (MalformedValueException e) {
      throw new RecordingException(String.valueOf(e.getMessage()));
    }
  }

  /// Removes a terminal's colour codes.
  static String plain(String line) {
    return ANSI_COLOUR.matcher(line).replaceAll("");
  }

  private static List<String> lines(InputStream text, MemoryBudget budget, TraceCollector found)
      throws IOException {
    var lines = new ArrayList<String>();
    var invalid = new ArrayList<Long>();
    try {
      var source = new TextLines(text, MAX_LINE_BYTES);
      for (var line = source.next(); line != null; line = source.next()) {
        if (line.flaw() == TextLines.Flaw.TOO_LONG) {
          budget.charge(MAX_LINE_BYTES);
          found.skipLine(line.number(), TEXTS.get("trace.long_line", MAX_LINE_MEBIBYTES));
        } else if (line.flaw() == TextLines.Flaw.NOT_UTF_8) {
          invalid.add(line.number());
        }
        budget.charge(line.text());
        budget.charge(LINE_BYTES);
        lines.add(plain(line.text()));
      }
    } catch (EOFException | ZipException e) {
      found.warn(TEXTS.get("trace.damaged", Integer.toString(lines.size())));
    }
    found.warnAbout("trace.encoding", invalid);
    return lines;
  }
}
