package hearsay.ui.model.session;

import hearsay.base.text.Texts;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.verdict.Verdict;
import java.util.Optional;

/// The position in a recording just after the entry that violated an invariant.
record ViolationPoint(Journal journal, long position) {
  private static final Texts TEXTS = Texts.of(ViolationPoint.class);

  /// The number of state changes that can follow a violation before it scrolls out of the diagram.
  private static final int MAX_FOLLOWING = 12;

  /// Finds an invariant violation by binary search of the journal; empty if the final state is
  /// valid.
  static Optional<ViolationPoint> find(Journal journal) {
    if (!isViolation(Verdict.of(journal.latest()))) {
      return Optional.empty();
    }
    long sound = journal.begin();
    long from = journal.end();
    while (from - sound > 1) {
      long middle = (sound + from) >>> 1;
      if (isViolation(Verdict.of(journal.snapshotAt(middle)))) {
        from = middle;
      } else {
        sound = middle;
      }
    }
    return Optional.of(new ViolationPoint(journal, from));
  }

  private static boolean isViolation(Verdict verdict) {
    return switch (verdict) {
      case Verdict.AgreeButWrong _,
          Verdict.Stuck _,
          Verdict.LostToAmnesia _,
          Verdict.Diverged _,
          Verdict.Overcounted _,
          Verdict.Miscounted _ ->
          true;
      default -> false;
    };
  }

  Bookmark mark() {
    return new Bookmark(position, TEXTS.get("simulation.broken"));
  }

  /// Whether the violation is out of view when the diagram shows the end of the recording.
  boolean isFarFromEnd() {
    return journal.read(position, Integer.MAX_VALUE).stream()
            .filter(
                entry ->
                    entry.event() instanceof JournalEvent.FrameDelivered frame
                        && frame.reception() == Reception.CHANGED)
            .count()
        > MAX_FOLLOWING;
  }
}
