package hearsay.rivals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jgroups.JChannel;
import org.jgroups.blocks.atomic.CounterService;
import org.jgroups.blocks.atomic.SyncCounter;
import org.jgroups.protocols.COUNTER;
import org.jgroups.protocols.TCPPING;

/// A channel with the counter protocol on top. The counter lives at the first member, with a copy
/// at the second; all others ask, so that a value once acknowledged is seen by all.
final class JGroupsNode implements Engine {
  private final JChannel channel;
  private final SyncCounter counter;

  JGroupsNode(Place place, boolean isTuned, boolean hasVirtualThreads) throws Exception {
    System.setProperty("jgroups.bind_addr", Place.HOST);
    System.setProperty("vthreads", String.valueOf(hasVirtualThreads));
    if (isTuned) { // what its sample configuration for low latency sets
      System.setProperty("jgroups.bundler.type", "no-bundler");
      System.setProperty("mpp", "all-direct");
      System.setProperty("tcp-nodelay", "true");
    }
    channel = new JChannel("tcp.xml");
    var stack = channel.getProtocolStack();
    if (isTuned) { // the sample configuration also omits these protocols and transport statistics
      stack.removeProtocol("BARRIER");
      stack.removeProtocol("STATE_TRANSFER");
      stack.getTransport().enableStats(false);
    }
    stack.addProtocol(new COUNTER().setBypassBundling(isTuned));
    var transport = stack.getTransport();
    transport.setBindAddress(InetAddress.getByName(Place.HOST)).setBindPort(place.port());
    transport.getDiagnosticsHandler().setEnabled(false);
    var hosts = place.ports().stream().map(port -> new InetSocketAddress(Place.HOST, port));
    TCPPING discovery = stack.findProtocol(TCPPING.class);
    discovery.setInitialHosts(hosts.toList()).setPortRange(0);
    channel.connect("counter");
    Waiting.until(() -> channel.getView().size() == place.size());
    counter = new CounterService(channel).getOrCreateSyncCounter("counter", 0);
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
