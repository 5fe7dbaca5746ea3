package hearsay.verify.rule;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// One step of a story. Nodes and messages are numbered from 1. `toString` gives the notation of
/// stories.
public sealed interface ModelStep {
  static String nodeName(int node) {
    return "n" + node;
  }

  static String messageName(int message) {
    return "m" + message;
  }

  /// Returns the ID that a rule sees for the `count`th replica of a node that makes an update.
  static ActorId replica(String node, int count) {
    return new ActorId(node, count == 1 ? 0 : count);
  }

  /// Returns `n1` for a node's first [#replica], `n1#2` for its second, and so on.
  static String replicaName(ActorId replica) {
    return replica.incarnation() == 0 ? replica.name() : replica.toString();
  }

  /// Returns the node at which the step happens. No other node's state changes.
  int node();

  /// Returns the named message that the step sends.
  default OptionalInt sent() {
    return OptionalInt.empty();
  }

  /// An update, such as `n1-10`, `n1+milk@5` or `n1+1>m1`.
  ///
  /// @param timeMillis the time on the node's clock, if the story gives one
  /// @param sent the message for what the node pushes after the update; if empty, nothing is sent
  record Apply(int node, Operation operation, OptionalLong timeMillis, OptionalInt sent)
      implements ModelStep {
    public Apply(int node, Operation operation) {
      this(node, operation, OptionalLong.empty(), OptionalInt.empty());
    }

    /// Returns the time of the update if it is at this position of its story, counted from 1.
    public long timeMillisAt(int position) {
      return timeMillis.orElse(position);
    }

    @Override
    public String toString() {
      return nodeName(node)
          + operation
          + (timeMillis.isPresent() ? "@" + timeMillis.getAsLong() : "")
          + (sent.isPresent() ? ">" + messageName(sent.getAsInt()) : "");
    }
  }

  /// `n1>m1`, in which n1 sends its whole state.
  record Send(int node, int message) implements ModelStep {
    @Override
    public OptionalInt sent() {
      return OptionalInt.of(message);
    }

    @Override
    public String toString() {
      return nodeName(node) + ">" + messageName(message);
    }
  }

  /// `m1>n2`, in which a message arrives. It can arrive again, there or elsewhere.
  record Deliver(int message, int node) implements ModelStep {
    @Override
    public String toString() {
      return messageName(message) + ">" + nodeName(node);
    }
  }

  /// `n1>n2`, in which n1 sends its whole state and n2 merges it at once.
  record Merge(int from, int node) implements ModelStep {
    public Merge {
      require(from != node, "a node cannot send to itself");
    }

    @Override
    public String toString() {
      return nodeName(from) + ">" + nodeName(node);
    }
  }

  /// `n1:restart`, in which n1 loses its state and gets a new replica ID. Its messages remain.
  record Restart(int node) implements ModelStep {
    @Override
    public String toString() {
      return nodeName(node) + ":restart";
    }
  }
}
