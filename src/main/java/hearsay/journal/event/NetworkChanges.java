package hearsay.journal.event;

/// Recognises the events that may change which local nodes can reach each other.
public final class NetworkChanges {
  private NetworkChanges() {}

  public static boolean include(JournalEvent event) {
    return event instanceof JournalEvent.LinkFaultsChanged
        || event instanceof JournalEvent.TopologyChanged
        || event instanceof JournalEvent.NodeCrashed
        || event instanceof JournalEvent.NodeFailed
        || (event instanceof JournalEvent.NodeStarted started && started.isLocal());
  }
}
