package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.Recovery;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A status as an icon, a colour and text. The status never depends on colour alone: only
/// [Tone#GOOD] is green, and it always has a check mark.
///
/// @param detail an additional line; may be empty
/// @param heal the undirected links to heal in order to reconnect the cluster; may be empty
public record VerdictText(Kind kind, String text, String detail, List<Link> heal) {
  public enum Shape {
    CHECK,
    PIE,
    SLASHES,
    CROSS,
    EQUAL,
    NOT_EQUAL,
    EXCLAMATION,
    PLUS,
    NOTHING
  }

  public enum Tone {
    GOOD,
    SPREADING,
    APART,
    WRONG,
    NEUTRAL
  }

  private static final Texts TEXTS = Texts.of(VerdictText.class);

  public VerdictText {
    heal = List.copyOf(heal);
  }

  public Shape shape() {
    return kind.shape;
  }

  public Tone tone() {
    return kind.tone;
  }

  /// Describes a counter's verdict, given the totals of acknowledged updates.
  ///
  /// @param lost the lost updates, keyed by the node that acknowledged them
  /// @param isAlone whether all updates must have been acknowledged by nodes in this process
  public static VerdictText of(
      Verdict verdict,
      BigInteger increments,
      BigInteger decrements,
      Map<String, Tally> lost,
      boolean isAlone) {
    var sum = sum(increments, decrements);
    var total = total(increments, decrements, Map.of(), isAlone);
    var detail =
        switch (verdict) {
          case Verdict.Converged(var nodes, _) -> TEXTS.get("verdict.agreed", nodes);
          case Verdict.Spreading _,
              Verdict.Stalled _,
              Verdict.AwaitingPeers _,
              Verdict.NoneRunning _,
              Verdict.Miscounted _ ->
              joined(total, lost(lost));
          case Verdict.Partitioned(_, var lacks) ->
              joined(total, NodeNames.joinTruncated(lacks), lost(lost));
          // When the value is right by coincidence, the headline already names the lost updates.
          case Verdict.AgreeButWrong(var said, var all, var named) ->
              said.equals(all) ? total : lost(named);
          case Verdict.AgreeWithExternal _ -> TEXTS.get("verdict.total.here", sum);
          case Verdict.Stuck(var version, var counters) ->
              joined(stuck(version, counters), lost(lost));
          case Verdict.StoppedByError(_, var held, _) ->
              held.isEmpty() ? TEXTS.get("verdict.total.others", sum) : total;
          case Verdict.HeldOnlyByCrashed(var held, _) -> restart(held.keySet());
          case Verdict.LostWithCrash _, Verdict.LostToAmnesia _ -> total;
          case Verdict.Overcounted _, Verdict.Diverged _ -> lost(lost);
          case Verdict.Full _ -> TEXTS.get("verdict.full");
          case Verdict.NotChecked _ -> TEXTS.get("verdict.traced");
          case Verdict.OfCart _, Verdict.CounterDiverged _ -> "";
          case Verdict.MergeFailed(_, var reason) -> reason.text();
        };
    return of(verdict, detail);
  }

  /// Describes a verdict of any data type.
  public static VerdictText of(Verdict verdict, String detail) {
    var heal = verdict instanceof Verdict.Partitioned cut ? cut.heal() : List.<Link>of();
    return new VerdictText(kindOf(verdict), verdict.text(), detail, heal);
  }

  private static Kind kindOf(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Converged _, Verdict.CartConverged _ -> Kind.CONVERGED;
      case Verdict.Spreading _ -> Kind.IN_PROGRESS;
      case Verdict.Partitioned _ -> Kind.PARTITIONED;
      case Verdict.AgreeButWrong _,
          Verdict.LostWithCrash _,
          Verdict.LostToAmnesia _,
          Verdict.Overcounted _,
          Verdict.Miscounted _,
          Verdict.CartLostWithCrash _ ->
          Kind.WRONG_RESULT;
      case Verdict.Stuck _,
          Verdict.Diverged _,
          Verdict.Full _,
          Verdict.CartDiverged _,
          Verdict.CounterDiverged _,
          Verdict.MergeFailed _ ->
          Kind.DIVERGED;
      case Verdict.AgreeWithExternal it -> it.failed().isEmpty() ? Kind.AGREED : Kind.ANOMALY;
      case Verdict.NoneRunning it -> it.failed().isEmpty() ? Kind.REMARK : Kind.ANOMALY;
      case Verdict.StoppedByError _, Verdict.CartAnomaly _ -> Kind.ANOMALY;
      case Verdict.HeldOnlyByCrashed _, Verdict.Stalled _, Verdict.AwaitingPeers _ ->
          Kind.UNAVAILABLE;
      case Verdict.NotChecked _ -> Kind.REMARK;
    };
  }

  public VerdictText withHeadline(String headline) {
    return new VerdictText(kind, headline, detail, heal);
  }

  /// Appends `dissent`, which describes the external nodes that disagree. If `dissent` is not
  /// empty, the kind `CONVERGED` becomes `AGREED`.
  public VerdictText withDissent(String dissent) {
    if (dissent.isEmpty()) {
      return this;
    }
    var all = joined(detail, dissent);
    return kind == Kind.CONVERGED
        ? new VerdictText(Kind.AGREED, TEXTS.get("verdict.here", text), all, heal)
        : new VerdictText(kind, text, all, heal);
  }

  public VerdictText withBug(InjectedBug bug) {
    return bug == InjectedBug.NONE
        ? this
        : new VerdictText(kind, text, joined(bugLabel(bug), detail), heal);
  }

  public static String bugLabel(InjectedBug bug) {
    return TEXTS.get("verdict.broken", InjectedBugText.name(bug));
  }

  /// Replaces the advice to restart a crashed node when a restart would not help. That is the case
  /// if the running nodes would ignore the crashed node's counter because of its version.
  public VerdictText unlessOutranked(Verdict verdict, ClusterSnapshot snapshot) {
    if (!(verdict instanceof Verdict.HeldOnlyByCrashed(var held, _))
        || snapshot.rule().type().hasHistory()) {
      return this;
    }
    var agreed = snapshot.running().getFirst().state();
    var isAnyHigher =
        snapshot.recoverable().stream()
            .filter(node -> held.containsKey(node.name()))
            .anyMatch(node -> node.state().version().compareTo(agreed.version()) > 0);
    var why = TEXTS.get("verdict.outranked", agreed.version().toString());
    return isAnyHigher ? this : new VerdictText(kind, text, why, heal);
  }

  /// If the node that held the lost updates is not in `present`, attributes the loss to the node's
  /// removal rather than to a crash.
  public VerdictText withRemovals(Verdict verdict, Set<String> present) {
    if (!(verdict instanceof Verdict.LostWithCrash(var lost))
        || present.containsAll(lost.keySet())) {
      return this;
    }
    var isAllRemoved = Collections.disjoint(present, lost.keySet());
    var said = TEXTS.get(isAllRemoved ? "verdict.removed" : "verdict.gone", byNodeText(lost));
    return new VerdictText(kind, said, detail, heal);
  }

  /// Describes the sides of a partition. If all local nodes are connected, the text names the links
  /// to heal instead. Those links either lead to external nodes, or are needed because the nodes do
  /// not forward updates.
  public VerdictText withPartition(ClusterSnapshot snapshot, Recovery recovery) {
    if (kind == Kind.CONVERGED
        && snapshot.groups().size() > 1
        && !snapshot.external().mayBridge()) {
      var agreed = TEXTS.get("verdict.partitioned.agreed");
      return new VerdictText(
          Kind.PARTITIONED, PartitionStatus.of(snapshot, recovery), agreed, heal);
    }
    if (kind == Kind.PARTITIONED && snapshot.groups().size() > 1) {
      return new VerdictText(kind, PartitionStatus.of(snapshot, recovery), detail, heal);
    }
    if (heal.isEmpty()) {
      return kind == Kind.PARTITIONED && snapshot.environment().bug() == InjectedBug.SILENCE
          ? new VerdictText(kind, TEXTS.get("verdict.silent"), detail, heal)
          : this;
    }
    var named =
        new Verdict.Partitioned(heal.stream().map(snapshot::withDisplayNames).toList(), List.of());
    return new VerdictText(kind, named.text(), detail, heal);
  }

  /// Adds the mean counter value to the text as long as no node has received all updates of a large
  /// batch. The mean shows how far the batch has spread.
  public VerdictText withMean(Verdict verdict, ClusterSnapshot snapshot) {
    if (!(verdict instanceof Verdict.Spreading(var heard, var nodes))
        || heard > 0
        || !snapshot.operations().isLargeBatch()
        || !snapshot.rule().type().hasHistory()) {
      return this;
    }
    var sum =
        snapshot.running().stream()
            .map(node -> RuleValue.number(node.state()))
            .reduce(BigInteger.ZERO, BigInteger::add);
    var mean = TEXTS.get("verdict.mean", NodeNames.number(sum.divide(BigInteger.valueOf(nodes))));
    return new VerdictText(kind, text, joined(detail, mean), heal);
  }

  public VerdictText withJoining(List<String> nodes) {
    if (nodes.isEmpty()) {
      return this;
    }
    var joining = TEXTS.get("verdict.joining", nodes.size(), nodes.getFirst());
    return new VerdictText(kind, text, joined(joining, detail), heal);
  }

  /// Gives the total of the acknowledged updates, and names those that are lost.
  public static String total(
      BigInteger increments, BigInteger decrements, Map<String, Tally> lost, boolean isAlone) {
    var sum = sum(increments, decrements);
    return joined(TEXTS.get(isAlone ? "verdict.total" : "verdict.total.here", sum), lost(lost));
  }

  /// Formats the net total of all updates. Mixed increments and decrements appear as "3 − 3 = 0",
  /// since "0" alone would suggest that there were no updates.
  private static String sum(BigInteger increments, BigInteger decrements) {
    var sum = NodeNames.number(increments.subtract(decrements));
    return increments.signum() == 0 || decrements.signum() == 0
        ? sum
        : "%s − %s = %s".formatted(NodeNames.number(increments), NodeNames.number(decrements), sum);
  }

  /// The headline and detail as one sentence, for a screen reader.
  public String spoken() {
    return detail.isEmpty() ? text : text + ", " + detail;
  }

  private static String stuck(BigInteger version, List<BigInteger> counters) {
    return TEXTS.get(
        "verdict.stuck",
        version.toString(),
        NodeNames.joinWithAnd(counters.stream().map(NodeNames::number).toList()));
  }

  private static String restart(Collection<String> crashed) {
    return TEXTS.get("verdict.restart", NodeNames.list(crashed), crashed.size());
  }

  private static String joined(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
  }

  /// Describes the lost updates; empty if none were lost or there were too many to track.
  private static String lost(Map<String, Tally> lost) {
    return lost.isEmpty() ? "" : TEXTS.get("verdict.lost", byNodeText(lost));
  }

  public static String byNodeText(Map<String, Tally> operations) {
    return NodeNames.joinTruncated(
        operations.entrySet().stream()
            .map(entry ->
                TEXTS.get(
                    "verdict.lost.of",
                    NodeNames.signed(entry.getValue()),
                    NodeNames.printable(entry.getKey())))
            .toList());
  }
}
