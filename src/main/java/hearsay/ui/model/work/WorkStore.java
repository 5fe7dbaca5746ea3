package hearsay.ui.model.work;

import hearsay.ui.model.work.Entry.Dated;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// Where one window keeps a student's work. All methods block, and one thread calls them.
public interface WorkStore {
  /// What a store holds.
  ///
  /// @param entries several may have the same ID
  /// @param damaged names the damage in the files that were read. The same damage keeps its name.
  /// @param unread why a file could not be read this time; empty if all were read
  /// @param erasedMillis when another window erased the store, if that is news to this one; or 0
  record Contents(List<Dated> entries, Set<String> damaged, String unread, long erasedMillis) {
    public Contents {
      entries = List.copyOf(entries);
      damaged = Set.copyOf(damaged);
    }
  }

  /// Reads the work of all windows. A damaged entry costs no other.
  Contents read() throws IOException;

  /// Whether something that this window has read or written has gone since, so that only a new
  /// [#read] tells what the store lacks. It costs much less than that read.
  boolean hasShrunk();

  /// Returns once the entries are durable. A failure leaves all earlier entries intact.
  void append(List<Dated> entries) throws IOException;

  /// Deletes the work of all windows.
  void erase() throws IOException;
}
