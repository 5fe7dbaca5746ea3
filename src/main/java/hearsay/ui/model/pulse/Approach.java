package hearsay.ui.model.pulse;

import hearsay.journal.event.FrameKey;
import java.util.Set;

/// The waiting messages that are on their way into their receivers.
///
/// @param progress from 0, where they waited, to 1, at the receiver
public record Approach(Set<FrameKey> frames, double progress) {
  public static final Approach NONE = new Approach(Set.of(), 0);

  public Approach {
    frames = Set.copyOf(frames);
  }
}
