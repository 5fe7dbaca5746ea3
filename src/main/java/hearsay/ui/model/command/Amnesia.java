package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// The switch for the amnesia bug, in which a node restarts with its old replica ID but no state.
/// Its peers still store higher totals for that ID, so merging discards the node's new updates. The
/// bug is off at every launch. Application thread only.
public final class Amnesia {
  private static final Texts TEXTS = Texts.of(Amnesia.class);

  private final CommandGate gate;
  private final Captions captions;
  private final ReadOnlyBooleanWrapper on = new ReadOnlyBooleanWrapper();
  private final ReadOnlyStringWrapper obstacle = new ReadOnlyStringWrapper("");

  public Amnesia(CommandGate gate, Captions captions) {
    this.gate = gate.requiring(Control.EVERYTHING);
    this.captions = captions;
  }

  public ReadOnlyBooleanProperty onProperty() {
    return on.getReadOnlyProperty();
  }

  /// The reason why amnesia cannot be enabled; empty if it can be enabled.
  public ReadOnlyStringProperty obstacleProperty() {
    return obstacle.getReadOnlyProperty();
  }

  public void toggle() {
    gate.press(() -> {
      var now = gate.latest();
      boolean isOn = now.environment().isAmnesiac();
      if (isOn || obstacle(now).isEmpty()) {
        gate.take(new Step.Amnesia(!isOn));
      }
    });
  }

  public void onFrame(ClusterSnapshot snapshot, Iterable<JournalEntry> fresh) {
    on.set(snapshot.environment().isAmnesiac());
    obstacle.set(obstacle(snapshot));
    for (var entry : fresh) {
      if (entry.event() instanceof JournalEvent.AmnesiaChanged(var isOn)) {
        captions.showText(TEXTS.phrase(isOn ? "amnesia.on" : "amnesia.off"));
      }
    }
  }

  private String obstacle(ClusterSnapshot snapshot) {
    if (gate.snapshots().stream().anyMatch(side -> !side.rule().isStateBasedCounter())) {
      return TEXTS.get("amnesia.part0");
    }
    if (snapshot.environment().isLogged()) {
      return TEXTS.get("amnesia.log");
    }
    return snapshot.rule().supportsInjectedBugs() ? "" : TEXTS.get("amnesia.part0");
  }
}
