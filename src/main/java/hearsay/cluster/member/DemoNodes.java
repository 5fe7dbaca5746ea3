package hearsay.cluster.member;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.text.Texts;
import hearsay.engine.net.tls.Identity;
import hearsay.journal.Journal;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The [DemoNode] instances of a cluster. They run until the cluster is closed. Thread-safe.
public final class DemoNodes implements AutoCloseable {
  /// Maximum wait for the discovery server, which starts in the background.
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private static final Texts TEXTS = Texts.of(DemoNodes.class);

  private final @Nullable Identity identity;
  private final List<DemoNode> nodes = new ArrayList<>();

  public DemoNodes(@Nullable Identity identity) {
    this.identity = identity;
  }

  /// Starts a node that joins through the discovery server named in the journal.
  ///
  /// @throws IOException if there is no server or the node cannot listen
  public synchronized void startNode(Journal journal) throws IOException {
    var _ = Scheduler.SYSTEM.await(() -> journal.latest().environment().discovery() != null, LIMIT);
    var server = journal.latest().environment().discovery();
    if (server == null) {
      throw new IOException(TEXTS.get("refused.guest"));
    }
    nodes.add(DemoNode.start(URI.create(server.url()), identity));
  }

  @Override
  public synchronized void close() {
    nodes.forEach(DemoNode::close);
    nodes.clear();
  }
}
