package hearsay.journal;

import hearsay.journal.causality.Causality;
import hearsay.journal.causality.CausalityQuery;
import hearsay.journal.spread.Rumour;
import hearsay.journal.spread.RumourQuery;
import java.util.Optional;

/// What inquiries come to once they have read on.
public final class Answers {
  private Answers() {}

  public static Causality causality(Journal journal, long position) {
    var inquiry = new CausalityQuery(journal, position);
    inquiry.advance(Integer.MAX_VALUE);
    return inquiry.result();
  }

  /// Of the entries before `end`; empty if no operation was applied at this position.
  public static Optional<Rumour> rumour(Journal journal, long position, long end) {
    var inquiry = RumourQuery.of(journal, position);
    inquiry.ifPresent(it -> it.advance((int) (end - position - 1)));
    return inquiry.map(RumourQuery::result);
  }
}
