package hearsay.rivals;

import java.util.List;
import java.util.stream.IntStream;
import org.jgroups.blocks.atomic.SyncCounter;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.raft.blocks.CounterService;
import org.jgroups.stack.ProtocolStack;

/// The counter of jgroups-raft, on the low-latency channel of [JGroupsNode]. Every write and every
/// read is an entry in the leader's log, and returns when a majority has that entry.
record RaftNode(SyncCounter counter) implements Engine {
  /// @param isDurable whether the log is a file that is synced before an entry is confirmed, like
  ///   Hearsay's; otherwise it is in memory
  static RaftNode start(Place place, boolean isDurable) throws Exception {
    var raft =
        new RAFT()
            .raftId("n" + place.index())
            .members(IntStream.range(0, place.size()).mapToObj(i -> "n" + i).toList())
            .logClass((isDurable ? FileBasedLog.class : InMemoryLog.class).getName())
            .logDir(place.directory().toAbsolutePath().toString())
            .logUseFsync(isDurable) // off by default, even for a file
            .maxLogSize(Long.MAX_VALUE); // no snapshot interrupts a measurement
    if (!isDurable) {
      raft.maxLogCacheSize(0);
    }
    var channel = JGroupsNode.channel(place, true, false);
    var stack = channel.getProtocolStack();
    var protocols = List.of(new ELECTION(), raft, new REDIRECT());
    stack.addProtocols(protocols);
    for (var protocol : protocols) {
      protocol.setProtocolStack(stack).init();
    }
    var noDupes = new NO_DUPES();
    stack.insertProtocol(noDupes, ProtocolStack.Position.BELOW, GMS.class);
    noDupes.init();
    // By default, a read returns the local value, which may be stale.
    var service = new CounterService(channel).allowDirtyReads(false);
    JGroupsNode.join(channel, place);
    Waiting.until(() -> raft.leader() != null);
    return new RaftNode(service.asyncCounter("counter").sync());
  }

  @Override
  public void add() {
    counter.incrementAndGet();
  }

  @Override
  public void addToMajority() {
    add();
  }

  @Override
  public long read() {
    return counter.get();
  }

  @Override
  public long readLinearizably() {
    return read();
  }
}
