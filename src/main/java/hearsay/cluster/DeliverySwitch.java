package hearsay.cluster;

import hearsay.cluster.link.LinkControl;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.observe.FrameMatcher;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.Event;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import java.util.List;

/// Switches between automatic delivery, manual delivery and gossip in rounds. Callers must hold the
/// `CommandLock`.
record DeliverySwitch(
    Members members, NodeWaits waits, LinkControl links, FrameMatcher matcher, Journal journal) {
  /// Silences the nodes and delivers the messages in flight, so that only the user's will wait.
  ///
  /// @throws ClusterTimeout if that takes too long. Delivery is then manual, and the messages that
  ///   arrive later are dropped.
  void toManual() {
    ClusterSettings.checkManualNodes(members.size());
    afterSilence(() -> {
      members.waitingMessages().restartNames();
      members.setManual(true);
      journal.append(new JournalEvent.DeliveryChanged(true));
    });
  }

  /// Changes the style of gossip between two rounds. *Manual* stays on or off.
  void setGossip(GossipMode mode, long seed) {
    var now = journal.latest();
    CommandRefusal.throwIfPresent(ClusterSettings.gossipRefusal(mode, now));
    if (now.rounds().isOn()) {
      applyGossip(mode, now.rounds().seed());
    } else if (mode.hasRounds()) {
      afterSilence(() -> {
        members.all().stream().filter(Member::hasRestarted).forEach(members::reconnectTo);
        applyGossip(mode, now.trackedRounds() == null ? seed : now.rounds().seed());
      });
    }
  }

  private void applyGossip(GossipMode mode, long seed) {
    var before = journal.latest();
    boolean holdsMessages = before.waitsForUser() && !mode.hasRounds();
    var changed =
        new JournalEvent.GossipChanged(mode, before.waitsForUser() && mode.hasRounds(), seed);
    members.setGossipMode(mode);
    members.waitingMessages().restartNames();
    members.setManual(holdsMessages);
    journal.appendTogether(
        holdsMessages == before.isManual()
            ? List.of(changed)
            : List.of(changed, new JournalEvent.DeliveryChanged(holdsMessages)));
    // No node may speak before all have changed.
    tellAll(new Event.DeliveryChanged(true));
    members
        .all()
        .forEach(it ->
            it.offer(new Event.GossipChanged(mode, before.rounds().uselessRounds(it.name()))));
    tellAll(new Event.DeliveryChanged(holdsMessages));
    if (!mode.hasRounds()) {
      members.names().forEach(links::announceLinks);
    }
  }

  private void afterSilence(Runnable change) {
    tellAll(new Event.DeliveryChanged(true));
    var deadline = waits.forCluster();
    boolean isInTime = deadline.await(() -> deliverAll(deadline));
    change.run();
    if (!isInTime) {
      throw deadline.missed("timeout.manual");
    }
  }

  private void tellAll(Event event) {
    members.all().forEach(member -> member.offer(event));
  }

  /// Delivers the messages that have crossed their sockets, and returns whether none remains.
  private boolean deliverAll(Deadline deadline) {
    matcher.settleAbandoned(
        waits.clock().scheduler().nanoTime()); // housekeeping is waiting for the lock
    members.all().forEach(DeliverySwitch::deliverDelayed);
    return waits.drain(deadline).isEmpty() && new Quiescence(members, journal).isReached();
  }

  private static void deliverDelayed(Member member) {
    for (var frame : member.transport().held()) {
      if (frame.take()) {
        member.transport().deliver(frame.id(), frame.frame());
      }
    }
  }

  /// Delivers the waiting messages in the order in which they began to wait, and restarts gossip.
  void toAutomatic() {
    members.setManual(false);
    journal.append(new JournalEvent.DeliveryChanged(false));
    var messages = members.waitingMessages();
    for (var waiting : messages.all()) {
      var receiver = members.get(waiting.link().to());
      if (!receiver.isRunning()) {
        messages.lose(waiting, LossReason.NODE_DOWN);
      } else if (messages.take(waiting)) {
        receiver.transport().deliver(waiting.id(), waiting.frame());
      }
    }
    tellAll(new Event.DeliveryChanged(false));
    members.names().forEach(links::announceLinks);
  }
}
