package hearsay.viz.spacetime;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.node.Reception;
import hearsay.protocol.MessageKind;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// Part 0: finds the frames that answer a PULL of somebody who holds the same. They are PUSHes as
/// those with news are, and go on for ever.
final class IdleAnswers {
  /// Answers that are lost are never seen to end; more than so many are not on their way.
  private static final int MAX_FLYING = 4_096;

  private final Set<Link> owed = new HashSet<>();
  private final SequencedSet<FrameKey> flying = new LinkedHashSet<>();

  /// Takes the next event.
  ///
  /// @return whether it is such an answer that sets out, or arrives and teaches nothing
  boolean take(JournalEvent event) {
    if (event instanceof JournalEvent.FrameDelivered delivered) {
      if (delivered.kind() == MessageKind.PULL && delivered.reception() == Reception.KNEW) {
        owed.add(delivered.link().reversed());
      }
      return flying.remove(delivered.frame()) && delivered.reception() != Reception.TAUGHT;
    }
    if (event instanceof JournalEvent.FrameUnsent unsent && unsent.kind() == MessageKind.PUSH) {
      owed.remove(unsent.link());
    } else if (event instanceof JournalEvent.FrameSent sent
        && sent.message().kind() == MessageKind.PUSH
        && owed.remove(sent.link())) {
      flying.add(sent.frame());
      if (flying.size() > MAX_FLYING) {
        flying.removeFirst();
      }
      return true;
    }
    return false;
  }
}
