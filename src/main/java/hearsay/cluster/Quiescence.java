package hearsay.cluster;

import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.journal.Journal;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.List;
import java.util.stream.Stream;

/// Detects the moment at which no node is working and no message is moving. Thread-safe.
record Quiescence(Members members, Journal journal) {
  /// Looks at the queues, the links and the nodes, in the order in which a message passes through
  /// them. Only a new message can get behind this scan, and the count of messages reveals it.
  boolean isReached() {
    var running = members.all().stream().filter(Member::isRunning).toList();
    if (running.isEmpty()) {
      return true;
    }
    long before = queuedMessages(running);
    // A queue may hold messages for an external node that never reads them.
    boolean skipsQueues =
        !members.gossipMode().hasRounds() && !members.externalNodes().links().isEmpty();
    return (skipsQueues || running.stream().allMatch(it -> it.instance().journaler().isUpToDate()))
        && moving().findAny().isEmpty()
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
