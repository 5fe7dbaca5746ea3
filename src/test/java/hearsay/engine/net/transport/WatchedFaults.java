package hearsay.engine.net.transport;

import hearsay.engine.protocol.PeerAddress;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;

/// A node's faulty transport between what a test plays and what it writes down.
abstract class WatchedFaults {
  static final PeerAddress PEER = new PeerAddress("127.0.0.1", 20_002);
  static final long HOP_NANOS = 1_000_000;

  final ManualClock clock = new ManualClock();
  final AtomicLong hopNanos = new AtomicLong();
  final Recorder recorder = new Recorder();
  final PlayedTransport inner = new PlayedTransport(PEER);
  final FaultyTransport faulty =
      new FaultyTransport(inner, clock, hopNanos::get, recorder, 42, PeerAddress::toString);

  @BeforeEach
  void start() {
    faulty.start(recorder.node());
  }
}
