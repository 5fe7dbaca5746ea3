package hearsay.ui.model.command;

import java.util.Optional;

/// What a [CommandGate] knows about the moment shown.
public interface History {
  boolean isLive();

  /// Returns why the user cannot act at the moment shown; empty if they can.
  Optional<String> obstacle();

  /// Skips the rest of the step that is being animated, if any.
  default void finishStep() {}
}
