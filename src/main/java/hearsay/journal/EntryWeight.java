package hearsay.journal;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;

/// An estimator of the heap memory that a journal entry retains.
final class EntryWeight {
  /// The estimated heap size of a journal entry and its event, excluding counter states.
  static final int BASE_BYTES = 250;

  /// The estimated heap size of one replica ID or link in a list.
  private static final long BYTES_PER_ACTOR = 20;

  private EntryWeight() {}

  /// Estimates an event's heap size, excluding counter states shared with an earlier journal entry.
  /// The estimate can be too high, because a shared replica ID is counted once per state that uses
  /// it.
  @SuppressWarnings("ReferenceEquality") // a shared instance uses no extra memory
  static long bytes(JournalEvent event) {
    return BASE_BYTES
        + switch (event) {
          case JournalEvent.NodeStarted started -> bytes(started.state());
          case JournalEvent.OperationsApplied applied -> bytes(applied.after());
          case JournalEvent.FrameDelivered delivered ->
              (delivered.after() == delivered.before() ? 0 : bytes(delivered.after()))
                  + BASE_BYTES * (long) delivered.handlings().size();
          case JournalEvent.FrameSent sent ->
              sent.message() instanceof Message.Delta(var news)
                  ? news.bytes()
                  : BYTES_PER_ACTOR * sent.message().size();
          case JournalEvent.RuleFailed failed -> bytes(failed.reason());
          case JournalEvent.LogAppended appended -> bytes(appended.changed());
          case JournalEvent.RequestEnded(var request) when request.isRead() ->
              request.state() == null ? 0 : bytes(request.state());
          case JournalEvent.Forked forked ->
              BYTES_PER_ACTOR * forked.operations().acknowledged().size();
          case JournalEvent.TreeChanged changed -> BYTES_PER_ACTOR * changed.actors().size();
          case JournalEvent.TopologyChanged changed -> BYTES_PER_ACTOR * changed.links().size();
          case JournalEvent.RoundStarted round -> BYTES_PER_ACTOR * round.targets().size();
          case JournalEvent.ClusterEvent _,
              JournalEvent.NodeEvent _,
              JournalEvent.OperationEvent _,
              JournalEvent.DiscoveryEvent _,
              JournalEvent.FrameEvent _,
              JournalEvent.GossipEvent _,
              JournalEvent.LinkEvent _ ->
              0;
        };
  }

  private static int bytes(ReplicaState state) {
    return switch (state) {
      case PnCounter counter -> counter.bytes();
      case VersionedCounter _ -> 0;
      // The view takes a few times as much space as the payload that it shows.
      case CartState cart ->
          cart.history().bytes()
              + 4 * cart.payload().length()
              + (cart.view().basis() instanceof Basis.Printed(var text) ? bytes(text) : 0);
      case CustomCounterState counter ->
          counter.history().bytes()
              + counter.updates().bytes()
              + bytes(counter.payload())
              + bytes(counter.text())
              + counter.value().bitLength() / Byte.SIZE;
    };
  }

  private static int bytes(Detail detail) {
    return switch (detail) {
      case Detail.Literal(var text) -> bytes(text);
      case Detail.Keyed(_, var arguments) -> arguments.stream().mapToInt(EntryWeight::bytes).sum();
    };
  }

  private static int bytes(String text) {
    return Character.BYTES * text.length();
  }
}
