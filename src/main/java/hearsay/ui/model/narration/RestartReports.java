package hearsay.ui.model.narration;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CounterRule;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.NodeStarted;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.model.entry.Replicas;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import java.util.HashSet;
import java.util.Set;

/// Captions for nodes that crash, fail or restart. Application thread only.
public final class RestartReports {
  private static final Texts TEXTS = Texts.of(RestartReports.class);

  private final Captions captions;
  private final Notices notices;
  private final Set<String> down = new HashSet<>();

  public RestartReports(Captions captions, Notices notices) {
    this.captions = captions;
    this.notices = notices;
  }

  public void onFrame(ClusterSnapshot snapshot, Iterable<JournalEntry> fresh) {
    boolean isForking = false;
    for (var entry : fresh) {
      switch (entry.event()) {
        case JournalEvent.ClusterStarted _ -> down.clear();
        case JournalEvent.Forked _ -> isForking = true;
        case JournalEvent.NodeCrashed(var node) -> {
          down.add(node);
          if (!isForking) { // in a fork, the node was already down
            captions.offer(TEXTS.phrase("crashed", node), new Caption.Restart(node));
          }
        }
        case JournalEvent.NodeFailed(var node, _) -> {
          down.add(node);
          captions.offer(TEXTS.phrase("failed", node), new Caption.Restart(node));
        }
        case JournalEvent.NodeRemoved(var node) -> down.remove(node);
        case NodeStarted started -> {
          if (down.remove(started.node())) {
            captions.showText(text(started, snapshot));
          }
        }
        case JournalEvent.LogRecovered(var node, _, var dropped) when !dropped.isEmpty() ->
            notices.add(
                Notice.info(
                    TEXTS.phrase("log.dropped", node, StoredText.translate(dropped)),
                    TEXTS.phrase("log.remedy")));
        case JournalEvent.ClusterEvent _,
            JournalEvent.NodeEvent _,
            JournalEvent.OperationEvent _,
            JournalEvent.FrameEvent _,
            JournalEvent.LinkEvent _,
            JournalEvent.GossipEvent _,
            JournalEvent.DiscoveryEvent _ -> {}
      }
    }
  }

  static Phrase text(NodeStarted back, ClusterSnapshot snapshot) {
    var node = back.node();
    if (snapshot.environment().isLogged()) {
      return TEXTS.phrase("back.log", node, back.state().version());
    }
    var isFilled = canRecoverFromPeers(node, snapshot) ? 1 : 0;
    if (snapshot.rule() == CounterRule.PART0) {
      return TEXTS.phrase("back.empty", node, isFilled);
    }
    if (snapshot.environment().isAmnesiac()) {
      return TEXTS.phrase("back.amnesia", node);
    }
    var entry = Replicas.of(snapshot).label(back.actor());
    return entry.equals(node)
        ? TEXTS.phrase("back.new", node, isFilled)
        : TEXTS.phrase("back.entry", node, entry);
  }

  private static boolean canRecoverFromPeers(String node, ClusterSnapshot snapshot) {
    return snapshot.groups().stream()
        .map(Group::members)
        .filter(members -> members.contains(node))
        .flatMap(members -> members.stream().flatMap(name -> snapshot.node(name).stream()))
        .anyMatch(member -> member.state().version().signum() > 0);
  }
}
