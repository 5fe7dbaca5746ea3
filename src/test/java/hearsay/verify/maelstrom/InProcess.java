package hearsay.verify.maelstrom;

import hearsay.engine.crdt.Rule;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.wal.WalSettings;
import hearsay.engine.wal.WriteAheadLog;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Nodes without processes of their own, on any clock.
///
/// @param directory for logs; null for none
record InProcess(
    MaelstromSettings settings, Clock clock, SplittableRandom random, @Nullable Path directory)
    implements Program.Launcher {
  @Override
  public Program start(String name, Consumer<String> out) {
    return new Running(this, name, out);
  }

  private static final class Running implements Program {
    private final MaelstromNode node;
    private final @Nullable WriteAheadLog log;
    private boolean isKilled;

    Running(InProcess launcher, String name, Consumer<String> out) {
      var directory = launcher.directory;
      log =
          directory == null
              ? null
              : WriteAheadLog.open(
                  new WalSettings(
                      directory.resolve(name), name, Rule.PN, WalSettings.MIN_SEGMENT_BYTES));
      node =
          new MaelstromNode(
              launcher.settings,
              _ -> log,
              launcher.clock,
              launcher.random.split(),
              line -> {
                if (!isKilled) {
                  out.accept(line);
                }
              });
    }

    @Override
    public void write(String line) {
      node.receive(line);
    }

    @Override
    public void kill() {
      isKilled = true;
      if (log != null) {
        log.abandon();
      }
    }
  }
}
