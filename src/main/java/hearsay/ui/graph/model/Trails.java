package hearsay.ui.graph.model;

import hearsay.engine.crdt.Tally;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.JournalEvent.OperationsApplied;
import hearsay.journal.event.JournalEvent.Stepped;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the [Trail] of a moment from a journal. The result depends only on the arguments. An
/// instance merely remembers what it has read, so that asking it in every frame is cheap. Not
/// thread-safe.
public final class Trails {
  /// The trails of more updates than this cannot be told apart, so there is none.
  static final int MAX_ORIGINS = 8;

  private final Map<String, Trail.Origin> origins = new TreeMap<>();
  private final Map<String, Trail.Hop> hops = new HashMap<>();
  private @Nullable Journal source;
  private long position;
  private boolean hasChanged;
  private Trail found = Trail.NONE;

  /// Returns the trail just before a journal position.
  public Trail at(Journal journal, long end) {
    boolean isJump = !journal.equals(source) || end < position;
    if (!isJump && end == position) {
      return found;
    }
    long since = isJump ? journal.begin() : position;
    var step =
        JournalPages.backward(journal, end)
            .takeWhile(entry -> entry.position() >= since)
            .map(JournalEntry::event)
            .flatMap(event -> Stream.ofNullable(event instanceof Stepped it ? it.begin() : null))
            .findFirst();
    if (isJump || step.isPresent()) {
      origins.clear();
      hops.clear();
      hasChanged = true;
    }
    JournalPages.forward(journal, step.orElse(since), end).forEach(this::read);
    source = journal;
    position = end;
    if (hasChanged) {
      hasChanged = false;
      found = origins.size() > MAX_ORIGINS ? Trail.NONE : trail();
    }
    return found;
  }

  private void read(JournalEntry entry) {
    if (origins.size() > MAX_ORIGINS) {
      return;
    }
    if (entry.event() instanceof OperationsApplied it) {
      var before = origins.get(it.node());
      var amount = before == null ? Tally.ZERO : before.amount();
      if (it.update() == null) {
        amount =
            new Tally(amount.increments() + it.increments(), amount.decrements() + it.decrements());
      }
      int colour = Trail.colour(it.before().history(), it.after().history());
      origins.put(it.node(), new Trail.Origin(it.node(), amount, colour));
      hasChanged = true;
    } else if (entry.event() instanceof FrameDelivered it && StateChange.isMadeBy(it)) {
      int colour = Trail.colour(it.before().history(), it.after().history());
      var earlier = hops.get(it.link().from());
      int depth = earlier == null || earlier.colour() != colour ? 1 : earlier.depth() + 1;
      hops.put(it.link().to(), new Trail.Hop(it.link(), depth, colour));
      hasChanged = true;
    }
  }

  private Trail trail() {
    var order = Comparator.comparingInt(Trail.Hop::depth).thenComparing(it -> it.link().to());
    return new Trail(
        origins.values().stream().toList(), hops.values().stream().sorted(order).toList());
  }
}
