package hearsay.cluster;

import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.journal.Journal;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Detects the moment at which no node is working and no message is moving. Thread-safe.
record Quiescence(Members members, Journal journal) {
  boolean isReached() {
    return isAtRest(() -> moving().findAny().isEmpty());
  }

  /// Whether every moving message has crossed its socket, so that nothing happens until time
  /// passes.
  boolean awaitsOnlyDelays() {
    return isAtRest(() -> delayed().count() >= moving().count());
  }

  Stream<HeldFrame> delayed() {
    return members.all().stream().flatMap(it -> it.transport().held().stream());
  }

  /// Looks at the queues, the links and the nodes, in the order in which a message passes through
  /// them. Only a new message can get behind this scan, and the count of messages reveals it.
  private boolean isAtRest(BooleanSupplier areLinksAtRest) {
    var running = members.all().stream().filter(Member::isRunning).toList();
    if (running.isEmpty()) {
      return true;
    }
    long before = queuedMessages(running);
    // A queue may hold messages for an external node that never reads them.
    boolean skipsQueues =
        !members.gossipMode().hasRounds() && !members.externalNodes().links().isEmpty();
    return (skipsQueues || running.stream().allMatch(it -> it.instance().journaler().isUpToDate()))
        && areLinksAtRest.getAsBoolean()
        && running.stream().allMatch(it -> it.runner().isBetweenEvents())
        && queuedMessages(running) == before;
  }

  /// Returns the messages that are moving between local nodes.
  Stream<InFlightMessage> moving() {
    return journal.latest().flights().values().stream()
        .filter(it -> !it.waits() && !it.isExternal() && !NodeNames.isAddress(it.link().from()));
  }

  private static long queuedMessages(List<Member> running) {
    return running.stream().mapToLong(it -> it.instance().journaler().queuedMessages()).sum();
  }
}
