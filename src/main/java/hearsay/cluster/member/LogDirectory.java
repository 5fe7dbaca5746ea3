package hearsay.cluster.member;

import hearsay.engine.crdt.Rule;
import hearsay.engine.wal.WalException;
import hearsay.engine.wal.WalSettings;
import hearsay.engine.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A temporary directory that holds one write-ahead log per node. The directory is created on first
/// use and deleted when the cluster closes. Callers must hold the `CommandLock`.
public final class LogDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);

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
      root = Files.createTempDirectory("hearsay-logs-");
    }
    return root.resolve(node);
  }

  public void delete(String node) {
    if (root != null) {
      deleteAll(root.resolve(node));
    }
  }

  public void deleteAll() {
    if (root != null) {
      deleteAll(root);
    }
  }

  private static void deleteAll(Path directory) {
    try {
      Files.walkFileTree(directory, new Deletion());
    } catch (NoSuchFileException gone) {
      LOG.debug("{} does not exist", directory);
    } catch (IOException stays) {
      LOG.warn("cannot delete the unused directory {}: {}", directory, stays.toString());
    }
  }

  private static final class Deletion extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      Files.delete(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
        throws IOException {
      Files.delete(directory);
      return FileVisitResult.CONTINUE;
    }
  }
}
