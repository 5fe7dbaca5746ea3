package hearsay.engine.node;

import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.rule.CustomRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The initial state and persistence mode of a node.
///
/// @param state the state from the log or from a run that is continued, otherwise empty
/// @param isActorNew whether the replica ID was created for this start, so no peer has its entry
/// @param writtenNanos time of the last update, used only by [InjectedBug#CLOCK]
/// @param operations what a continued node of the operation-based counter has besides its state
public record RecoveredState(
    ReplicaState state,
    Kind kind,
    boolean isActorNew,
    long writtenNanos,
    @Nullable Operations operations) {
  /// A node's buffer, and the operations that it has delivered, each after its causes.
  public record Operations(DeliveryBuffer buffer, List<StampedOperation> delivered) {}

  public enum Kind {
    /// Operations are kept in memory only, and the node takes a new replica ID on each restart.
    NONE,
    /// Operations are applied and acknowledged once they are in the write-ahead log.
    LOG,
    /// The node restarts with an empty state and its old replica ID; see [InjectedBug#AMNESIA].
    AMNESIA,

    /// Like [#AMNESIA], for a node whose log was erased. It writes a new one as with [#LOG].
    LOGGED_AMNESIA;

    public static Kind of(boolean isLogged, boolean isAmnesiac) {
      if (isAmnesiac) {
        return isLogged ? LOGGED_AMNESIA : AMNESIA;
      }
      return isLogged ? LOG : NONE;
    }

    public boolean isLogged() {
      return this == LOG || this == LOGGED_AMNESIA;
    }
  }

  public RecoveredState(ReplicaState state, Kind kind, boolean isActorNew) {
    this(state, kind, isActorNew, 0, null);
  }

  /// Creates the initial state of a node that reuses an existing replica ID.
  public RecoveredState(ReplicaState state, Kind kind) {
    this(state, kind, false);
  }

  public static RecoveredState none(Rule rule) {
    return new RecoveredState(empty(rule), Kind.NONE, true);
  }

  /// Returns the empty state of a built-in rule.
  public static ReplicaState empty(Rule rule) {
    return empty(rule, null);
  }

  /// Returns the empty state of any rule. A custom rule may block or throw `RuleFault`.
  public static ReplicaState empty(Rule rule, @Nullable CustomRule custom) {
    return switch (rule.type()) {
      case PN -> PnCounter.empty();
      case VERSIONED -> VersionedCounter.ZERO;
      case CART, CUSTOM_COUNTER -> WholeStateRule.of(rule, custom).empty();
    };
  }

  /// Whether a node can start with a state that comes from a recording. `custom` is the code of the
  /// state's rule, if it has any, and may block or throw `RuleFault`.
  public static boolean isUsable(ReplicaState state, @Nullable CustomRule custom) {
    return switch (state) {
      case PnCounter _, VersionedCounter _ -> true;
      case WholeState whole -> WholeStateRule.of(whole.rule(), custom).isValid(whole);
    };
  }
}
