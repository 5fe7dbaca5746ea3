package hearsay.journal.spacetime;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.TraceNote;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The diagram data for a fixed number of consecutive journal entries. Each arrow is stored in the
/// block that contains its send event.
final class IndexBlock {
  static final int SIZE = 1_024;

  private final long first;
  private final long[] nanos = new long[SIZE];
  private final long[] wallMillis = new long[SIZE];
  private final long[] updateRank = new long[SIZE];
  private final long[] anyRank = new long[SIZE];
  private final int[] followUps = new int[SIZE];
  private final @Nullable TraceNote[] notes = new TraceNote[SIZE];
  private final List<Arrow> arrows = new ArrayList<>();
  private final List<NodeMark> marks = new ArrayList<>();
  private int size;
  private int inFlight;
  private long lastEnd;

  IndexBlock(long first) {
    this.first = first;
  }

  /// Appends an entry with its coordinates on the event-order axis, one for each [FrameFilter].
  void add(JournalEntry entry, long updateSteps, long allSteps, int followUpCount) {
    followUps[size] = followUpCount;
    notes[size] = TraceNote.in(entry.event());
    nanos[size] = entry.atNanos();
    wallMillis[size] = entry.wallMillis();
    updateRank[size] = updateSteps;
    anyRank[size] = allSteps;
    size++;
  }

  void add(Arrow arrow) {
    arrows.add(arrow);
    inFlight++;
  }

  void ended(Arrow arrow) {
    inFlight--;
    lastEnd = Math.max(lastEnd, arrow.endPosition());
  }

  void add(NodeMark mark) {
    marks.add(mark);
  }

  boolean isFull() {
    return size == SIZE;
  }

  long first() {
    return first;
  }

  long end() {
    return first + size;
  }

  /// Returns an upper bound on the journal positions at which this block's arrows end.
  long lastEnd() {
    return inFlight > 0 ? Arrow.OPEN : lastEnd;
  }

  long nanos(long position) {
    return nanos[(int) (position - first)];
  }

  long wallMillis(long position) {
    return wallMillis[(int) (position - first)];
  }

  @Nullable TraceNote note(long position) {
    return notes[(int) (position - first)];
  }

  long rank(long position, FrameFilter filter) {
    return (filter == FrameFilter.UPDATES ? updateRank : anyRank)[(int) (position - first)];
  }

  int followUps(long position) {
    return followUps[(int) (position - first)];
  }

  List<Arrow> arrows() {
    return arrows;
  }

  List<NodeMark> marks() {
    return marks;
  }
}
