package hearsay.journal.verdict;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.node.ActorLimit;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The result of the convergence check. Only [#isConverged] means success. The check covers only
/// running local nodes, because the state of an external node is uncertain.
///
/// Maps of lost operations are keyed by the node that acknowledged the operations. A `failed` list
/// names the nodes that were stopped by an internal error.
public sealed interface Verdict {
  /// The verdict when all running nodes have the same state, and that state includes every
  /// acknowledged operation.
  record Converged(int nodes, BigInteger value) implements Verdict {}

  /// The verdict when updates are still propagating.
  ///
  /// @param upToDate the number of running nodes that are not [behind][Lag]
  record Spreading(int upToDate, int nodes) implements Verdict {}

  /// The verdict when [the gossip in rounds is over][Settling#isGossipOver], although no partition
  /// separates the nodes that are behind from the updates.
  ///
  /// @param hasDiedOut whether all nodes have stopped pushing. Otherwise they pull, and the links
  ///   that could help are open in one direction only.
  record Stalled(int behind, int nodes, boolean hasDiedOut) implements Verdict {}

  /// The verdict when only the listed nodes differ from the others, and they reach nobody because
  /// the discovery server has not given them their peers. No link is to blame.
  record AwaitingPeers(List<String> nodes) implements Verdict {
    public AwaitingPeers {
      nodes = List.copyOf(nodes);
    }
  }

  /// The verdict when a network partition prevents convergence.
  ///
  /// @param heal a minimal set of undirected links to heal; empty if only a restart can help
  /// @param missing localized descriptions of the updates that each group is missing
  record Partitioned(List<Link> heal, List<String> missing) implements Verdict {
    public Partitioned {
      heal = List.copyOf(heal);
      missing = List.copyOf(missing);
    }
  }

  /// The verdict when the nodes agree on a state that does not match the acknowledged operations.
  /// This verdict occurs only with the versioned counter, a custom counter or an injected bug.
  ///
  /// @param acknowledged the sum of the operations that local nodes acknowledged; for a custom
  ///   counter, of those that the running nodes have seen
  /// @param lost the lost operations, or an empty map if they cannot be identified
  record AgreeButWrong(BigInteger value, BigInteger acknowledged, Map<String, Tally> lost)
      implements Verdict {
    public AgreeButWrong {
      lost = sorted(lost);
    }
  }

  /// The verdict when all versioned counters have the same value, but the value cannot be verified
  /// because external nodes have changed it.
  record AgreeWithExternal(BigInteger value, BigInteger acknowledged, List<String> failed)
      implements Verdict {
    public AgreeWithExternal {
      failed = List.copyOf(failed);
    }

    public AgreeWithExternal(BigInteger value, BigInteger acknowledged) {
      this(value, acknowledged, List.of());
    }
  }

  /// The verdict when several versioned counters have the highest version but different values.
  /// Gossip cannot resolve this conflict.
  record Stuck(BigInteger version, List<BigInteger> counters) implements Verdict {
    public Stuck {
      counters = List.copyOf(counters);
    }
  }

  /// The verdict when the running nodes agree, but other nodes were stopped by an internal error.
  ///
  /// @param heldOnly operations that no running node has, keyed by the stopped node that has them
  record StoppedByError(List<String> failed, Map<String, Tally> heldOnly, Map<String, Tally> lost)
      implements Verdict {
    public StoppedByError {
      failed = List.copyOf(failed);
      heldOnly = sorted(heldOnly);
      lost = sorted(lost);
    }
  }

  /// The verdict when the running nodes agree, but some operations exist only in the logs of
  /// crashed nodes.
  ///
  /// @param operations those operations, keyed by the crashed node whose log has them
  record HeldOnlyByCrashed(Map<String, Tally> operations, Map<String, Tally> lost)
      implements Verdict {
    public HeldOnlyByCrashed {
      operations = sorted(operations);
      lost = sorted(lost);
    }

    public HeldOnlyByCrashed(Map<String, Tally> operations) {
      this(operations, Map.of());
    }
  }

  /// The verdict when all PN-counters agree, but operations were lost because a node either crashed
  /// without a log or was removed.
  record LostWithCrash(Map<String, Tally> operations) implements Verdict {
    public LostWithCrash {
      operations = sorted(operations);
    }
  }

  /// The verdict when all PN-counters agree, but operations were lost because a node reused its
  /// replica ID after a crash. Peers still store the node's old totals, which mask its new
  /// operations.
  ///
  /// @param lost operations that were lost for reasons other than a reused replica ID
  record LostToAmnesia(Map<String, Tally> operations, Map<String, Tally> lost) implements Verdict {
    public LostToAmnesia {
      operations = sorted(operations);
      lost = sorted(lost);
    }
  }

  /// The verdict when an injected bug has made the replicas diverge permanently.
  record Diverged(BigInteger lowest, BigInteger highest, BigInteger acknowledged)
      implements Verdict {}

  /// The verdict when an injected bug has made a replica count more operations than were
  /// acknowledged.
  record Overcounted(BigInteger lowest, BigInteger highest, BigInteger acknowledged)
      implements Verdict {}

  /// The verdict when nodes that deliver in arrival order have counted operations again, or will
  /// never get them. Both maps are keyed by the node whose value is affected.
  record Miscounted(Map<String, Tally> repeated, Map<String, Tally> missed) implements Verdict {
    public Miscounted {
      repeated = sorted(repeated);
      missed = sorted(missed);
    }
  }

  /// The verdict when PN-counters have diverged permanently because the listed nodes reached the
  /// [ActorLimit].
  record Full(List<String> nodes) implements Verdict {
    public Full {
      nodes = List.copyOf(nodes);
    }
  }

  record NoneRunning(List<String> failed) implements Verdict {
    public NoneRunning {
      failed = List.copyOf(failed);
    }

    public NoneRunning() {
      this(List.of());
    }
  }

  /// The verdict for an imported trace, which is not checked because its correct result is unknown.
  record NotChecked() implements Verdict {}

  /// A verdict on carts whose running nodes have all seen the same updates.
  sealed interface OfCart extends Verdict {}

  /// The verdict when all running nodes show the expected cart of all acknowledged updates.
  record CartConverged(int nodes, Set<Item> items) implements OfCart {
    public CartConverged {
      items = Item.setOf(items);
    }
  }

  /// The verdict when the nodes agree on a cart other than the expected one.
  ///
  /// @param lost expected items that the cart lacks
  /// @param cameBack items in the cart that were removed
  /// @param neverAdded items in the cart although it has seen no add of them
  record CartAnomaly(Set<Item> items, Set<Item> lost, Set<Item> cameBack, Set<Item> neverAdded)
      implements OfCart {
    public CartAnomaly {
      items = Item.setOf(items);
      lost = Item.setOf(lost);
      cameBack = Item.setOf(cameBack);
      neverAdded = Item.setOf(neverAdded);
    }
  }

  /// The verdict when the nodes agree on the expected cart of the updates that they have seen, but
  /// other `updates` were lost because their node crashed or was removed.
  record CartLostWithCrash(Set<Item> items, List<Update> updates) implements OfCart {
    public CartLostWithCrash {
      items = Item.setOf(items);
      updates = List.copyOf(updates);
    }
  }

  /// The verdict when the same updates have led to different states, which no correct rule allows.
  record CartDiverged() implements OfCart {}

  /// The verdict when the same updates have led to different states of a custom counter.
  ///
  /// @param total the true total of those updates
  record CounterDiverged(BigInteger total) implements Verdict {}

  /// The verdict when the listed nodes cannot catch up, because their custom rule fails to merge.
  ///
  /// @param reason the reason of the first node
  record MergeFailed(List<String> nodes, Detail reason) implements Verdict {
    public MergeFailed {
      nodes = List.copyOf(nodes);
    }
  }

  /// Whether all running nodes agree on the correct result of all acknowledged operations.
  default boolean isConverged() {
    return this instanceof Converged || this instanceof CartConverged;
  }

  static Verdict of(ClusterSnapshot snapshot) {
    return ConvergenceCheck.check(snapshot);
  }

  /// Returns the verdict for a view, in which the updates of a [PendingTie] are still spreading.
  static Verdict shown(ClusterSnapshot snapshot) {
    var verdict = of(snapshot);
    return (verdict instanceof AgreeButWrong || verdict instanceof Stuck)
            && PendingTie.of(snapshot).exists()
        ? Lag.of(snapshot, snapshot.running()).spreading()
        : verdict;
  }

  /// Describes the verdict in the current language.
  default String text() {
    return VerdictDescription.of(this);
  }

  private static Map<String, Tally> sorted(Map<String, Tally> operations) {
    var sorted = new TreeMap<String, Tally>(NodeNames.ORDER);
    sorted.putAll(operations);
    return Collections.unmodifiableMap(sorted);
  }
}
