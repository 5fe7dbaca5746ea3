package hearsay.ui.model.setup;

import hearsay.base.text.Texts;
import hearsay.journal.event.Consistency;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.message.Captions;

/// The consistency level of the running cluster. Application thread only.
public final class ConsistencyChoice {
  private static final Texts CONSISTENCY = Texts.of(ConsistencyChoice.class, "consistency");

  private final RunningCluster running;
  private final CommandGate gate;
  private final Captions captions;

  ConsistencyChoice(RunningCluster running, CommandGate gate, Captions captions) {
    this.running = running;
    this.gate = gate;
    this.captions = captions;
  }

  public Consistency current() {
    return running.find().isPresent()
        ? running.latest().consistency()
        : running.settings().consistency();
  }

  /// Sets the level of later requests. A comparison cluster is changed too, unless it started with
  /// a different level.
  public void set(Consistency wanted) {
    if (!wanted.isEventual()
        && !running.engines().stream().allMatch(each -> each.settings().supportsQuorums())) {
      captions.showText(CONSISTENCY.get("unsupported"));
      return;
    }
    var initial = running.settings().consistency();
    gate.command(
        CONSISTENCY.get("changing"),
        cluster -> {
          if (cluster.settings().consistency().equals(initial)) {
            cluster.setConsistency(wanted);
          }
          return ConsistencyText.effect(cluster.consistency(), cluster.journal().latest());
        },
        captions::showText);
  }
}
