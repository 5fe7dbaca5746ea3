package hearsay.cluster;

import hearsay.cluster.link.LinkControl;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.Event;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import java.util.concurrent.locks.LockSupport;

/// Turns manual delivery on and off. Callers must hold the `CommandLock`.
record DeliverySwitch(Members members, LinkControl links, Journal journal) {
  /// The longest wait for the nodes and for the messages in flight, which take milliseconds.
  private static final long LIMIT_NANOS = 2_000_000_000L;

  private static final long POLL_NANOS = 200_000;

  /// Silences the nodes and delivers the messages in flight, so that only the user's will wait.
  void toManual() {
    ClusterSettings.checkManualNodes(members.size());
    members.all().forEach(member -> member.offer(new Event.DeliveryChanged(true)));
    long endNanos = System.nanoTime() + LIMIT_NANOS;
    do {
      members.all().forEach(DeliverySwitch::deliverDelayed);
      members.awaitFramesHandled(endNanos - System.nanoTime());
      LockSupport.parkNanos(POLL_NANOS);
    } while (isAnyMoving() && System.nanoTime() - endNanos < 0);
    members.waitingMessages().restartNames();
    members.setManual(true);
    journal.append(new JournalEvent.DeliveryChanged(true));
  }

  private static void deliverDelayed(Member member) {
    for (var frame : member.transport().held()) {
      if (frame.take()) {
        member.transport().deliver(frame.id(), frame.frame());
      }
    }
  }

  private boolean isAnyMoving() {
    return members.all().stream().anyMatch(member -> member.transport().waitingBytes() > 0)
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
