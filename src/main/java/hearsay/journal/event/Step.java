package hearsay.journal.event;

import static hearsay.base.contract.Contract.require;
import static java.util.stream.Collectors.joining;

import hearsay.engine.crdt.Operation;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.gossip.GossipMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One thing that the user does to a cluster. A run is a setup and a list of steps. A step names
/// its nodes and messages, so it can be played on another cluster, even one with another rule.
///
/// A null component leaves a choice to the cluster. [JournalEvent.Stepped] records what it chose.
public sealed interface Step extends Command {
  /// Returns the nodes that the step names.
  default List<String> nodes() {
    return StepNotation.nodes(this);
  }

  /// Returns the notation of this step with a name for its event, which may be empty.
  default String named(String name) {
    return name.isEmpty() ? toString() : this + "=" + name;
  }

  /// Whether the step acts on a single message or on one node's round, which gossip in rounds does
  /// not allow.
  default boolean needsTree() {
    return switch (this) {
      case Update it -> it.message() != null;
      case Round it -> it.node() != null;
      case Move _, DeliverCopy _, Merge _, Intercept _ -> true;
      case Step _ -> false;
    };
  }

  /// Whether the step applies during a gossip round. Any other step first lets the round end.
  default boolean interruptsRound() {
    return this instanceof Cut
        || this instanceof Split
        || this instanceof Isolate
        || this instanceof OnTime;
  }

  /// A step with at most one message. Manual mode executes every update and every step on messages
  /// as such moves, and journals each in [JournalEvent.Moved].
  sealed interface Move extends Step {}

  /// A move on one of the copies of `message` that wait for the node `to`.
  sealed interface OnMessage extends Move {
    String message();

    String to();
  }

  /// An update that is sent as usual: `add 3 at n1`, `subtract 1 at n2` or `remove milk at n3`.
  ///
  /// @param clockMillis the correct time, to which the node adds the error of its clock
  record Operate(String node, Operation operation, @Nullable Long clockMillis) implements Step {
    public Operate(String node, Operation operation) {
      this(node, operation, null);
    }

    /// Creates an increment for a positive amount and a decrement for a negative one.
    public Operate(String node, int amount) {
      this(node, Operation.of(amount));
    }

    @Override
    public String toString() {
      return StepNotation.of(this);
    }
  }

  /// Concurrent updates, all applied before any message arrives: `together n1 +1, n4 -2`.
  record Together(Map<String, Operation> operations, @Nullable Long clockMillis) implements Step {
    public Together {
      operations = Map.copyOf(operations);
    }

    public Together(Map<String, Operation> operations) {
      this(operations, null);
    }

    @Override
    public String toString() {
      return StepNotation.of(this);
    }
  }

  /// An update that names its message: `n1+1`, `n1+milk@5` or `n1+1>m1`.
  ///
  /// @param timeMillis the update's timestamp, which a built-in counter ignores
  /// @param message the name of what the node pushes, or null if it pushes nothing. A quorum write
  ///   pushes nothing, but sends requests.
  /// @param to the receivers of `message`, or null for all the node's neighbours
  record Update(
      String node,
      Operation operation,
      @Nullable Long timeMillis,
      @Nullable String message,
      @Nullable List<String> to)
      implements Move {
    public Update {
      to = to == null ? null : List.copyOf(to);
      require(message != null || to == null || to.isEmpty(), "a message needs a name");
    }

    /// Returns the receivers that the step names.
    public List<String> receivers() {
      return Objects.requireNonNullElse(to, List.of());
    }

    @Override
    public String toString() {
      return node
          + operation
          + (timeMillis == null ? "" : "@" + timeMillis)
          + (message == null ? "" : ">" + message);
    }
  }

  /// `n1>m1`, in which n1 sends its whole state.
  ///
  /// @param to the receivers, or null for all the node's neighbours
  record Send(String node, String message, @Nullable List<String> to) implements Move {
    public Send {
      to = to == null ? null : List.copyOf(to);
    }

    /// Returns the receivers that the step names.
    public List<String> receivers() {
      return Objects.requireNonNullElse(to, List.of());
    }

    @Override
    public String toString() {
      return node + ">" + message;
    }
  }

  /// `m1>n2`, in which a waiting message arrives.
  record Deliver(String message, String to) implements OnMessage {
    @Override
    public String toString() {
      return message + ">" + to;
    }
  }

  /// `n1=a`, a local event. It changes no state, and clocks count it.
  record Local(String node, String name) implements Step {
    @Override
    public String toString() {
      return node + "=" + name;
    }
  }

  /// A duplicate of a waiting message arrives, because the story lets that message arrive again.
  record DeliverCopy(String message, String to) implements Step {
    @Override
    public String toString() {
      return message + ">" + to;
    }
  }

  record Drop(String message, String to) implements OnMessage {
    @Override
    public String toString() {
      return "drop " + message + " to " + to;
    }
  }

  record Duplicate(String message, String to) implements OnMessage {
    @Override
    public String toString() {
      return "duplicate " + message + " to " + to;
    }
  }

  /// `n1>n2`, in which n1 sends its whole state and n2 merges it at once.
  ///
  /// @param number the lowest number that the message may get
  record Merge(String from, String to, long number) implements Step {
    public Merge {
      require(!from.equals(to), "a node cannot send to itself");
    }

    @Override
    public String toString() {
      return from + ">" + to;
    }
  }

  /// Acts on a message that is moving in automatic mode: `hold n1->n2` or `drop n1->n2`.
  ///
  /// @param frame the message, or null for the oldest one on the link, preferring one that would
  ///   change its receiver
  record Intercept(Action action, Link link, @Nullable FrameKey frame) implements Step {
    public enum Action {
      HOLD,
      RECEIVE,
      DROP,
      DUPLICATE
    }

    @Override
    public String toString() {
      return action.name().toLowerCase(Locale.ROOT) + " " + StepNotation.of(Set.of(link));
    }
  }

  /// Starts a read at the current consistency level, without waiting for its result.
  record Read(String node) implements Step {
    @Override
    public String toString() {
      return "read at " + node;
    }
  }

  /// Lets the oldest waiting read or write time out now. It has no effect if none is waiting.
  record Timeout() implements Step {
    @Override
    public String toString() {
      return "timeout";
    }
  }

  /// Starts an anti-entropy round on a node, or on every node if `node` is null. If the nodes
  /// gossip in rounds, it starts one of those instead.
  record Round(@Nullable String node) implements Step {
    @Override
    public String toString() {
      return node == null ? "round everywhere" : "round at " + node;
    }
  }

  /// Cuts links in both directions (`cut n1-n4`) or in one direction (`cut n2->n5`).
  record Cut(Set<Link> links) implements Step {
    public Cut {
      links = Set.copyOf(links);
    }

    @Override
    public String toString() {
      return "cut " + StepNotation.of(links);
    }
  }

  /// Partitions the network: `split n1 n2 | n3 n4 n5`, or `split America: n1 n2 | Europe: n3`.
  /// Nodes in no group form one more side.
  ///
  /// @param names one for each group, and empty for a group without a name; null if none has one
  record Split(List<Set<String>> groups, @Nullable List<String> names) implements Step {
    public Split {
      groups = groups.stream().map(Set::copyOf).toList();
      names = names == null || names.stream().allMatch(String::isEmpty) ? null : List.copyOf(names);
      require(names == null || names.size() == groups.size(), "each side needs one name");
    }

    public Split(List<Set<String>> groups) {
      this(groups, null);
    }

    /// Returns the name of the group at an index, which is empty if it has none.
    public String name(int index) {
      return names == null ? "" : names.get(index);
    }

    /// Lists the groups as in "America: n1 n2 | n3", with the given spelling of names and nodes.
    public String sides(UnaryOperator<String> name, Function<Set<String>, String> nodes) {
      return IntStream.range(0, groups.size())
          .mapToObj(i ->
              (name(i).isEmpty() ? "" : name.apply(name(i)) + ": ") + nodes.apply(groups.get(i)))
          .collect(joining(" | "));
    }

    @Override
    public String toString() {
      return "split " + sides(name -> name, group -> String.join(" ", NodeNames.sorted(group)));
    }
  }

  record Isolate(String node) implements Step {
    @Override
    public String toString() {
      return "isolate " + node;
    }
  }

  /// Clears all faults on the given links, or on every link if `links` is empty.
  record Heal(Set<Link> links) implements Step {
    public Heal {
      links = Set.copyOf(links);
    }

    @Override
    public String toString() {
      return "heal " + (links.isEmpty() ? "everything" : StepNotation.of(links));
    }
  }

  /// Sets the message loss probability (0 to 1) on `links`, or on all links if `links` is empty.
  record Lose(double loss, Set<Link> links) implements Step {
    public Lose {
      links = Set.copyOf(links);
    }

    @Override
    public String toString() {
      return "lose "
          + StepNotation.percent(loss)
          + (links.isEmpty() ? " everywhere" : " on " + StepNotation.of(links));
    }
  }

  /// Replaces the faults of links: `faults n1-n2 latency 200 ms loss 5 % | n1->n3 cut`.
  record SetFaults(List<Group> groups) implements Step {
    /// Links that get the same faults. An empty set stands for all links.
    public record Group(Set<Link> links, LinkFaults faults) {
      public Group {
        links = Set.copyOf(links);
      }
    }

    public SetFaults {
      groups = List.copyOf(groups);
    }

    public static SetFaults of(Map<Link, LinkFaults> faults) {
      return new SetFaults(StepNotation.grouped(faults));
    }

    @Override
    public String toString() {
      return StepNotation.of(this);
    }
  }

  record Rewire(Topology topology) implements Step {
    @Override
    public String toString() {
      return "topology " + topology.text();
    }
  }

  record Crash(String node) implements Step {
    @Override
    public String toString() {
      return "crash " + node;
    }
  }

  record Restart(String node) implements Step {
    @Override
    public String toString() {
      return "restart " + node;
    }
  }

  /// Deletes the log of a crashed node, which then restarts as a node without a log does. It has no
  /// effect on a crashed node that has no log.
  record Erase(String node) implements Step {
    @Override
    public String toString() {
      return "erase " + node;
    }
  }

  /// A step on the cluster's own discovery server.
  sealed interface OnDiscovery extends Step {}

  /// Stops the discovery server. The nodes keep their peers, but a newcomer gets none.
  record CrashDiscovery() implements OnDiscovery {
    @Override
    public String toString() {
      return "crash discovery";
    }
  }

  /// Starts a stopped discovery server with an empty list, on which the nodes register again.
  record RestartDiscovery() implements OnDiscovery {
    @Override
    public String toString() {
      return "restart discovery";
    }
  }

  /// `n1:restart`, in which n1 crashes and restarts at once. Its waiting messages remain.
  record Reset(String node) implements Step {
    @Override
    public String toString() {
      return node + ":restart";
    }
  }

  /// Adds `count` nodes, which get the next unused names.
  ///
  /// @param added those names, once the step has been taken
  record Join(int count, @Nullable List<String> added) implements Step {
    public Join {
      added = added == null ? null : List.copyOf(added);
    }

    public Join(int count) {
      this(count, null);
    }

    @Override
    public String toString() {
      return count == 1 ? "join" : "join " + count;
    }
  }

  record Leave(List<String> nodes) implements Step {
    public Leave {
      nodes = List.copyOf(nodes);
    }

    public Leave(String node) {
      this(List.of(node));
    }

    @Override
    public String toString() {
      return "leave " + String.join(" ", nodes);
    }
  }

  /// Sets a node's clock: `clock n1 30 s fast`, `clock n1 5 min slow` or `clock n1 correct`.
  record SetClock(String node, long offsetMillis) implements Step {
    @Override
    public String toString() {
      return StepNotation.of(this);
    }
  }

  /// Sets the consistency levels of later writes and reads.
  record SetConsistency(Consistency consistency) implements Step {
    @Override
    public String toString() {
      if (consistency.isEventual()) {
        return "consistency eventual";
      }
      return consistency.equals(Consistency.MAJORITY)
          ? "consistency majority"
          : "consistency write " + consistency.write() + " read " + consistency.read();
    }
  }

  /// Sets whether nodes that restart without a log reuse their replica ID.
  record Amnesia(boolean isOn) implements Step {
    @Override
    public String toString() {
      return "amnesia " + (isOn ? "on" : "off");
    }
  }

  /// Changes the style of gossip: `gossip pull fanout 2`, `gossip push stop after 1` or `gossip
  /// tree`.
  record SetGossip(GossipMode mode) implements Step {
    @Override
    public String toString() {
      return "gossip " + mode;
    }
  }

  /// A step that stops or starts the cluster's time. The window's *Pause* is no step, so that a
  /// presenter can pause without leaving the story; `ExplicitPauses` writes it as one.
  sealed interface OnTime extends Step {}

  /// Holds all messages and timers. The nodes still take steps.
  record Pause() implements OnTime {
    @Override
    public String toString() {
      return "pause";
    }
  }

  record Play() implements OnTime {
    @Override
    public String toString() {
      return "play";
    }
  }

  record SetManual(boolean isOn) implements Step {
    @Override
    public String toString() {
      return "manual " + (isOn ? "on" : "off");
    }
  }
}
