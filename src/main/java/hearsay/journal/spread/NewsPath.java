package hearsay.journal.spread;

import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Handling.Outcome;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Follows the update that last changed a node backwards through a journal, to its author. Unlike a
/// [Rumour], it needs no known update to start from, and sees that a restarted node heard it again.
public final class NewsPath {
  private final List<Link> links = new ArrayList<>();

  /// The node of which it is not yet known how it got the update.
  private String holder;

  /// The message whose sending has yet to be found. What the holder heard after that is irrelevant.
  private @Nullable FrameKey awaited;

  private @Nullable News news;

  /// One update, as it shows in states and in deliveries.
  private record News(Predicate<ReplicaState> isHeldBy, Predicate<FrameDelivered> isBroughtBy) {
    /// Chooses the first author's update if the delivery brought several.
    static News of(FrameDelivered delivery) {
      var applied = delivery.handlings().stream().filter(Handling::isApplied).toList();
      if (!applied.isEmpty()) {
        var operation = applied.getLast().operation();
        Predicate<Handling> isArrival =
            it ->
                (it.outcome() == Outcome.DELIVERED || it.outcome() == Outcome.BUFFERED)
                    && it.operation().isSameAs(operation);
        return new News(_ -> false, it -> it.handlings().stream().anyMatch(isArrival));
      }
      var fresh = delivery.after().history().deltaSince(delivery.before().history());
      var entry = fresh.isEmpty() ? fresh : PnCounter.of(fresh.actorAt(0), fresh.tallyAt(0));
      // A versioned counter keeps no history, so its news is the state itself.
      Predicate<ReplicaState> holds =
          entry.isEmpty() ? delivery.after()::equals : state -> state.history().covers(entry);
      return new News(holds, it -> holds.test(it.after()) && !holds.test(it.before()));
    }
  }

  private NewsPath(String node) {
    holder = node;
  }

  /// Returns the links on which a node's latest news before the position `end` came to it, the
  /// author's first. It is empty if the node's latest update is its own, and lacks its start if
  /// that lies beyond an external node or the journal's oldest entry.
  public static List<Link> to(String node, Journal journal, long end) {
    var path = new NewsPath(node);
    var _ = JournalPages.backward(journal, end).anyMatch(it -> path.endsAt(it.event()));
    return List.copyOf(path.links.reversed());
  }

  private boolean endsAt(JournalEvent event) {
    if (awaited != null) {
      if (event instanceof JournalEvent.FrameSent sent && sent.frame().equals(awaited)) {
        awaited = null;
      }
    } else if (event instanceof FrameDelivered it && it.link().to().equals(holder)) {
      if (news == null && StateChange.isMadeBy(it)) {
        news = News.of(it);
      }
      if (news != null && news.isBroughtBy().test(it)) {
        links.add(it.link());
        holder = it.link().from();
        awaited = it.frame().original();
      }
    } else if (event instanceof JournalEvent.OperationsApplied it && it.node().equals(holder)) {
      return news == null
          || (news.isHeldBy().test(it.after()) && !news.isHeldBy().test(it.before()));
    } else if (event instanceof JournalEvent.NodeStarted it && it.node().equals(holder)) {
      return !it.state().hasUpdate();
    }
    return false;
  }
}
