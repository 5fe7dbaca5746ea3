package hearsay.engine.wal;

import hearsay.engine.wal.format.LoggedState;
import hearsay.engine.wal.format.RecordWriter;
import hearsay.engine.wal.format.SegmentHeader;
import hearsay.engine.wal.format.SegmentSalvage;
import hearsay.engine.wal.format.SegmentSalvage.Salvaged;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Crash-safe repair of a damaged log. A repair backs up all segments, writes the readable records
/// to a new segment, and then deletes the old segments. An interrupted repair can be run again.
final class LogRepair {
  private static final String COPY = "damaged-";
  private static final String TEMP_SUFFIX = ".new";

  private final WalSettings settings;
  private final SegmentFiles files;
  private final Disk disk;
  private final LoggedState state;
  private final List<String> lines = new ArrayList<>();
  private long nextSequence;

  LogRepair(WalSettings settings, SegmentFiles files) {
    this.settings = settings;
    this.files = files;
    this.disk = files.disk();
    this.state = new LoggedState(settings.rule());
  }

  List<String> run() throws IOException {
    switch (new LogReader(settings, files).read()) {
      case LogReader.Content.Sound sound ->
          lines.add("Nothing to repair in %s".formatted(settings.directory()));
      case LogReader.Content.Broken(var what) -> {
        lines.add(what);
        backUp();
        for (long number : files.numbers()) {
          salvage(number);
        }
        writeRepairedSegment();
      }
    }
    return List.copyOf(lines);
  }

  private void backUp() throws IOException {
    var names = disk.list(settings.directory());
    int number = 1;
    while (names.contains(COPY + number)) {
      number++;
    }
    var copy = settings.directory().resolve(COPY + number);
    var unfinished = settings.directory().resolve(COPY + number + TEMP_SUFFIX);
    disk.createDirectory(unfinished);
    for (var left : disk.list(unfinished)) {
      disk.delete(unfinished.resolve(left));
    }
    for (var name : names) {
      if (name.startsWith(SegmentFiles.PREFIX)) {
        copy(settings.directory().resolve(name), unfinished.resolve(name));
      }
    }
    disk.forceDirectory(unfinished);
    disk.move(unfinished, copy);
    disk.forceDirectory(settings.directory());
    lines.add("The original files were backed up to " + copy);
  }

  private void copy(Path from, Path to) throws IOException {
    try (var arena = Arena.ofConfined();
        var out = disk.create(to)) {
      out.write(disk.read(from, arena), 0);
      out.force(true);
    }
  }

  private void salvage(long number) throws IOException {
    Salvaged salvaged;
    try (var arena = Arena.ofConfined()) {
      var bytes = disk.read(files.file(number), arena);
      salvaged = SegmentSalvage.of(bytes, number, nextSequence, state);
    }
    nextSequence = salvaged.nextSequence();
    lines.add(
        "Recovered %,d records from %s"
            .formatted(salvaged.records(), files.file(number).getFileName()));
  }

  /// Writes the salvaged state without a replica ID. Updates may have been lost, so the node must
  /// choose a new ID.
  private void writeRepairedSegment() throws IOException {
    long number = files.unusedNumber();
    var writer = new RecordWriter();
    int bytes = writer.snapshot(number, nextSequence, null, state.state()).remaining();
    int size = OpenSegment.bytes(settings.node(), bytes);
    var header = new SegmentHeader(settings.node(), settings.rule(), number, size);
    OpenSegment.create(files, header, writer).close();
    files.deleteOlderThan(number);
    lines.add(
        "The counter value is %s after %s updates"
            .formatted(state.state().value(), state.state().version()));
    lines.add(
        "Some updates may be lost. The node starts a new incarnation and catches up from its"
            + " peers");
  }
}
