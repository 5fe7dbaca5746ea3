package hearsay.ui.model.command;

import java.util.Optional;

/// What a [CommandGate] needs in order to act at a moment other than the present.
public interface History {
  boolean isLive();

  /// Returns why the user cannot act at the moment shown; empty if they can.
  Optional<String> obstacle();

  /// Starts a cluster that continues from the moment shown, unless that is the present. Commands
  /// wait for it. Returns false, and tells the user why, if it cannot be started.
  boolean continueHere();
}
