package hearsay.verify.maelstrom;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// How long an add takes until all nodes know of it, seen from the network: a node knows what a
/// frame that reached it says. For nodes that are not killed.
final class Spread {
  private final Set<String> nodes;
  private final Map<String, Tally> totals = new HashMap<>();
  private final Map<String, List<Rumour>> underWay = new HashMap<>();
  private final List<Long> nanosUntilAll = new ArrayList<>();

  private record Rumour(Tally tally, long sinceNanos, Set<String> lacking) {}

  Spread(Set<String> nodes) {
    this.nodes = nodes;
  }

  /// The node has counted this.
  synchronized void added(String node, long delta, long nowNanos) {
    if (delta == 0) {
      return;
    }
    var before = totals.getOrDefault(node, Tally.ZERO);
    var now =
        new Tally(
            before.increments() + Math.max(delta, 0), before.decrements() + Math.max(-delta, 0));
    totals.put(node, now);
    var lacking = new HashSet<>(nodes);
    lacking.remove(node);
    underWay.computeIfAbsent(node, _ -> new ArrayList<>()).add(new Rumour(now, nowNanos, lacking));
  }

  synchronized void delivered(Envelope message, long nowNanos) {
    for (var frame : FrameBatcher.frames(message.body())) {
      var entries =
          switch (frame.message()) {
            case Message.Delta(var news) -> news;
            case Message.State(var lacked) -> lacked;
            case Message.Request request -> request.entries();
            default -> PnCounter.empty();
          };
      entries.forEach((actor, tally) -> {
        var rumours = underWay.getOrDefault(actor.name(), new ArrayList<>());
        for (var rumour : rumours) {
          if (tally.covers(rumour.tally)
              && rumour.lacking.remove(message.destination())
              && rumour.lacking.isEmpty()) {
            nanosUntilAll.add(nowNanos - rumour.sinceNanos);
          }
        }
        rumours.removeIf(rumour -> rumour.lacking.isEmpty());
      });
    }
  }

  /// Of each add that all have heard of, the shortest first.
  synchronized List<Long> nanosUntilAll() {
    return nanosUntilAll.stream().sorted().toList();
  }
}
