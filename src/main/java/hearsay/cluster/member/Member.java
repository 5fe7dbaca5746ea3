package hearsay.cluster.member;

import hearsay.cluster.observe.NodeJournaler;
import hearsay.cluster.settings.Host;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.net.transport.FaultyTransport;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeRunner;
import org.jspecify.annotations.Nullable;

/// A local node, which keeps its name and port across restarts. Reads are thread-safe.
public final class Member {
  private final String name;
  private final PeerAddress address;
  private volatile Instance instance;
  private volatile boolean hasRestarted;
  private volatile @Nullable Runnable portRelease;

  /// The components of one run of a node, from start to crash.
  public record Instance(NodeRunner runner, FaultyTransport transport, NodeJournaler journaler) {}

  Member(String name, PeerAddress address, Instance instance) {
    this.name = name;
    this.address = address;
    this.instance = instance;
  }

  public String name() {
    return name;
  }

  public PeerAddress address() {
    return address;
  }

  /// Lets a node that has just been added begin to work, unless it was added as crashed.
  public void start() {
    if (isRunning()) {
      runner().start();
    }
  }

  void restart(Instance next) {
    instance = next;
    hasRestarted = true;
    releasePort();
  }

  /// Crashes the node and reserves its port for a restart.
  void crash(Host host) {
    if (portRelease == null) {
      portRelease = host.reservePort(address.port());
    }
    runner().crash();
  }

  void releasePort() {
    var release = portRelease;
    portRelease = null;
    if (release != null) {
      release.run();
    }
  }

  public boolean hasRestarted() {
    return hasRestarted;
  }

  /// Returns 1 for n1, and so on.
  public int number() {
    return Integer.parseInt(name, 1, name.length(), 10);
  }

  public Instance instance() {
    return instance;
  }

  public NodeRunner runner() {
    return instance.runner();
  }

  public FaultyTransport transport() {
    return instance.transport();
  }

  public boolean isRunning() {
    return instance.runner().isRunning();
  }

  public ReplicaState state() {
    return instance.runner().state();
  }

  public void offer(Event event) {
    if (isRunning()) {
      runner().offer(event);
    }
  }
}
