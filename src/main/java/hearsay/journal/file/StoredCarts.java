package hearsay.journal.file;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;

/// Finds the carts in a recording, and checks those that are read from a file.
final class StoredCarts {
  static final int MAX_PAYLOAD_CHARS = 1 << 16;

  /// The maximum number of siblings or dots in one cart.
  static final int MAX_BASIS_ROWS = 4_096;

  private static final int CHUNK = 1_024;

  private StoredCarts() {}

  /// Whether the journal mentions a cart, and so needs a format version that has carts.
  static boolean areIn(Journal journal) {
    boolean isFound =
        !journal.base().rule().type().isCounter()
            || journal.base().flights().values().stream()
                .anyMatch(flight -> !flight.message().kind().type().isCounter());
    for (long next = journal.begin(); !isFound && next < journal.end(); next += CHUNK) {
      isFound = journal.read(next, CHUNK).stream().anyMatch(entry -> mentionsCart(entry.event()));
    }
    return isFound;
  }

  /// An external node can send a cart to a cluster of counters.
  private static boolean mentionsCart(JournalEvent event) {
    return (event instanceof JournalEvent.ClusterStarted started
            && !started.rule().type().isCounter())
        || (event instanceof JournalEvent.FrameSent sent
            && !sent.message().kind().type().isCounter());
  }

  /// @throws MalformedValueException if a state does not suit the cluster or exceeds a limit
  static void check(ClusterSnapshot base) {
    if (base.rule().type().isCounter() != (base.operations().cart() == null)) {
      throw new MalformedValueException("the recorded updates do not suit the rule");
    }
    base.nodes().values().stream()
        .map(NodeSnapshot::state)
        .forEach(state -> check(state, base.rule()));
    base.flights().values().forEach(flight -> check(flight.message()));
  }

  /// Checks an event of a cluster that follows `rule`.
  ///
  /// @throws MalformedValueException if the event does not suit the cluster or exceeds a limit
  static void check(JournalEvent event, Rule rule) {
    switch (event) {
      case JournalEvent.NodeStarted started -> check(started.state(), rule);
      case JournalEvent.Forked forked ->
          require(rule.type().isCounter() == (forked.operations().cart() == null), rule);
      case JournalEvent.OperationClicked clicked ->
          require(rule.type().accepts(clicked.operation()), rule);
      case JournalEvent.OperationsApplied applied -> {
        var update = applied.update();
        require(
            update == null
                ? rule.type().isCounter()
                : !rule.type().isCounter() && rule.type().accepts(update.operation()),
            rule);
        check(applied.before(), rule);
        check(applied.after(), rule);
      }
      case JournalEvent.FrameSent sent -> check(sent.message());
      case JournalEvent.FrameDelivered delivered -> {
        check(delivered.before(), rule);
        check(delivered.after(), rule);
      }
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  private static void check(Message message) {
    if (message instanceof Message.CartPull(var cart)) {
      checkSize(cart);
    } else if (message instanceof Message.CartPush(var cart)) {
      checkSize(cart);
    }
  }

  private static void check(ReplicaState state, Rule rule) {
    switch (state) {
      case CounterState _ -> require(rule.type().isCounter(), rule);
      case CartState cart -> {
        require(cart.rule().equals(rule), rule);
        checkSize(cart);
      }
    }
  }

  private static void checkSize(CartState cart) {
    int rows =
        switch (cart.view().basis()) {
          // TODO67
          case Basis.None _, Basis.Timestamp _, Basis.Printed _ -> 1;
          case Basis.Siblings(var siblings) -> siblings.size();
          case Basis.Dots(var dots, _) -> dots.size();
        };
    if (rows > MAX_BASIS_ROWS || cart.payload().length() > MAX_PAYLOAD_CHARS) {
      throw new MalformedValueException(
          "a cart may have at most %d siblings or dots and a payload of %d characters"
              .formatted(MAX_BASIS_ROWS, MAX_PAYLOAD_CHARS));
    }
  }

  private static void require(boolean isSuitable, Rule rule) {
    if (!isSuitable) {
      throw new MalformedValueException(
          "a state or an update does not suit the rule " + rule.keyword());
    }
  }
}
