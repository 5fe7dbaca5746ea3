package hearsay.ui.model.steps;

import static hearsay.cluster.settings.ClusterSettings.MAX_MANUAL_NODES;

import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.run.RunController;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.message.Captions;

/// The switch between automatic and manual delivery, which also applies to a comparison cluster.
/// Application thread only.
public final class DeliveryMode {
  private static final Texts TEXTS = Texts.of(DeliveryMode.class);

  private final RunController run;
  private final CommandGate gate;
  private final Captions captions;

  public DeliveryMode(RunController run, CommandGate gate, Captions captions) {
    this.run = run;
    this.gate = gate.requiring(Control.EVERYTHING);
    this.captions = captions;
  }

  /// Whether manual mode is on, so that messages or rounds wait for the user.
  public boolean isManual() {
    return gate.latest().waitsForUser();
  }

  /// Returns why the switch cannot be used, or an empty text if it can.
  public String refusal() {
    var obstacle = run.obstacle();
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    if (!isSupported()) {
      return TEXTS.get("mode.engine");
    }
    var now = gate.latest();
    return now.replicaCount() > MAX_MANUAL_NODES && !now.rounds().isOn() && !isManual()
        ? TEXTS.get("mode.nodes", MAX_MANUAL_NODES)
        : gate.refusal();
  }

  private boolean isSupported() {
    return run.engines().stream().allMatch(it -> it.capabilities().isBuiltIn());
  }

  public void toggle() {
    gate.press(() -> setManual(!isManual()));
  }

  public void setManual(boolean isManual) {
    gate.press(() -> {
      if (refusal().isEmpty()) {
        gate.take(new Step.SetManual(isManual));
      } else {
        captions.showText(refusal());
      }
    });
  }
}
