package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.GossipText;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import java.util.ArrayList;
import java.util.stream.Stream;

/// A node's part in gossip in rounds. It takes the place of the section on peers, because rounds
/// use neither the failure detector nor the anti-entropy timer.
final class GossipSection {
  private static final Texts TEXTS = Texts.of(GossipSection.class);

  private GossipSection() {}

  static Section of(ClusterSnapshot now, NodeSnapshot node) {
    var rounds = now.rounds();
    var name = node.name();
    var rows = new ArrayList<Row>();
    rows.add(Row.labelled(TEXTS.get("gossip.style"), GossipText.of(rounds.mode())));
    rows.add(peers("gossip.neighbours", name, now.links().keySet().stream()));
    var calls = rounds.calls().keySet();
    if (!calls.isEmpty()) {
      rows.add(peers("gossip.called", name, calls.stream()));
      rows.add(peers("gossip.callers", name, calls.stream().map(Link::reversed)));
    }
    if (rounds.mode().stops() && node.isRunning() && node.state().hasUpdate()) {
      var key = rounds.hasStopped(name) ? "gossip.stopped" : "gossip.pushing";
      rows.add(
          Row.labelled(TEXTS.get("gossip.useless"), TEXTS.get(key, rounds.uselessRounds(name))));
    }
    var title =
        calls.isEmpty() ? TEXTS.get("gossip") : TEXTS.get("gossip.round", rounds.shownRound());
    return Section.of(title, SectionColumn.FACTS, rows);
  }

  private static Row peers(String key, String node, Stream<Link> links) {
    var peers = links.filter(it -> it.from().equals(node)).map(Link::to).toList();
    return Row.labelled(
        TEXTS.get(key), peers.isEmpty() ? TEXTS.get("value.none") : NodeNames.list(peers));
  }
}
