package hearsay.engine.wal;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.wal.format.LastWrite;
import hearsay.engine.wal.format.LoggedState;
import hearsay.engine.wal.format.SegmentHeader;
import hearsay.engine.wal.format.SegmentReader;
import hearsay.engine.wal.format.SegmentReading;
import hearsay.engine.wal.format.SegmentReading.Ending;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/// A reader that recovers a node's state from a log directory. It reads only the newest segment,
/// which is self-contained. Older segments exist only if their deletion was interrupted.
record LogReader(WalSettings settings, SegmentFiles files) {
  sealed interface Content {
    /// The result when the directory is empty or contains a usable log.
    record Sound(Recovery recovery, long nextSequence) implements Content {}

    /// The result when the log needs repair. `what` describes the damage and its location.
    record Broken(String what) implements Content {}
  }

  private static final Detail TORN = Detail.of("log.cut_short");

  /// Reads the log. Throws [WalException] on I/O errors or if the log belongs to another node or
  /// counter type.
  Content read() {
    try {
      var numbers = files.numbers();
      return numbers.isEmpty() ? nothing() : read(numbers.getLast());
    } catch (IOException failure) {
      throw new WalException(
          "The log in %s can't be read: %s"
              .formatted(settings.directory(), DiskErrors.describe(failure)),
          failure);
    }
  }

  private Content nothing() {
    var state = new LoggedState(settings.rule()).state();
    return new Content.Sound(
        new Recovery(Optional.empty(), state, 0, Detail.NONE, false, false), 0);
  }

  private Content read(long number) throws IOException {
    try (var arena = Arena.ofConfined()) {
      return read(number, files.disk().read(files.file(number), arena));
    }
  }

  private Content read(long number, ByteBuffer bytes) throws IOException {
    return switch (SegmentHeader.read(bytes)) {
      case SegmentHeader.Reading.UnknownVersion(int version) ->
          throw new WalException(
              "%s has format version %d, but this release supports up to %d: use the release that wrote it"
                  .formatted(files.file(number), version, SegmentHeader.VERSION));
      case SegmentHeader.Reading.Unreadable(var what) ->
          new Content.Broken("%s: its header %s".formatted(files.file(number), what));
      case SegmentHeader.Reading.Found found when found.header().number() != number ->
          new Content.Broken(
              "%s was renamed: its header identifies it as segment %d"
                  .formatted(files.file(number), found.header().number()));
      case SegmentHeader.Reading.Found found -> read(bytes, found);
    };
  }

  private Content read(ByteBuffer bytes, SegmentHeader.Reading.Found found) throws IOException {
    checkOwner(found.header());
    var state = new LoggedState(settings.rule());
    var reading = SegmentReader.read(bytes, found, state);
    var file = files.file(found.header().number());
    return switch (reading.ending()) {
      case Ending.Damaged(var what) ->
          new Content.Broken(
              "%s is damaged at offset %,d: the record there %s"
                  .formatted(file, reading.end(), what));
      case Ending.Open(int size, var what) ->
          sound(state, reading, false, false, dropped(file, reading, size, Detail.literal(what)));
      case Ending.Torn(var last, int size) ->
          sound(
              state,
              reading,
              found.isSuperseded() || isCopy(file, last),
              mayBeRolledBack(last),
              dropped(file, reading, size, TORN));
      case Ending.Clean(var last) ->
          sound(
              state,
              reading,
              found.isSuperseded() || isCopy(file, last),
              mayBeRolledBack(last),
              Detail.NONE);
    };
  }

  private static Content sound(
      LoggedState state,
      SegmentReading reading,
      boolean isCopy,
      boolean mayBeRolledBack,
      Detail dropped) {
    boolean isAllThere = !isCopy && !mayBeRolledBack && !(reading.ending() instanceof Ending.Open);
    var actor = isAllThere ? state.actor() : Optional.<ActorId>empty();
    return new Content.Sound(
        new Recovery(actor, state.state(), reading.records(), dropped, isCopy, mayBeRolledBack),
        reading.nextSequence());
  }

  /// Whether the file is a copy or a restored backup. The replica ID in a copy must not be reused.
  /// Peers may hold higher totals for that ID, and would then silently ignore new updates.
  ///
  /// A cleanly closed file is not considered a copy merely because its ctime is later than its last
  /// write. Deployments often change the ctime by running chown or chmod before starting a node.
  private boolean isCopy(Path file, LastWrite last) throws IOException {
    var stat = files.disk().stat(file);
    boolean mayLag =
        files.disk().mayChangeTimeLag(file) && stat.createdNanos() == last.createdNanos();
    long changedMillis =
        mayLag ? Math.max(stat.changedMillis(), last.millis()) : stat.changedMillis();
    return !last.isLastIn(stat.inode(), stat.createdNanos(), changedMillis);
  }

  /// Whether the machine went down while the log was open. A power failure is indistinguishable
  /// from a restored VM snapshot, so both require a new replica ID. A cleanly closed log keeps its
  /// ID across a reboot. New IDs are avoided where possible, since each one permanently adds a
  /// counter entry to all replicas.
  private boolean mayBeRolledBack(LastWrite last) {
    return !last.isFinal() && last.millis() < files.disk().bootMillis();
  }

  private static Detail dropped(Path file, SegmentReading reading, int size, Detail what) {
    return Detail.of(
        "log.torn",
        "%,d".formatted(size),
        "%,d".formatted(reading.end()),
        String.valueOf(file.getFileName()),
        what);
  }

  private void checkOwner(SegmentHeader header) {
    if (!header.node().equals(settings.node())) {
      throw new WalException(
          "The log in %s belongs to node %s, not to %s: use a separate directory for each node"
              .formatted(settings.directory(), header.node(), settings.node()));
    }
    if (!header.rule().equals(settings.rule())) {
      throw new WalException(
          "The log in %s was written with --rule %s, not %s: use a different directory"
              .formatted(settings.directory(), header.rule().keyword(), settings.rule().keyword()));
    }
  }
}
