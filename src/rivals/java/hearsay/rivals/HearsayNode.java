package hearsay.rivals;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.Coordinator;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.Outcome;
import hearsay.engine.runtime.QuorumOutcome;
import hearsay.engine.server.StandaloneNode;
import hearsay.engine.server.StandaloneSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Semaphore;

/// What `hearsay node --peers … --replicas …` runs, with or without `--data-dir`.
record HearsayNode(StandaloneNode node, boolean isMajority) implements Engine {
  private static final long TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();

  /// Keeps a burst below the number of pending requests at which a node refuses more.
  private static final Semaphore IN_FLIGHT = new Semaphore(Coordinator.MAX_PENDING / 2);

  static HearsayNode start(Place place, boolean hasLog, boolean isMajority) throws IOException {
    var peers =
        place.ports().stream()
            .filter(port -> port != place.port())
            .map(port -> new PeerAddress(Place.HOST, port))
            .toList();
    var settings =
        new StandaloneSettings(
            "n" + place.index(),
            Place.HOST,
            place.port(),
            Place.HOST,
            place.port(),
            "",
            Rule.PN,
            Duration.ofMillis(200).toNanos(),
            3,
            2,
            null,
            peers,
            null,
            null,
            null,
            Set.of(),
            null,
            hasLog ? place.directory() : null,
            false,
            InjectedBug.NONE);
    var node = StandaloneNode.start(settings, System.err::println);
    node.runner().setReplicas(place.addresses().stream().map(PeerAddress::parse).toList());
    return new HearsayNode(node, isMajority);
  }

  @Override
  public void addToMajority() throws IOException {
    confirmed(node.runner().write(1, 0, ConsistencyLevel.MAJORITY, TIMEOUT_NANOS).join());
  }

  @Override
  public long readLinearizably() throws IOException {
    var outcome = node.runner().read(ConsistencyLevel.LINEARIZABLE, TIMEOUT_NANOS).join();
    return confirmed(outcome).state().value().longValueExact();
  }

  private static QuorumOutcome.Confirmed confirmed(QuorumOutcome outcome) throws IOException {
    if (outcome instanceof QuorumOutcome.Confirmed confirmed) {
      return confirmed;
    }
    throw new IOException("not confirmed: " + outcome);
  }

  @Override
  public void add() throws IOException {
    if (isMajority) {
      IN_FLIGHT.acquireUninterruptibly();
      try {
        addToMajority();
      } finally {
        IN_FLIGHT.release();
      }
      return;
    }
    var outcome = node.runner().operate(1, 0).join();
    if (!(outcome instanceof Outcome.Acknowledged)) {
      throw new IOException("not counted: " + outcome);
    }
  }

  @Override
  public long read() {
    return node.runner().state().asCounter().value().longValueExact();
  }
}
