package hearsay.journal.event;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One action of the user during manual delivery. A move names messages instead of frames, so it
/// can be played again on another cluster, even one with another rule.
public sealed interface Move {
  /// A move that the journal stores in [JournalEvent.Moved], just before its effects. The other
  /// moves are derived from the events that they cause.
  sealed interface Stored extends Move {}

  /// A move on one of the copies of `message` that wait for the node `to`.
  sealed interface OnMessage extends Stored {
    String message();

    String to();
  }

  /// An update.
  ///
  /// @param timeMillis the update's timestamp, which a built-in counter ignores
  /// @param message the name of what the node pushes, or null if it pushes nothing. A quorum write
  ///   pushes nothing, but sends requests.
  /// @param to the receivers of `message`
  record Update(
      String node, Operation operation, long timeMillis, @Nullable String message, List<String> to)
      implements Stored {
    public Update {
      to = List.copyOf(to);
      require(message != null || to.isEmpty(), "a message with receivers needs a name");
    }
  }

  /// A node sends its whole state.
  record Send(String node, String message, List<String> to) implements Stored {
    public Send {
      to = List.copyOf(to);
    }
  }

  record Deliver(String message, String to) implements OnMessage {}

  record Drop(String message, String to) implements OnMessage {}

  record Duplicate(String message, String to) implements OnMessage {}

  record Read(String node) implements Move {}

  record Crash(String node) implements Move {}

  record Restart(String node) implements Move {}

  record Join(String node) implements Move {}

  record Leave(String node) implements Move {}

  /// A change to the consistency, a clock, the topology, the amnesia bug or the faults of links.
  /// Only the last can have several events.
  record Configure(List<JournalEvent> events) implements Move {
    public Configure {
      events = List.copyOf(events);
      require(!events.isEmpty(), "a change needs an event");
    }
  }
}
