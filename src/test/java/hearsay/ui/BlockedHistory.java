package hearsay.ui;

import hearsay.ui.model.command.History;
import java.util.Optional;

/// A past from which the run cannot continue, as in a lesson or a trace.
public final class BlockedHistory implements History {
  public static final String REASON = "This run cannot continue";

  @Override
  public boolean isLive() {
    return false;
  }

  @Override
  public Optional<String> obstacle() {
    return Optional.of(REASON);
  }
}
