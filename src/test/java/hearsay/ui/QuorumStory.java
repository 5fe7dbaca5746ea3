package hearsay.ui;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;

/// A three-node cluster in which n3 has applied +1 and waits for a majority.
public final class QuorumStory {
  private QuorumStory() {}

  public static Story waiting() {
    return Story.of(Rule.PN, "n1", "n2", "n3")
        .happens(new JournalEvent.ConsistencyChanged(Consistency.MAJORITY))
        .clicked("n3", 1)
        .happens(new JournalEvent.RequestStarted(write(Status.WAITING)))
        .applied("n3", 1);
  }

  public static JournalEvent timeout() {
    return new JournalEvent.RequestEnded(write(Status.UNKNOWN));
  }

  public static ClientRequest write(Status status) {
    return new ClientRequest(1, "n3", new ClientRequest.Write(Operation.of(1)), status, 1, 2, null);
  }
}
