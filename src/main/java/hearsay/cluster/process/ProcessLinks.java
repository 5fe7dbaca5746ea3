package hearsay.cluster.process;

import hearsay.base.text.Texts;
import hearsay.cluster.link.LinkTable;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The full mesh of links between node processes. A link is either healthy or cut in both
/// directions. Changes must be made one at a time.
final class ProcessLinks implements LinkTable {
  private static final Texts TEXTS = Texts.of(ProcessLinks.class);

  private final Map<String, NodeProcess> running;
  private final Journal journal;
  private final ProcessJournaler journaler;
  private final Map<Link, LinkFaults> cuts = new ConcurrentHashMap<>();
  private volatile Set<Link> links = Set.of();

  ProcessLinks(Map<String, NodeProcess> running, Journal journal, ProcessJournaler journaler) {
    this.running = running;
    this.journal = journal;
    this.journaler = journaler;
  }

  void rewire(String topology, Set<Link> next) {
    links = Set.copyOf(next);
    cuts.keySet().retainAll(links);
    journal.append(new JournalEvent.TopologyChanged(topology, links));
  }

  /// Tells a newly started node process which of its links are cut.
  void prepare(String node, NodeProcess process) {
    for (var cut : cuts.keySet()) {
      var peer = running.get(cut.to());
      if (cut.from().equals(node) && peer != null) {
        process.sendCommand("cut", peer.address());
      }
    }
  }

  @Override
  public Set<Link> links() {
    return links;
  }

  @Override
  public LinkFaults faults(Link link) {
    return cuts.getOrDefault(link, LinkFaults.NONE);
  }

  @Override
  public List<Link> faultyLinks() {
    return List.copyOf(cuts.keySet());
  }

  @Override
  public void requireNode(String name) {
    if (links.stream().noneMatch(link -> link.from().equals(name))) {
      throw CommandRefusal.noNode(name);
    }
  }

  @Override
  public void require(Map<Link, LinkFaults> wanted) {
    LinkTable.super.require(wanted);
    wanted.forEach((link, faults) -> {
      var back = wanted.getOrDefault(link.reversed(), faults(link.reversed()));
      if (!faults.equals(back)
          || !(faults.equals(LinkFaults.NONE) || faults.equals(LinkFaults.SEVERED))) {
        throw new IllegalArgumentException(TEXTS.get("cut"));
      }
    });
  }

  /// Cuts or heals links by telling the process at each end to drop or accept the other's traffic.
  @Override
  public void apply(Map<Link, LinkFaults> faults) {
    faults.forEach((link, next) -> {
      var from = running.get(link.from());
      var to = running.get(link.to());
      if (from != null && to != null) {
        from.sendCommand(next.isSevered() ? "cut" : "heal", to.address());
      }
    });
    faults.forEach((link, next) -> {
      if (next.isSevered()) {
        cuts.put(link, next);
        journaler.cut(link);
      } else {
        cuts.remove(link);
      }
      journal.append(new JournalEvent.LinkFaultsChanged(link, next));
    });
  }
}
