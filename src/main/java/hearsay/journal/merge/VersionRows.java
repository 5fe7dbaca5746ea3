package hearsay.journal.merge;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationSet;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.journal.snapshot.NodeSnapshot;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the table of a versioned counter: each side's version, the updates that made it, and the
/// value that would count them all.
final class VersionRows {
  private static final Texts TEXTS = Texts.of(VersionRows.class);

  /// The updates of more nodes than this share one cell.
  private static final int MAX_WRITERS = 2;

  private final Merge merge;
  private final Lineages lineages;
  private final Outcome outcome;

  private enum Outcome {
    WON,
    /// Several sides have the highest version, with one value.
    TIED,
    /// Several sides have the highest version, with different values.
    STUCK
  }

  VersionRows(Merge merge) {
    this.merge = merge;
    lineages = merge.now().operations().lineages();
    if (merge.isTie()) {
      var states = merge.leaders().stream().map(Merge.Side::state).distinct().count();
      outcome = states == 1 ? Outcome.TIED : Outcome.STUCK;
    } else {
      outcome = Outcome.WON;
    }
  }

  MergeTable table() {
    var sides = merge.sides().stream().map(this::side).toList();
    var note =
        switch (outcome) {
          case WON -> TEXTS.get("note.won");
          case TIED -> TEXTS.get("note.tied");
          case STUCK -> TEXTS.get("note.stuck");
        };
    var sentences = new ArrayList<>(List.of(SideRows.had(sides, VersionRows::words)));
    sentences.add(
        switch (outcome) {
          case WON -> TEXTS.get("won", words(side(merge.leaders().getFirst())));
          case TIED, STUCK -> note + ".";
        });
    for (var side : sides) {
      var lost =
          side.cells().stream().filter(it -> it.fate() == Fate.LOST).map(Cell::text).toList();
      if (!lost.isEmpty()) {
        sentences.add(TEXTS.get("overwritten", side.name(), String.join(", ", lost)));
      }
    }
    expected().ifPresent(value -> sentences.add(TEXTS.get("expected", value)));
    var text = String.join(" ", sentences);
    return new MergeTable(
        "", List.of(), sides, Optional.of(result()), note, text, merge.before().shortNames());
  }

  /// A wrong value and its correction are one cell, which nobody can take for a version.
  private Row result() {
    var name =
        switch (outcome) {
          case WON -> TEXTS.get("row.version");
          case TIED -> TEXTS.get("row.merged");
          case STUCK -> TEXTS.get("row.stuck");
        };
    var value = outcome == Outcome.STUCK ? "" : SideRows.value(merge.leaders().getFirst().state());
    return expected()
        .map(it -> value.isEmpty() ? TEXTS.get("should", it) : TEXTS.get("wrong", value, it))
        .map(text -> Row.result(name, List.of(new Cell(text, Fate.EXPECTED)), ""))
        .orElseGet(() -> Row.result(name, List.of(), value));
  }

  private Row side(Merge.Side side) {
    var cells = new ArrayList<>(List.of(version(side.state())));
    var own = side.updates().minus(shared());
    // In a tie, it is arbitrary whose updates count as lost.
    var isReplaced = !merge.leaders().contains(side);
    if (isReplaced) {
      cells.addAll(writers(own.intersection(lineages.lost()), Fate.LOST));
    } else {
      cells.addAll(writers(own, Fate.WRITTEN));
    }
    return SideRows.row(merge, side, cells, SideRows.value(side.state()));
  }

  private Cell version(ReplicaState state) {
    var isHighest = !state.lacks(merge.leaders().getFirst().state());
    var fate =
        switch (outcome) {
          case WON -> isHighest ? Fate.KEPT : Fate.DROPPED;
          case TIED, STUCK -> isHighest ? Fate.OPEN : Fate.DROPPED;
        };
    return new Cell(TEXTS.get("version", NumberText.of(state.version())), fate);
  }

  private OperationSet shared() {
    var updates = merge.sides().stream().map(Merge.Side::updates);
    return updates.reduce(OperationSet::intersection).orElseThrow();
  }

  /// Returns cells such as "n2 +1" or "n2 +1 lost".
  private List<Cell> writers(OperationSet updates, Fate fate) {
    var byNode = lineages.countByOrigin(updates);
    if (byNode.size() > MAX_WRITERS) {
      var all = NodeNames.signed(lineages.tally(updates));
      return List.of(cell(all, fate, Description.Cell.NEUTRAL));
    }
    var cells = new ArrayList<Cell>();
    byNode.forEach((node, tally) -> {
      var text = merge.before().names().name(node) + " " + NodeNames.signed(tally);
      cells.add(cell(text, fate, merge.before().colour(node)));
    });
    return List.copyOf(cells);
  }

  private static Cell cell(String updates, Fate fate, int colour) {
    return new Cell(fate == Fate.LOST ? TEXTS.get("lost", updates) : updates, fate, colour);
  }

  /// Returns the sum of all updates except those that are still on other sides, unless the result
  /// is that sum or the sum is unknown.
  private Optional<String> expected() {
    if (lineages.hasExternal() || lineages.untracked() > 0) {
      return Optional.empty();
    }
    var outside =
        merge.now().running().stream()
            .map(NodeSnapshot::name)
            .filter(node -> merge.sides().stream().noneMatch(it -> it.has(node)))
            .map(node -> lineages.byOrigin().getOrDefault(node, OperationSet.EMPTY))
            .reduce(OperationSet.EMPTY, OperationSet::union);
    for (var side : merge.sides()) {
      outside = outside.minus(side.updates());
    }
    var counted = lineages.tally(lineages.acknowledged().minus(outside));
    var sum = NumberText.of(BigInteger.valueOf(counted.increments() - counted.decrements()));
    return Optional.of(sum)
        .filter(it -> merge.leaders().stream().anyMatch(side -> !shows(side.state(), it)));
  }

  private static boolean shows(ReplicaState state, String value) {
    return Description.value(state, NumberText::of).equals(value);
  }

  private static String words(Row row) {
    return row.value() + " [" + row.cells().getFirst().text() + "]";
  }
}
