package hearsay.cluster.link;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import java.util.Map;

/// An undoable change to links or to a message in flight.
sealed interface LinkStep {
  /// Returns the user-facing name of the step, such as "Cut n1–n4".
  String caption();

  record FaultsSet(String caption, Map<Link, LinkFaults> before, Map<Link, LinkFaults> after)
      implements LinkStep {
    public FaultsSet {
      before = Map.copyOf(before);
      after = Map.copyOf(after);
    }
  }

  record FrameDropped(String caption, FrameHandle frame) implements LinkStep {}

  record FrameDuplicated(String caption, FrameHandle copy) implements LinkStep {}

  /// A step that cannot be undone because it affected a message in a previous cluster.
  record Expired(String caption) implements LinkStep {}
}
