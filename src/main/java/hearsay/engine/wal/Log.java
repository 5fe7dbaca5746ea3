package hearsay.engine.wal;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import java.util.Optional;

/// A node's durable storage. Calls may block on the disk and must not be concurrent.
public interface Log {
  /// Writes one record and waits until it is durable.
  ///
  /// @param actor the node's own replica ID
  /// @param changed the changed entries (PN-counter) or the whole state (versioned counter), which
  ///   replace their earlier values
  Appended append(ActorId actor, CounterState changed);

  /// Returns why the log is permanently unusable (for example, its directory was removed). Returns
  /// empty if the log is usable. Thread-safe.
  Optional<String> permanentFailure();

  /// Writes a final snapshot, closes the files and unlocks the directory. Idempotent.
  ///
  /// @return whether the snapshot is durable; a failure is logged and does not affect earlier
  ///   records
  boolean close(ActorId actor, CounterState state);

  /// Closes the files and unlocks the directory without writing. Idempotent.
  void abandon();

  sealed interface Appended {
    /// The record is on disk and survives a crash.
    record Durable() implements Appended {}

    /// Nothing was written, for example because the disk is full. A later append may succeed.
    record NotWritten(String reason) implements Appended {
      public static final NotWritten CLOSED = new NotWritten("the log is closed");
    }

    /// The record may or may not be on disk. The next append starts a new segment without this
    /// record.
    record Unknown(String reason) implements Appended {}
  }
}
