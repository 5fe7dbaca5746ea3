package hearsay.cluster.member;

import hearsay.base.file.TemporaryFolders;
import hearsay.engine.crdt.Rule;
import hearsay.engine.wal.WalException;
import hearsay.engine.wal.WalSettings;
import hearsay.engine.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A temporary directory that holds one write-ahead log per node. The directory is created on first
/// use and deleted when the cluster closes. Callers must hold the `CommandLock`.
public final class LogDirectory {
  /// Size of a write-ahead log segment, small enough that a thousand nodes need only 64 MiB.
  static final int SEGMENT_BYTES = 64 << 10;

  private final Rule rule;
  private @Nullable Path root;

  public LogDirectory(Rule rule) {
    this.rule = rule;
  }

  WriteAheadLog open(String node) throws IOException {
    try {
      return WriteAheadLog.open(new WalSettings(directory(node), node, rule, SEGMENT_BYTES));
    } catch (WalException unusable) {
      throw new IOException(unusable.getMessage(), unusable);
    }
  }

  public Path directory(String node) throws IOException {
    if (root == null) {
      root = TemporaryFolders.create("logs");
    }
    return root.resolve(node);
  }

  /// Deletes a node's closed log, and returns whether it had one.
  public boolean delete(String node) {
    if (root == null || !Files.exists(root.resolve(node))) {
      return false;
    }
    TemporaryFolders.delete(root.resolve(node));
    return true;
  }

  public void deleteAll() {
    if (root != null) {
      TemporaryFolders.delete(root);
    }
  }
}
