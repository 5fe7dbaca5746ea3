package hearsay.ui.model.setup;

import hearsay.base.text.Texts;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Step;
import hearsay.run.RunController;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.message.Captions;

/// The consistency level of the running cluster. Application thread only.
public final class ConsistencyChoice {
  private static final Texts CONSISTENCY = Texts.of(ConsistencyChoice.class, "consistency");

  private final RunController run;
  private final CommandGate gate;
  private final Captions captions;

  ConsistencyChoice(RunController run, CommandGate gate, Captions captions) {
    this.run = run;
    this.gate = gate;
    this.captions = captions;
  }

  public Consistency current() {
    return run.setup().consistency();
  }

  /// Sets the level of later requests.
  public void set(Consistency wanted) {
    gate.pressStep(() -> change(wanted));
  }

  private void change(Consistency wanted) {
    if (!wanted.isEventual()
        && gate.isLive()
        && !run.engines().stream().allMatch(each -> each.settings().supportsQuorums())) {
      captions.showText(CONSISTENCY.get("unsupported"));
      return;
    }
    gate.act(
        CONSISTENCY.get("changing"),
        sides -> {
          if (!wanted.equals(sides.main().consistency())) {
            sides.take(new Step.SetConsistency(wanted));
          }
          return ConsistencyText.effect(wanted, sides.latest());
        },
        captions::showText);
  }
}
