package hearsay.cluster;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What must be the same in two manual runs of the same steps.
final class RunFacts {
  private RunFacts() {}

  static List<JournalEvent> events(Journal journal, long end) {
    return journal.read(0, (int) end).stream().map(JournalEntry::event).toList();
  }

  /// Describes a moment. A replica ID is random, so it is described by when it first appeared.
  static Map<String, Object> facts(Journal journal, ClusterSnapshot at) {
    var replicas = new ArrayList<ActorId>();
    for (var event : events(journal, at.position())) {
      if (event instanceof JournalEvent.NodeStarted it && !replicas.contains(it.actor())) {
        replicas.add(it.actor());
      }
    }
    var facts = new TreeMap<String, Object>();
    for (var node : at.nodes().values()) {
      facts.put(
          node.name(),
          List.of(
              replicas.indexOf(node.actor()),
              node.lifecycle(),
              node.clockOffsetMillis(),
              node.lost(),
              describe(node.state(), replicas),
              at.broadcasts()
                  .map(it -> it.buffer(node).buffered().stream().map(it::name).toList())));
    }
    at.links().forEach((link, its) -> facts.put(link.toString(), its.faults()));
    facts.put(
        "waiting",
        at.waiting().stream()
            .map(it -> it.name() + it.link() + it.message().kind() + it.frame().copy())
            .sorted()
            .toList());
    var requests = at.requests();
    facts.put("outcomes", requests.outcomes());
    facts.put(
        "requests",
        Stream.of(requests.open(), requests.lastReads(), requests.lastWrites())
            .flatMap(it -> it.values().stream())
            .map(it -> List.of(it.id(), it.status(), it.answers(), it.value()).toString())
            .sorted()
            .toList());
    facts.put("verdict", Verdict.of(at).getClass());
    facts.put("setup", List.of(at.topology(), at.consistency(), at.environment().bug()));
    return facts;
  }

  private static List<Object> describe(ReplicaState state, List<ActorId> replicas) {
    return switch (state) {
      case VersionedCounter counter -> List.of(counter);
      case CartState cart -> List.of(cart.items(), describe(cart.history(), replicas));
      case PnCounter _, CustomCounterState _ ->
          replicas.stream().<Object>map(state.history()::tally).toList();
    };
  }
}
