package hearsay.cluster;

import hearsay.cluster.link.LinkControl;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.observe.FrameMatcher;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.Event;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import java.util.stream.IntStream;

/// Turns manual delivery on and off. Callers must hold the `CommandLock`.
record DeliverySwitch(
    Members members, NodeWaits waits, LinkControl links, FrameMatcher matcher, Journal journal) {
  /// Silences the nodes and delivers the messages in flight, so that only the user's will wait.
  ///
  /// @throws ClusterTimeout if that takes too long. Delivery is then manual, and the messages that
  ///   arrive later are dropped.
  void toManual() {
    ClusterSettings.checkManualNodes(members.size());
    members.all().forEach(member -> member.offer(new Event.DeliveryChanged(true)));
    var deadline = waits.forCluster();
    boolean isInTime = deadline.await(() -> deliverAll(deadline));
    members.waitingMessages().restartNames();
    members.setManual(true);
    journal.append(new JournalEvent.DeliveryChanged(true));
    if (!isInTime) {
      throw deadline.missed("timeout.manual");
    }
  }

  /// Delivers the messages that have crossed their sockets, and returns whether none remains.
  private boolean deliverAll(Deadline deadline) {
    matcher.settleAbandoned(
        waits.clock().scheduler().nanoTime()); // housekeeping is waiting for the lock
    members.all().forEach(DeliverySwitch::deliverDelayed);
    // Twice, because a message that arrives during the first check may be answered after it.
    return IntStream.range(0, 2).allMatch(_ -> isQuiet(deadline));
  }

  private boolean isQuiet(Deadline deadline) {
    return waits.drain(deadline).isEmpty() && !isAnyMoving();
  }

  private static void deliverDelayed(Member member) {
    for (var frame : member.transport().held()) {
      if (frame.take()) {
        member.transport().deliver(frame.id(), frame.frame());
      }
    }
  }

  private boolean isAnyMoving() {
    // A queue may hold messages for an external node that never reads them.
    boolean areQueuesLocal = members.externalNodes().links().isEmpty();
    return (areQueuesLocal
            && members.all().stream().anyMatch(member -> member.transport().waitingBytes() > 0))
        || journal.latest().flights().values().stream()
            .anyMatch(it -> !it.waits() && !it.isExternal());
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
    members.all().forEach(member -> member.offer(new Event.DeliveryChanged(false)));
    members.names().forEach(links::announceLinks);
  }
}
