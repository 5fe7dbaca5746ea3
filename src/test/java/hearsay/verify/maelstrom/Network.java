package hearsay.verify.maelstrom;

import hearsay.engine.net.transport.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Carries lines between nodes, late, or not at all; between nodes and clients at once, as if they
/// shared a machine. Unlike Maelstrom's it also loses messages and cuts one way.
final class Network {
  record Cut(String from, String to) {}

  private final Clock clock;
  private final RandomGenerator random;
  private final Consumer<Envelope> clients;
  private final Spread spread;
  private final Map<String, Program> nodes = new ConcurrentHashMap<>();
  private final Set<Cut> cuts = new HashSet<>();

  private final long latencyNanos;
  private double loss;
  private int messages;

  /// @param clients take the answers
  Network(
      Clock clock,
      RandomGenerator random,
      long latencyNanos,
      Consumer<Envelope> clients,
      Spread spread) {
    this.clock = clock;
    this.random = random;
    this.latencyNanos = latencyNanos;
    this.clients = clients;
    this.spread = spread;
  }

  void join(String node, Program program) {
    nodes.put(node, program);
  }

  void leave(String node) {
    nodes.remove(node).kill();
  }

  synchronized void cut(Cut cut) {
    cuts.add(cut);
  }

  synchronized void lose(double part) {
    loss = part;
  }

  synchronized void heal() {
    cuts.clear();
    loss = 0;
  }

  /// How many messages nodes sent to nodes.
  synchronized int messages() {
    return messages;
  }

  /// Takes a line that a node has written.
  void carry(String line) {
    var message = Envelope.parse(line);
    if (!message.destination().startsWith("n")) {
      clients.accept(message);
      return;
    }
    synchronized (this) {
      messages++;
      if (random.nextDouble() < loss) {
        return;
      }
    }
    clock.at(clock.nowNanos() + latencyNanos, () -> deliver(message, line));
  }

  private void deliver(Envelope message, String line) {
    var node = nodes.get(message.destination());
    if (node != null && !isCut(message)) {
      node.write(line);
      spread.delivered(message, clock.nowNanos());
    }
  }

  private synchronized boolean isCut(Envelope message) {
    return cuts.contains(new Cut(message.source(), message.destination()));
  }

  /// Takes a client's request to a node; nobody answers if it is down.
  void ask(Envelope request) {
    var node = nodes.get(request.destination());
    if (node != null) {
      node.write(request.line());
    }
  }
}
