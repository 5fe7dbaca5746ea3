package hearsay.ui.graph.legend;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipCall.Progress;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds where in a journal each symbol of the [Legend] first occurs, so that the legend explains
/// only what the user can have seen by the time shown.
public final class SeenSymbols {
  /// The most journal entries examined per call. A longer backlog delays the legend by some frames.
  private static final int MAX_ENTRIES = 5_000;

  /// The legend's symbols, in its order. If the legend is too narrow, the last ones are left out.
  public enum Symbol {
    FILL,

    /// Stands for [#FILL] while that is concealed, so that blank cards do not mislead.
    HIDDEN_FILL,
    VERSION,
    CUT,
    LOST,
    REPLY,
    REDUNDANT
  }

  private final Map<Symbol, Long> firstPositions = new EnumMap<>(Symbol.class);
  private @Nullable Journal examined;
  private @Nullable MergeHistory merges;
  private long next;

  /// Returns the symbols that have occurred, except those of messages that are now hidden.
  public Set<Symbol> drawn(ClusterSnapshot now, Journal journal, ShownMessages shown) {
    var symbols = before(now.position(), journal);
    if (symbols.contains(Symbol.VERSION)) {
      symbols.add(Symbol.FILL);
    }
    if (now.rounds().calls().values().stream().anyMatch(it -> it.call() == Progress.LOST)) {
      symbols.add(Symbol.LOST); // a call on a cut link is marked, although it was never sent
    }
    merges = MergeHistory.of(journal, merges);
    if (!shown.crossLinks(now, merges.at(now).exists())
        || (now.isManual() && !shown.hasDigests())) {
      symbols.remove(Symbol.REDUNDANT);
    }
    return symbols;
  }

  /// Returns the symbols that occur before a journal position. Except for quorum replies, the
  /// traffic of an idle cluster before its first update does not count.
  Set<Symbol> before(long position, Journal journal) {
    if (!journal.equals(examined)) {
      examined = journal;
      firstPositions.clear();
      next = 0;
      if (!journal.base().operations().acknowledged().isEmpty()) {
        firstPositions.put(Symbol.VERSION, -1L);
      }
    }
    next = Math.max(next, journal.begin());
    if (next < position) {
      journal.read(next, (int) Math.min(MAX_ENTRIES, position - next)).forEach(this::examine);
    }
    var seen = EnumSet.noneOf(Symbol.class);
    seen.addAll(firstPositions.keySet());
    seen.removeIf(symbol -> firstPositions.getOrDefault(symbol, position) >= position);
    return seen;
  }

  private void examine(JournalEntry entry) {
    next = entry.position() + 1;
    for (var symbol : symbols(entry.event())) {
      if (symbol == Symbol.VERSION
          || symbol == Symbol.CUT
          || symbol == Symbol.REPLY
          || firstPositions.containsKey(Symbol.VERSION)) {
        firstPositions.putIfAbsent(symbol, entry.position());
      }
    }
  }

  private static List<Symbol> symbols(JournalEvent event) {
    if (event instanceof JournalEvent.FrameSent sent) {
      return switch (sent.message().kind()) {
        case WRITE_ACK, READ_REPLY -> List.of(Symbol.REPLY);
        default -> sent.message().kind().opensExchange() ? List.of(Symbol.REDUNDANT) : List.of();
      };
    }
    if (event instanceof JournalEvent.FrameDelivered frame) {
      if (frame.reception() == Reception.CHANGED) {
        return List.of(Symbol.VERSION);
      }
      return frame.reception() == Reception.KNEW && !frame.kind().isQuorum()
          ? List.of(Symbol.REDUNDANT)
          : List.of();
    }
    if (event instanceof JournalEvent.OperationsApplied) {
      return List.of(Symbol.VERSION);
    }
    if (event instanceof JournalEvent.LinkFaultsChanged it && it.faults().isSevered()) {
      return List.of(Symbol.CUT);
    }
    return event instanceof JournalEvent.FrameLost ? List.of(Symbol.LOST) : List.of();
  }
}
