package hearsay.journal.causality;

import hearsay.journal.IncrementalQuery;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.EventOwner;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An incremental search for an event's causal past and then its causal future. Not thread-safe.
public final class CausalityQuery implements IncrementalQuery<Causality> {
  private final Journal journal;
  private final long position;

  private final @Nullable Cones cones;

  private record Cones(CausalCone past, CausalCone future) {}

  private long readFrom;

  private long readTo;

  public CausalityQuery(Journal journal, long position) {
    this.journal = journal;
    this.position = position;
    readFrom = position + 1;
    readTo = position;
    cones =
        journal
            .find(position)
            .flatMap(entry -> EventOwner.of(entry.event()))
            .map(line -> new Cones(new CausalCone(line, position), new CausalCone(line, position)))
            .orElse(null);
  }

  @Override
  public boolean advance(int maxEntries) {
    if (cones == null) {
      return false;
    }
    var known = cones.past().bounds.size() + cones.future().bounds.size();
    var back = Math.clamp(readFrom - journal.begin(), 0, maxEntries);
    JournalPages.backward(journal, readFrom).limit(back).forEach(cones.past()::extendPast);
    readFrom -= back;
    var end = Math.min(journal.end(), readTo + maxEntries - back);
    JournalPages.forward(journal, readTo, end).forEach(cones.future()::extendFuture);
    readTo = end;
    return cones.past().bounds.size() + cones.future().bounds.size() > known;
  }

  @Override
  public Causality result() {
    return cones == null
        ? new Causality(position, Map.of(), Map.of())
        : new Causality(position, cones.past().bounds, cones.future().bounds);
  }
}
