package hearsay.ui.model;

import hearsay.journal.Journal;
import hearsay.journal.analysis.ManualRun;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The moves that two compared clusters replayed when they started. One cluster replays after the
/// other, so this part of their history must be aligned by move and not by time.
final class ReplayedMoves {
  static final ReplayedMoves NONE = new ReplayedMoves();

  /// The other journal's position by the main journal's, before each move and after the last.
  private final NavigableMap<Long, Long> positions = new TreeMap<>();

  private ReplayedMoves() {}

  ReplayedMoves(Journal main, Journal other) {
    var own = moves(main);
    var others = moves(other);
    if (!own.isEmpty() && own.size() == others.size()) {
      for (int move = 0; move < own.size(); move++) {
        positions.put(own.get(move).position(), others.get(move).position());
      }
      positions.put(main.end(), other.end());
    }
  }

  private static List<ManualRun.Made> moves(Journal journal) {
    return ManualRun.of(journal).map(ManualRun::moves).orElse(List.of());
  }

  /// Returns where the other cluster has made as many moves, or empty after the replayed part.
  Optional<Long> otherPosition(long mainPosition) {
    return Optional.ofNullable(positions.ceilingEntry(mainPosition)).map(Map.Entry::getValue);
  }
}
