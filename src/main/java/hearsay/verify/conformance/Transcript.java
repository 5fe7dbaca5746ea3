package hearsay.verify.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Ordered record of the bytes exchanged during one conformance case. Thread-safe.
final class Transcript {
  /// Maximum length of a transcript. Further entries are dropped to keep reports readable.
  private static final int MAX_ENTRIES = 60;

  private final long startNanos = System.nanoTime();
  private final List<TranscriptEntry> entries = new ArrayList<>();
  private final Runnable onReceived;

  Transcript() {
    this(() -> {});
  }

  /// Creates a transcript that calls `onReceived` whenever the node sends bytes, even invalid ones.
  Transcript(Runnable onReceived) {
    this.onReceived = onReceived;
  }

  synchronized void add(boolean isSent, byte[] bytes) {
    if (!isSent) {
      onReceived.run();
    }
    if (!entries.isEmpty() && entries.getLast().isSame(isSent, bytes)) {
      entries.addLast(entries.removeLast().repeated());
    } else if (entries.size() < MAX_ENTRIES) {
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      entries.add(new TranscriptEntry(isSent, bytes, 1, millis));
    }
  }

  synchronized List<TranscriptEntry> entries() {
    return List.copyOf(entries);
  }
}
