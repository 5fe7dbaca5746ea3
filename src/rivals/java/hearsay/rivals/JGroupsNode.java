package hearsay.rivals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import org.jgroups.JChannel;
import org.jgroups.blocks.atomic.CounterService;
import org.jgroups.blocks.atomic.SyncCounter;
import org.jgroups.protocols.COUNTER;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.pbcast.GMS;

/// A channel with the counter protocol on top. The counter lives at the first member, with a copy
/// at the second; all others ask, so that a value once acknowledged is seen by all.
final class JGroupsNode implements Engine {
  private static final String CLUSTER = "counter";

  private final SyncCounter counter;

  JGroupsNode(Place place, boolean isTuned, boolean hasVirtualThreads) throws Exception {
    var channel = channel(place, isTuned, hasVirtualThreads);
    channel.getProtocolStack().addProtocol(new COUNTER().setBypassBundling(isTuned));
    join(channel, place);
    counter = new CounterService(channel).getOrCreateSyncCounter("counter", 0);
  }

  /// Returns an unconnected TCP channel that uses only loopback.
  static JChannel channel(Place place, boolean isTuned, boolean hasVirtualThreads)
      throws Exception {
    System.setProperty("jgroups.bind_addr", Place.HOST);
    System.setProperty("vthreads", String.valueOf(hasVirtualThreads));
    if (isTuned) { // what its sample configuration for low latency sets
      System.setProperty("jgroups.bundler.type", "no-bundler");
      System.setProperty("mpp", "all-direct");
      System.setProperty("tcp-nodelay", "true");
    }
    var channel = new JChannel("tcp.xml");
    var stack = channel.getProtocolStack();
    if (isTuned) { // the sample configuration also omits these protocols and transport statistics
      stack.removeProtocol("BARRIER");
      stack.removeProtocol("STATE_TRANSFER");
      stack.getTransport().enableStats(false);
    }
    var transport = stack.getTransport();
    transport.setBindAddress(InetAddress.getByName(Place.HOST)).setBindPort(place.port());
    transport.getDiagnosticsHandler().setEnabled(false);
    var hosts = place.ports().stream().map(port -> new InetSocketAddress(Place.HOST, port));
    TCPPING discovery = stack.findProtocol(TCPPING.class);
    discovery.setInitialHosts(hosts.toList()).setPortRange(0);
    return channel;
  }

  /// Connects, and returns when all nodes are members.
  static void join(JChannel channel, Place place) throws Exception {
    if (place.mayStartInOrder()) {
      connectInOrder(channel, place);
    } else {
      channel.connect(CLUSTER);
    }
    Waiting.until(() -> channel.getView().size() == place.size());
  }

  /// Lets the first node found the cluster. Nodes that connect at once may form several clusters,
  /// which take many seconds to merge.
  private static void connectInOrder(JChannel channel, Place place) throws Exception {
    var founded = place.directory().resolveSibling("founded");
    if (place.index() == 0) {
      GMS membership = channel.getProtocolStack().findProtocol(GMS.class);
      membership.setJoinTimeout(50); // there is nobody to find
      channel.connect(CLUSTER);
      Files.createFile(founded);
    } else {
      Waiting.until(() -> Files.exists(founded));
      channel.connect(CLUSTER);
    }
  }

  @Override
  public void add() {
    counter.incrementAndGet();
  }

  /// COUNTER has no quorums. Its only kind of write waits for the coordinator, but not its backup.
  @Override
  public void addToMajority() {
    add();
  }

  @Override
  public long read() {
    return counter.get();
  }
}
