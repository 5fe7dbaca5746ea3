package hearsay.bench;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import java.io.IOException;
import java.util.List;

/// The cluster of the app at real-time pace: TCP behind the fault layer, everything journalled.
final class ClusterMesh implements Mesh {
  private final Cluster cluster;
  private final List<String> names;

  private ClusterMesh(Cluster cluster) {
    this.cluster = cluster;
    names = cluster.nodes();
  }

  static ClusterMesh start(int size) throws IOException {
    return new ClusterMesh(Cluster.start(ClusterSettings.of(size)));
  }

  @Override
  public int size() {
    return names.size();
  }

  @Override
  public void increment(int node) {
    // Nobody waits for the answer: that all nodes show the value is the answer.
    var _ = cluster.operate(names.get(node), 1);
  }

  @Override
  public long value(int node) {
    return cluster.state(names.get(node)).asCounter().value().longValueExact();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
