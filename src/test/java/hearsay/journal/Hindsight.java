package hearsay.journal;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;

/// Holds what the picture says at each moment of a run against what the nodes did next.
public final class Hindsight {
  private final List<String> refuted = new ArrayList<>();
  private ClusterSnapshot before = ClusterSnapshot.EMPTY;
  private Verdict said = Verdict.of(before);

  private Hindsight() {}

  /// What turned out to be untrue, each with its position; empty if nothing did.
  ///
  /// @param entries of a run without foreign nodes, from its beginning
  public static List<String> refuted(List<JournalEntry> entries) {
    var hindsight = new Hindsight();
    entries.forEach(hindsight::take);
    return hindsight.refuted;
  }

  private void take(JournalEntry entry) {
    var after = ClusterFold.apply(before, entry);
    var verdict = Verdict.of(after);
    if (entry.event() instanceof JournalEvent.FrameDelivered delivered) {
      inkIsWhatChangesItsReceiver(delivered);
      aSideThatAgreesHoldsAsManyAsItsVersionSays(after);
    }
    if (entry.event() instanceof JournalEvent.FrameEvent) {
      if (isLastWord() && !verdict.equals(said)) {
        refute("%s became %s".formatted(said, verdict));
      }
      noFrameBringsBackWhatWasLost(after);
    }
    cardsNameWhatIsLostByNow(after, entry.event());
    before = after;
    said = verdict;
  }

  private void inkIsWhatChangesItsReceiver(JournalEvent.FrameDelivered delivered) {
    var flight = before.flights().get(delivered.frame());
    var isChanged = !delivered.before().equals(delivered.after());
    if (flight == null) {
      expect(!isChanged, "a frame that was not drawn changed its receiver: " + delivered.link());
    } else {
      expect(
          before.wouldChangeReceiver(flight) == isChanged,
          isChanged ? "hollow news" : "ink without news");
    }
    expect(!(isChanged && said instanceof Verdict.Converged), "green before the last ink landed");
  }

  /// Who adds up is never at rest: a late digest is enough to begin again.
  private boolean isLastWord() {
    return before.environment().bug() != InjectedBug.ADDITION
        && !(said instanceof Verdict.Spreading || said instanceof Verdict.Partitioned);
  }

  /// A node that acknowledged in haste may save a click, once it hears how far it had come; totals
  /// that are added up grow over any gap.
  private void noFrameBringsBackWhatWasLost(ClusterSnapshot after) {
    var mistake = before.environment().bug();
    if (mistake != InjectedBug.EARLY_ACK && mistake != InjectedBug.ADDITION) {
      for (var node : before.nodes().values()) {
        var still = after.node(node.name()).orElseThrow().lost();
        expect(still.covers(node.lost()), "the loss of " + node.name() + " came back");
      }
    }
  }

  private void aSideThatAgreesHoldsAsManyAsItsVersionSays(ClusterSnapshot now) {
    for (var side : now.groups()) {
      var states =
          side.members().stream()
              .map(name -> now.node(name).orElseThrow().state())
              .distinct()
              .toList();
      if (states.size() == 1 && states.getFirst() instanceof VersionedCounter state) {
        var held = LostUpdates.heldBy(side, now.operations().lineages()).size();
        expect(held == state.versionBits(), "%s holds %d in %s".formatted(side, held, state));
      }
    }
  }

  /// The fold looks for losses only after events that may change them.
  private void cardsNameWhatIsLostByNow(ClusterSnapshot now, JournalEvent last) {
    if (now.rule() == Rule.PN) {
      var lost = PnOperations.byNode(PnOperations.lost(now));
      for (var node : now.nodes().values()) {
        var its = lost.getOrDefault(node.name(), Tally.ZERO);
        if (!node.lost().equals(its)) {
          refute(
              "%s shows %s as lost, not %s, after %s"
                  .formatted(node.name(), node.lost(), its, last));
        }
      }
    }
  }

  private void expect(boolean isTrue, String otherwise) {
    if (!isTrue) {
      refute(otherwise);
    }
  }

  private void refute(String what) {
    refuted.add(before.position() + ": " + what);
  }
}
