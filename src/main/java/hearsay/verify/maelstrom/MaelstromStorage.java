package hearsay.verify.maelstrom;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.wal.WalSettings;
import hearsay.engine.wal.WriteAheadLog;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Opens the write-ahead log of a node that is run by Maelstrom.
public final class MaelstromStorage {
  private static final Texts TEXTS = Texts.of(MaelstromStorage.class);

  private MaelstromStorage() {}

  /// Opens a node's log, warning if the path is relative or a log already exists. An existing log
  /// is not an error, because a restarted node must recover its state.
  public static WriteAheadLog open(Path dataDirectory, String node, Consumer<String> warnings) {
    var directory = dataDirectory.resolve("node-" + node).toAbsolutePath();
    if (!dataDirectory.isAbsolute()) {
      warnings.accept(TEXTS.get("data.relative", directory.toString()));
    }
    var log = WriteAheadLog.open(WalSettings.of(directory, node, Rule.PN));
    if (log.recovery().actor().isPresent()) {
      warnings.accept(TEXTS.get("data.reused", directory.toString()));
    }
    return log;
  }
}
