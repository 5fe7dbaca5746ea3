package hearsay.journal.file;

import hearsay.base.file.TextLines;
import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.file.migration.LegacyDetails;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/// A validating, single-use parser for an untrusted recording.
public final class RecordingReader {
  private static final Texts TEXTS = Texts.of(RecordingReader.class);

  /// The maximum line length, enough for the snapshot or full-mesh topology of 1,000 nodes.
  static final int MAX_LINE_CHARS = 64 << 20;

  /// The fraction of the heap that a recording may use. The rest is needed for replaying the
  /// recording and for running a live cluster.
  private static final double SHARE_OF_MEMORY = 0.4;

  private final StateTable states = new StateTable();
  private final MemoryBudget budget;
  private ObjectReader json;
  private final InputStream text;
  private final List<JournalEntry> entries = new ArrayList<>();
  private @Nullable RecordingHeader header;
  private @Nullable ClusterSnapshot base;
  private @Nullable ReplayCheck replay;
  private boolean isComplete;

  public RecordingReader(InputStream text) {
    this(text, maxBytes());
  }

  public static long maxBytes() {
    return (long) (SHARE_OF_MEMORY * Runtime.getRuntime().maxMemory());
  }

  private long lineNumber = 1;

  RecordingReader(InputStream text, long maxMemoryBytes) {
    budget = new MemoryBudget(maxMemoryBytes);
    json =
        RecordingJson.MAPPER
            .reader()
            .withAttribute(StateTable.class, states)
            .withAttribute(MemoryBudget.class, budget);
    this.text = text;
  }

  public Recording read() throws IOException, RecordingException {
    try {
      var lines = new TextLines(text, MAX_LINE_CHARS);
      for (var line = lines.next(); line != null; line = lines.next()) {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("reading was cancelled");
        }
        switch (line.flaw()) {
          case NONE -> parseLine(line.text());
          case TOO_LONG -> throw error(TEXTS.get("line.long"));
          case NOT_UTF_8 -> throw error(TEXTS.get("line.no_text"));
        }
        lineNumber++;
      }
    } catch (EOFException _) {
      throw error(TEXTS.get("breaks_off"));
    } catch (ZipException _) {
      throw error(TEXTS.get("damaged"));
    } catch (RuntimeException e) {
      throw error(String.valueOf(MalformedValueException.of(e).getMessage()));
    }
    return recording();
  }

  private RecordingException error(String problem) {
    return RecordingException.atLine(lineNumber, problem);
  }

  private void parseLine(String line) throws RecordingException {
    if (header == null) {
      header = header(line);
      return;
    }
    if (isComplete) {
      if (line.isBlank()) {
        return; // editors may add trailing blank lines
      }
      throw error(TEXTS.get("line.more"));
    }
    budget.charge(line);
    var kind = firstFieldName(line);
    switch (kind) {
      case RecordingLine.STATE -> state(line);
      case RecordingLine.BASE -> base(read(line, RecordingLine.Base.class).base(), header);
      case RecordingLine.ENTRY -> entry(read(line, JournalEntry.class), header);
      case RecordingLine.END -> end(read(line, RecordingLine.End.class).end(), header);
      default -> throw error(TEXTS.get("line.unknown", MalformedValueException.excerpt(kind)));
    }
  }

  /// Reads the definition of a PN-counter state. The memory budget is charged for both the line and
  /// the state, so the line's charge is refunded, unless the line introduces new replica IDs.
  private void state(String line) {
    long misses = states.internMisses();
    states.add(read(line, StateLine.class), budget);
    if (states.internMisses() == misses) {
      budget.refund(line);
    }
  }

  private <T> T read(String line, Class<T> type) {
    return json.forType(type).readValue(line);
  }

  private static String firstFieldName(String line) {
    try (var in = RecordingJson.MAPPER.createParser(line)) {
      var name = in.nextToken() == JsonToken.START_OBJECT ? in.nextName() : null;
      return name == null ? "" : name;
    }
  }

  private RecordingHeader header(String line) throws RecordingException {
    var declared = readKind(line);
    if (!RecordingHeader.KIND.equals(declared.hearsay())) {
      throw error(TEXTS.get("no_session"));
    }
    if (declared.version() > RecordingHeader.VERSION) {
      throw error(
          TEXTS.get(
              "newer",
              Integer.toString(declared.version()),
              Integer.toString(RecordingHeader.VERSION)));
    }
    if (declared.version() < LegacyDetails.KEYED_VERSION) {
      json = json.withAttribute(LegacyDetails.Cache.class, new LegacyDetails.Cache());
    }
    return read(line, RecordingHeader.class);
  }

  private RecordingLine.Kind readKind(String line) throws RecordingException {
    try {
      return json.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .forType(RecordingLine.Kind.class)
          .readValue(line);
    } catch (RuntimeException e) {
      throw error(TEXTS.get("no_session"));
    }
  }

  private void base(ClusterSnapshot snapshot, RecordingHeader declared) throws RecordingException {
    if (replay != null) {
      throw error(TEXTS.get("base.late"));
    }
    if (snapshot.position() != declared.begin()) {
      throw error(
          TEXTS.get(
              "base.other", Long.toString(snapshot.position()), Long.toString(declared.begin())));
    }
    base = snapshot;
    replay = new ReplayCheck(snapshot, lineNumber);
  }

  private void entry(JournalEntry entry, RecordingHeader declared) throws RecordingException {
    var check = replayCheck(declared);
    long expected = declared.begin() + entries.size();
    if (entry.position() != expected) {
      throw error(
          TEXTS.get("entry.place", Long.toString(entry.position()), Long.toString(expected)));
    }
    if (!entries.isEmpty() && entry.atNanos() < entries.getLast().atNanos()) {
      throw error(TEXTS.get("entry.earlier"));
    }
    if (entries.size() == Journal.MAX_RECORDED) {
      throw error(TEXTS.get("entries.many", Journal.MAX_RECORDED));
    }
    entries.add(entry);
    check.accept(entry, lineNumber);
  }

  private ReplayCheck replayCheck(RecordingHeader declared) throws RecordingException {
    if (replay == null) {
      if (declared.begin() > 0) {
        throw error(TEXTS.get("base.missing"));
      }
      base = ClusterSnapshot.EMPTY;
      replay = new ReplayCheck(base, lineNumber);
    }
    return replay;
  }

  private void end(int count, RecordingHeader declared) throws RecordingException {
    if (count != entries.size() || count != declared.entries()) {
      throw error(
          TEXTS.get(
              "entries.count",
              entries.size(),
              count == entries.size() ? declared.entries() : count));
    }
    var check = replayCheck(declared);
    check.finish();
    check.explain(lineNumber);
    isComplete = true;
  }

  private Recording recording() throws RecordingException {
    var declared = header;
    var before = base;
    if (declared == null) {
      throw error(TEXTS.get("empty"));
    }
    if (!isComplete || before == null) {
      throw error(TEXTS.get("cut_off"));
    }
    try {
      var journal =
          Journal.recorded(
              before, entries, Objects.requireNonNullElse(declared.originMillis(), Long.MAX_VALUE));
      var lines = declared.lines() == null ? RowOrder.DEFAULT : declared.lines();
      return new Recording(
          journal, declared.bookmarks(), declared.layout(), lines, declared.savedMillis());
    } catch (IllegalArgumentException e) {
      throw error(String.valueOf(e.getMessage()));
    }
  }
}
