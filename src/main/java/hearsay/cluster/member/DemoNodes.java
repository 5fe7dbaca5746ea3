package hearsay.cluster.member;

import hearsay.base.text.Texts;
import hearsay.engine.net.tls.Identity;
import hearsay.journal.Journal;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The [DemoNode] instances of a cluster. They run until the cluster is closed. Thread-safe.
public final class DemoNodes implements AutoCloseable {
  /// Maximum wait for the discovery server, which starts in the background.
  private static final long LIMIT_NANOS = 5_000_000_000L;

  private static final long POLL_NANOS = 5_000_000L;

  private final @Nullable Identity identity;
  private static final Texts TEXTS = Texts.of(DemoNodes.class);

  private final List<DemoNode> nodes = new ArrayList<>();

  public DemoNodes(@Nullable Identity identity) {
    this.identity = identity;
  }

  /// Starts a node that joins through the discovery server named in the journal.
  ///
  /// @throws IOException if there is no server or the node cannot listen
  public synchronized void startNode(Journal journal) throws IOException {
    nodes.add(DemoNode.start(server(journal), identity));
  }

  private static URI server(Journal journal) throws IOException {
    var begin = System.nanoTime();
    while (System.nanoTime() - begin < LIMIT_NANOS) {
      var server = journal.latest().environment().discovery();
      if (server != null) {
        return URI.create(server.url());
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    throw new IOException(TEXTS.get("refused.guest"));
  }

  @Override
  public synchronized void close() {
    nodes.forEach(DemoNode::close);
    nodes.clear();
  }
}
