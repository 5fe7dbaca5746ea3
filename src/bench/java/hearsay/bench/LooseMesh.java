package hearsay.bench;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.transport.SystemClock;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.runtime.NodeObserver;
import hearsay.engine.runtime.NodeRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Nodes as `hearsay node` runs them, in one process: TCP, no fault layer, no journal.
final class LooseMesh implements Mesh {
  private final List<TcpTransport> transports = new ArrayList<>();
  private final List<NodeRunner> runners = new ArrayList<>();

  private LooseMesh() {}

  static LooseMesh start(int size) throws IOException {
    var mesh = new LooseMesh();
    try {
      mesh.open(size);
      return mesh;
    } catch (IOException e) {
      mesh.close();
      throw e;
    }
  }

  private void open(int size) throws IOException {
    for (var i = 0; i < size; i++) {
      var host = "127.0.0.1";
      transports.add(TcpTransport.listen(host, 0, host, 0, "", null, TransportObserver.NONE));
    }
    var addresses = transports.stream().map(TcpTransport::address).toList();
    for (var i = 0; i < size; i++) {
      var own = addresses.get(i);
      var settings = NodeSettings.of(new ActorId("n" + (i + 1), i + 1), own, Rule.PN);
      var peers = addresses.stream().filter(address -> !address.equals(own)).toList();
      runners.add(
          NodeRunner.start(
              settings,
              peers,
              transports.get(i),
              SystemClock.shared(),
              NodeObserver.NONE,
              i + 1,
              null));
    }
  }

  @Override
  public int size() {
    return runners.size();
  }

  @Override
  public void increment(int node) {
    var _ = runners.get(node).operate(1, 0);
  }

  @Override
  public long value(int node) {
    return runners.get(node).state().asCounter().value().longValueExact();
  }

  @Override
  public void close() {
    runners.parallelStream().forEach(NodeRunner::close);
    // A start that failed half-way left transports without a runner; for the others this does
    // nothing.
    transports.forEach(TcpTransport::close);
  }
}
