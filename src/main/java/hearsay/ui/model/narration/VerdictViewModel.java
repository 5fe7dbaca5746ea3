package hearsay.ui.model.narration;

import hearsay.engine.crdt.CounterRule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.lesson.OpenQuestion;
import hearsay.ui.model.pulse.ShownMoment;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/// View model of the convergence status and its on-demand explanation. Application thread only.
public final class VerdictViewModel {
  private final ReadOnlyObjectWrapper<VerdictText> verdict =
      new ReadOnlyObjectWrapper<>(
          VerdictText.of(
              new Verdict.NoneRunning(), BigInteger.ZERO, BigInteger.ZERO, Map.of(), true));
  private final ReadOnlyObjectWrapper<WhyText> why = new ReadOnlyObjectWrapper<>(WhyText.NONE);
  private final ReadOnlyObjectWrapper<Map<String, Badge>> badges =
      new ReadOnlyObjectWrapper<>(Map.of());
  private final BooleanProperty whyShown = new SimpleBooleanProperty();

  /// The minimum interval between refreshes of the explanation. Each refresh takes milliseconds.
  private static final long EXPLAIN_INTERVAL_NANOS = 250_000_000;

  private long judgedPosition = -1;
  private long explainedPosition = -1;
  private long explainedAtNanos;
  private boolean isHidden;

  public VerdictViewModel() {}

  public ReadOnlyObjectProperty<VerdictText> verdictProperty() {
    return verdict.getReadOnlyProperty();
  }

  /// The explanation of the convergence status, updated only while [#whyShownProperty] is true.
  public ReadOnlyObjectProperty<WhyText> whyProperty() {
    return why.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<Map<String, Badge>> badgesProperty() {
    return badges.getReadOnlyProperty();
  }

  public BooleanProperty whyShownProperty() {
    return whyShown;
  }

  public void clear() {
    judgedPosition = -1;
    explainedPosition = -1;
    whyShown.set(false);
  }

  /// Sets whether a placeholder replaces the status and its explanation, starting with the next
  /// frame.
  public void setHidden(boolean hidden) {
    if (hidden != isHidden) {
      isHidden = hidden;
      clear();
    }
  }

  private static VerdictText placeholder() {
    var text = OpenQuestion.message("status.hidden").toString();
    return new VerdictText(
        VerdictText.Shape.NOTHING, VerdictText.Tone.NEUTRAL, text, "", List.of());
  }

  public void onFrame(ShownMoment showing, JournalTimes times) {
    var snapshot = showing.snapshot();
    if (snapshot.position() != judgedPosition || showing.isJump()) {
      judgedPosition = snapshot.position();
      var shown = new TreeMap<String, Badge>();
      snapshot.requests().current().forEach((node, it) -> shown.put(node, new Badge(it, false)));
      if (!shown.equals(badges.get())) {
        badges.set(shown);
      }
      var judged = isHidden ? placeholder() : judge(snapshot);
      if (!judged.equals(verdict.get())) { // avoids a needless layout pass
        verdict.set(judged);
      }
    }
    if (isHidden || !whyShown.get()) {
      why.set(WhyText.NONE);
      explainedPosition = -1;
    } else if (isExplanationDue(showing)) {
      explainedPosition = snapshot.position();
      explainedAtNanos = showing.wallNanos();
      why.set(WhyText.of(snapshot, times, showing.wallNanos() / 1_000_000));
    }
  }

  /// Describes the convergence status of a snapshot. Thread-safe.
  public static VerdictText judge(ClusterSnapshot snapshot) {
    var judged = verdict(snapshot);
    var operations = snapshot.operations();
    var lost = lost(snapshot);
    var isAlone = snapshot.external().isAllLocal();
    return VerdictText.of(judged, operations.increments(), operations.decrements(), lost, isAlone)
        .withPartition(snapshot)
        .unlessOutranked(judged, snapshot)
        .withRemovals(judged, snapshot.nodes().keySet())
        .withReunion(snapshot.partitionMerge(), judged)
        .withJoining(judged instanceof Verdict.Spreading ? snapshot.joining() : List.of())
        .withMean(judged, snapshot)
        .withQuorums(snapshot, lost)
        .withDissent(dissent(snapshot))
        .withBug(snapshot.environment().bug());
  }

  /// Returns the verdict, counting external nodes as converged if they agree with the local nodes.
  private static Verdict verdict(ClusterSnapshot snapshot) {
    var own = Verdict.of(snapshot);
    return own instanceof Verdict.Converged(var nodes, var value)
        ? new Verdict.Converged(nodes + Explanation.countAgreeingExternal(snapshot), value)
        : own;
  }

  private static Map<String, Tally> lost(ClusterSnapshot snapshot) {
    var lost = new TreeMap<String, Tally>(NodeNames.ORDER);
    // A removed node has no snapshot that records its lost updates.
    if (snapshot.rule() == CounterRule.PN
        && snapshot.operations().acknowledged().keySet().stream()
            .anyMatch(actor -> !snapshot.nodes().containsKey(actor.name()))) {
      lost.putAll(PnOperations.byNode(PnOperations.lost(snapshot)));
    }
    for (var node : snapshot.nodes().values()) {
      if (!node.lost().equals(Tally.ZERO)) {
        lost.put(node.name(), node.lost());
      }
    }
    return lost;
  }

  /// Whether the explanation needs a refresh. It is refreshed after a seek, and also periodically
  /// because it contains elapsed times.
  private boolean isExplanationDue(ShownMoment showing) {
    return explainedPosition < 0
        || showing.isJump()
        || Math.abs(showing.wallNanos() - explainedAtNanos) >= EXPLAIN_INTERVAL_NANOS;
  }

  /// Describes external nodes that disagree. The verdict itself covers only local nodes.
  private static String dissent(ClusterSnapshot snapshot) {
    var hasExternalNodes = snapshot.nodes().values().stream().anyMatch(NodeSnapshot::isExternal);
    return hasExternalNodes ? Explanation.disagreementText(snapshot) : "";
  }
}
