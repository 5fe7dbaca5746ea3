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
  /// @param damaged names what could not be read. The same damage keeps its name.
  /// @param wasErased whether another window has erased the store since this one last used it
  record Contents(List<Dated> entries, Set<String> damaged, boolean wasErased) {
    public Contents {
      entries = List.copyOf(entries);
      damaged = Set.copyOf(damaged);
    }
  }

  /// Reads the work of all windows. A damaged entry costs no other.
  Contents read() throws IOException;

  /// Returns once the entries are durable. A failure leaves all earlier entries intact.
  void append(List<Dated> entries) throws IOException;

  /// Deletes the work of all windows.
  void erase() throws IOException;
}
