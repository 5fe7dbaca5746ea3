package hearsay.journal.causality;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;

/// The causal past or future of an event. The past is found by scanning the journal backward from
/// the event, and the future by scanning forward.
final class CausalCone {
  /// Each node's last journal position in the causal past, or its first in the causal future.
  final Map<String, Long> bounds = new HashMap<>();

  /// For each node in the causal future, the length of the first message chain to reach that node.
  private final Map<String, Integer> hops = new HashMap<>();

  /// The messages whose send or delivery is known to be in the causal past or future being built.
  private final HashSet<FrameKey> crossing = new HashSet<>();

  CausalCone(String node, long position) {
    bounds.put(node, position);
    hops.put(node, 0);
  }

  void extendPast(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.FrameDelivered delivered
        && bounds.containsKey(delivered.link().to())) {
      crossing.add(delivered.frame().original());
    } else if (entry.event() instanceof JournalEvent.FrameSent sent
        && crossing.remove(sent.frame())) {
      bounds.putIfAbsent(sent.link().from(), entry.position());
    }
  }

  void extendFuture(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.FrameSent sent
        && bounds.containsKey(sent.link().from())) {
      crossing.add(sent.frame());
    } else if (entry.event() instanceof JournalEvent.FrameDelivered delivered
        && crossing.contains(delivered.frame().original())) {
      enter(delivered.link(), entry.position());
    }
  }

  private void enter(Link link, long position) {
    if (bounds.putIfAbsent(link.to(), position) == null) {
      hops.put(link.to(), hops.getOrDefault(link.from(), 0) + 1);
    }
  }

  OptionalInt hops(String node) {
    var known = hops.get(node);
    return known == null ? OptionalInt.empty() : OptionalInt.of(known);
  }
}
