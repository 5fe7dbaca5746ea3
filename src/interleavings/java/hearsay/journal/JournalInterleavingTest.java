package hearsay.journal;

import hearsay.engine.runtime.Together;
import hearsay.journal.event.JournalEvent;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Test;

/// Nodes write into the journal while views read on in it.
class JournalInterleavingTest {
  private static final int INTERLEAVINGS = 500;

  @Test
  void whatTwoWriteAtOnceHasOneOrderAndNoGap() {
    Lincheck.runConcurrentTest(
        INTERLEAVINGS,
        () -> {
          var journal = new Journal(() -> 0);

          Together.run(
              () -> journal.append(new JournalEvent.Paused()),
              () -> journal.append(new JournalEvent.Resumed()));

          var entries = journal.read(0, 10);
          Together.require(entries.size() == 2, entries);
          Together.require(entries.getLast().position() == 1, entries);
        });
  }

  @Test
  void whoReadsWhileOthersWriteSeesABeginningOfWhatThereIsInTheEnd() {
    Lincheck.runConcurrentTest(
        INTERLEAVINGS,
        () -> {
          var journal = new Journal(() -> 0);
          var seen = new ArrayList<Object>();

          Together.run(
              () -> {
                journal.append(new JournalEvent.Paused());
                journal.append(new JournalEvent.Resumed());
              },
              () -> seen.addAll(journal.read(0, 10)));

          List<?> all = journal.read(0, 10);
          Together.require(all.subList(0, seen.size()).equals(seen), seen);
        });
  }
}
