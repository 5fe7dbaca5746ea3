package hearsay.journal.file;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.protocol.CartCodec;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.BroadcastLedger;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationSet;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import org.jspecify.annotations.Nullable;

/// Checks that the states and updates in a recording suit its rule.
final class StoredRules {
  static final int MAX_PAYLOAD_CHARS = 1 << 16;

  /// The maximum number of siblings or dots in one cart.
  static final int MAX_BASIS_ROWS = 4_096;

  private StoredRules() {}

  /// @throws MalformedValueException if a state does not suit the cluster or exceeds a limit
  static void check(ClusterSnapshot base) {
    if (!suits(base.operations(), base.rule())) {
      throw new MalformedValueException("the recorded updates do not suit the rule");
    }
    checkName(base.rule(), base.environment().ruleName());
    StoredSteps.checkNames(base.environment().names());
    var sideNames = base.environment().sideNames();
    StoredSteps.checkSideNames(sideNames == null ? null : sideNames.values());
    require(base.rule().isCustom() || base.environment().ruleFaults() == null, base.rule());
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
      case JournalEvent.ClusterStarted started -> checkName(rule, started.ruleName());
      case JournalEvent.RuleFailed _ -> require(rule.isCustom(), rule);
      case JournalEvent.NodeStarted started -> check(started.state(), rule);
      case JournalEvent.Forked forked -> require(suits(forked.operations(), rule), rule);
      case JournalEvent.OperationClicked clicked -> require(rule.allows(clicked.operation()), rule);
      case JournalEvent.OperationsApplied applied -> {
        var update = applied.update();
        require(
            update == null
                ? rule.type().isCounter()
                : !rule.type().isCounter() && rule.allows(update.operation()),
            rule);
        require(rule.isOperationBased() == (applied.broadcast() != null), rule);
        check(applied.before(), rule);
        check(applied.after(), rule);
      }
      case JournalEvent.FrameSent sent -> check(sent.message());
      case JournalEvent.FrameDelivered delivered -> {
        require(rule.isOperationBased() || delivered.handled() == null, rule);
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

  private static boolean suits(OperationLedger ledger, Rule rule) {
    var broadcasts = ledger.broadcasts();
    return rule.type().isReplicatedWhole() == (ledger.cart() != null)
        && rule.isOperationBased() == (broadcasts != null)
        && (broadcasts == null || namesOnlyItsOperations(broadcasts));
  }

  private static boolean namesOnlyItsOperations(BroadcastLedger ledger) {
    var all = OperationSet.range(0, ledger.entries().size());
    return ledger.entries().stream().allMatch(entry -> all.containsAll(entry.seen()))
        && ledger.replicas().values().stream().allMatch(it -> all.containsAll(it.delivered()));
  }

  private static void checkName(Rule rule, @Nullable String name) {
    if (rule.isCustom() == (name == null)) {
      throw new MalformedValueException(
          "a custom rule must have a name, and a built-in rule must not");
    }
    checkLength(name == null ? "" : name);
  }

  private static void check(Message message) {
    if (message instanceof Message.Whole whole) {
      checkSize(whole.state());
    }
  }

  private static void check(ReplicaState state, Rule rule) {
    switch (state) {
      case PnCounter _, VersionedCounter _ ->
          require(rule.isStateBasedCounter() || rule.accepts(state), rule);
      case WholeState whole -> {
        require(whole.rule().equals(rule), rule);
        checkSize(whole);
      }
    }
  }

  private static void checkSize(WholeState state) {
    checkLength(state.payload());
    switch (state) {
      case CartState cart -> checkSize(cart.view().basis());
      case CustomCounterState counter -> {
        checkLength(counter.text());
        if (counter.value().abs().toString().length() > CartCodec.MAX_VALUE_DIGITS) {
          throw new MalformedValueException(
              "a value may have at most %d digits".formatted(CartCodec.MAX_VALUE_DIGITS));
        }
      }
    }
  }

  private static void checkSize(Basis basis) {
    switch (basis) {
      case Basis.None _, Basis.Timestamp _ -> {}
      case Basis.Printed(var text) -> checkLength(text);
      case Basis.Siblings(var siblings) -> checkRows(siblings.size());
      case Basis.Dots(var dots, _) -> checkRows(dots.size());
    }
  }

  private static void checkRows(int rows) {
    if (rows > MAX_BASIS_ROWS) {
      throw new MalformedValueException(
          "a cart may have at most %d siblings or dots".formatted(MAX_BASIS_ROWS));
    }
  }

  private static void checkLength(String text) {
    if (text.length() > MAX_PAYLOAD_CHARS) {
      throw new MalformedValueException(
          "a rule's name, and a state's payload or text, may have at most %d characters"
              .formatted(MAX_PAYLOAD_CHARS));
    }
  }

  private static void require(boolean isSuitable, Rule rule) {
    if (!isSuitable) {
      throw new MalformedValueException(
          "a state or an update does not suit the rule " + rule.keyword());
    }
  }
}
