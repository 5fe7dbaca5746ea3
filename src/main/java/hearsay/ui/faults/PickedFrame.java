package hearsay.ui.faults;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.model.command.MessageCommands;
import hearsay.ui.model.selection.Selection;
import java.util.Locale;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// The selected message, which can be dropped or duplicated while in flight. Application thread
/// only.
final class PickedFrame {
  private static final Texts TEXTS = Texts.of(PickedFrame.class);

  private final MessageCommands commands;
  private final ReadOnlyStringWrapper text = new ReadOnlyStringWrapper("");
  private final ReadOnlyBooleanWrapper inFlight = new ReadOnlyBooleanWrapper();
  private Selection.@Nullable Frame picked;
  private @Nullable InFlightMessage flight;
  private String name = "";

  PickedFrame(MessageCommands commands) {
    this.commands = commands;
  }

  /// A description of the selected message; empty if there is none.
  ReadOnlyStringProperty textProperty() {
    return text.getReadOnlyProperty();
  }

  ReadOnlyBooleanProperty inFlightProperty() {
    return inFlight.getReadOnlyProperty();
  }

  void select(Selection selection, ClusterSnapshot now) {
    picked = selection instanceof Selection.Frame frame ? frame : null;
    name = picked == null ? "" : TEXTS.get("frame.name", picked.link());
    onFrame(now);
  }

  void onFrame(ClusterSnapshot now) {
    if (picked == null) {
      flight = null;
      inFlight.set(false);
      text.set("");
      return;
    }
    flight = now.flights().get(picked.key());
    if (flight != null) {
      var kind = flight.message().kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
      name = kind + " " + flight.link();
    }
    inFlight.set(flight != null && commands.canControl(flight));
    text.set(now.names().in(text()));
  }

  private String text() {
    if (flight == null) {
      return TEXTS.get("frame.landed", name);
    }
    // Messages to external nodes are beyond the reach of fault injection.
    return TEXTS.get(flight.isExternal() ? "frame.leaving" : "frame.flying", name);
  }

  void drop() {
    if (flight != null) {
      commands.drop(flight);
    }
  }

  void duplicate() {
    if (flight != null) {
      commands.duplicate(flight);
    }
  }
}
