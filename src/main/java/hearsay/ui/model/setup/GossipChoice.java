package hearsay.ui.model.setup;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.Step;
import hearsay.run.RunController;
import hearsay.run.Script;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.message.Captions;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The style of gossip and the settings of the tree. Each change is a function of the value that it
/// finds when its turn comes. Application thread only.
public final class GossipChoice {
  private static final Texts TEXTS = Texts.of(GossipChoice.class);

  private final RunController run;
  private final CommandGate gate;
  private final CommandGate treeGate;
  private final Captions captions;

  /// Whether the window was started for other processes to join, as in a class network. Later
  /// settings cannot tell, because they keep whichever port the first discovery server got.
  private final boolean isOpenToOthers;

  GossipChoice(RunController run, CommandGate gate, Captions captions) {
    this.run = run;
    this.gate = gate.requiring(Control.GOSSIP);
    treeGate = gate.requiring(Control.EVERYTHING);
    this.captions = captions;
    isOpenToOthers =
        switch (run.settings().discovery()) {
          case DiscoveryChoice.None _ -> false;
          case DiscoveryChoice.Embedded it -> it.port() != 0;
          case DiscoveryChoice.External _ -> true;
        };
  }

  /// Takes a step that changes the gossip, or says why the cluster cannot.
  public void changeMode(UnaryOperator<GossipMode> change) {
    gate.press(() -> {
      var now = gate.latest().rounds().mode();
      var wanted = change.apply(now);
      if (!wanted.equals(now) && gate.isOpen() && canChangeTo(wanted)) {
        gate.take(new Step.SetGossip(wanted));
      }
    });
  }

  /// Returns whether the cluster can use a mode. If not, shows the reason. It belongs in a press.
  boolean canChangeTo(GossipMode wanted) {
    if (!isAvailable(wanted)) {
      return false;
    }
    var refusal = refusal(wanted);
    refusal.ifPresent(reason -> captions.showText(TEXTS.get("choice.gossip.refused", reason)));
    return refusal.isEmpty();
  }

  private Optional<String> refusal(GossipMode wanted) {
    var refusal =
        gate.snapshots().stream()
            .flatMap(side -> ClusterSettings.gossipRefusal(wanted, side).stream())
            .findFirst();
    return refusal.isEmpty() && run.endsComparison(run.setup().withGossipMode(wanted))
        ? Optional.of(TEXTS.get("choice.gossip.compared"))
        : refusal;
  }

  /// Returns whether this window's engine and network allow a mode. If not, shows the reason.
  public boolean isAvailable(GossipMode mode) {
    if (mode.hasRounds() && (!run.abilities().isBuiltIn() || isOpenToOthers)) {
      captions.showText(TEXTS.phrase("choice.gossip.processes"));
      return false;
    }
    return true;
  }

  /// Returns whether the present gossip works with these settings. If not, shows the reason as a
  /// caption. It belongs in a press.
  public boolean allows(Rule rule, InjectedBug bug) {
    var refusal =
        ClusterSettings.gossipRefusal(
            gate.latest().rounds().mode(), rule, bug, Consistency.EVENTUAL);
    refusal.ifPresent(reason -> captions.showText(TEXTS.get("choice.gossip.first", reason)));
    return refusal.isEmpty();
  }

  /// Like the other overload, for a rule without a bug.
  public boolean allows(Rule rule) {
    return allows(rule, InjectedBug.NONE);
  }

  /// Restarts the nodes with other settings of the tree, keeping their state and their messages.
  public void changeTree(UnaryOperator<GossipSettings> change) {
    gate.press(() -> {
      if (treeGate.isOpenNow()) {
        restart(change.apply(run.setup().gossip()));
      }
    });
  }

  private void restart(GossipSettings wanted) {
    run.continueFrom(
        Script.END,
        it -> it.withGossip(wanted),
        () -> captions.showText(TEXTS.phrase("choice.gossip")));
  }
}
