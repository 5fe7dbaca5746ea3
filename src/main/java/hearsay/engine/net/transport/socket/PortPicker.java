package hearsay.engine.net.transport.socket;

import java.util.concurrent.atomic.AtomicInteger;

/// A round-robin allocator of listening ports. The ports are below the range that the OS uses for
/// outgoing connections (32768 and up on Linux). An outgoing connection therefore cannot take a
/// crashed node's port or connect to itself.
public final class PortPicker {
  public static final int FIRST_PORT = 20_000;
  static final int PORTS = 32_768 - FIRST_PORT;

  /// The number of extra ports to allow for. Some ports are in use, and nodes may be added later.
  private static final int SPARE_PORTS = 256;

  /// The shared allocator. Its first port depends on the PID, so processes rarely try the same
  /// port.
  public static final PortPicker SHARED =
      new PortPicker((int) Math.floorMod(ProcessHandle.current().pid() * 7_919, (long) PORTS));

  private final AtomicInteger next;

  PortPicker(int start) {
    next = new AtomicInteger(start);
  }

  /// Returns the next port that has no [PortReservation]. The port may still be in use.
  public int next() {
    int port = step();
    for (int tries = 1; tries < PORTS && PortReservation.isHeld(port); tries++) {
      port = step();
    }
    return port;
  }

  /// Restarts at the first port if the next `count` ports might otherwise wrap around. Nodes sort
  /// their peers by address before choosing among them at random. A seeded run is therefore
  /// reproducible only if higher-numbered nodes get higher ports.
  public void keepAscending(int count) {
    next.updateAndGet(at -> Math.floorMod(at, PORTS) + count + SPARE_PORTS > PORTS ? 0 : at);
  }

  int step() {
    return FIRST_PORT + Math.floorMod(next.getAndIncrement(), PORTS);
  }
}
