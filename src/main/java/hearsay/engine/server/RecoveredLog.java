package hearsay.engine.server;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.wal.Recovery;
import hearsay.engine.wal.WalSettings;
import hearsay.engine.wal.WriteAheadLog;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A write-ahead log that has been opened and recovered for a node that is about to start.
record RecoveredLog(WriteAheadLog log, MeteredLog meter, String where, Consumer<String> output) {
  /// Opens the log, or returns null if no data directory is set. Throws `WalException` on failure.
  static @Nullable RecoveredLog open(StandaloneSettings settings, Consumer<String> output) {
    var directory = settings.dataDirectory();
    if (directory == null) {
      return null;
    }
    var files = WalSettings.of(directory, settings.nameAt(settings.listenPort()), settings.rule());
    if (settings.isRepairing()) {
      WriteAheadLog.repair(files).forEach(output);
    }
    var log = WriteAheadLog.open(files);
    return new RecoveredLog(log, new MeteredLog(log), "log in " + directory, output);
  }

  /// Returns the recovered replica ID, or empty if the node needs a new replica ID.
  Optional<ActorId> actor() {
    return log.recovery().actor();
  }

  RecoveredState recovered() {
    return new RecoveredState(
        log.recovery().state(), RecoveredState.Kind.LOG, log.recovery().actor().isEmpty());
  }

  /// Opens the log for writing and prints a recovery summary. Throws `WalException` on failure.
  void begin(NodeSettings node) {
    var recovery = log.recovery();
    log.begin(node.actor(), recovery.state());
    if (recovery.records() == 0) {
      output.accept("%s: no history; starting as %s".formatted(where, node.actor()));
    } else {
      output.accept(
          "%s: recovered %s operations (value %s) from %d records; %s %s"
              .formatted(
                  where,
                  recovery.state().version(),
                  recovery.state().value(),
                  recovery.records(),
                  continuationText(recovery),
                  node.actor()));
    }
    if (!recovery.dropped().isEmpty()) {
      output.accept("%s: skipped: %s".formatted(where, recovery.dropped()));
    }
  }

  private static String continuationText(Recovery recovery) {
    if (recovery.actor().isPresent()) {
      return "continuing as";
    }
    String reason;
    if (recovery.isCopy()) {
      reason = "the log was copied or restored from a backup";
    } else if (recovery.mayBeRolledBack()) {
      reason = "the machine crashed and its disk may have been rolled back";
    } else {
      reason = "some history may be lost";
    }
    return reason + ", so the node continues with the new replica ID";
  }

  void abandon() {
    log.abandon();
  }
}
