package hearsay.ui.graph.model;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.description.Entry;
import hearsay.journal.description.EntryStyle;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.Unconfirmed;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.graph.style.NumberText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A PN-counter's entries as its card draws them.
public record CardState(Form form, List<CardCell> cells) {
  static final CardState NONE = new CardState(Form.SUM, List.of());

  public enum Form {
    /// A row of entries that add up to the value.
    SUM,
    /// Too many entries for a row.
    BAR,
    /// The node's [Slice]s in a bar, in a cluster too large for entries.
    PROGRESS
  }

  static CardState of(
      NodeSnapshot node,
      Replicas replicas,
      Unconfirmed unconfirmed,
      List<Slice> slices,
      CardMarks marks) {
    return switch (node.state()) {
      case PnCounter state -> ofEntries(node, state, replicas, unconfirmed, slices, marks);
      case VersionedCounter _, CartState _, CustomCounterState _ -> NONE;
    };
  }

  private static CardState ofEntries(
      NodeSnapshot node,
      PnCounter state,
      Replicas replicas,
      Unconfirmed unconfirmed,
      List<Slice> slices,
      CardMarks marks) {
    // An external node may report a value without sending the entries that add up to it.
    if (marks.isStateHidden() || !node.hasKnownValue() || !node.shownHash().equals(state.hash())) {
      return NONE;
    }
    if (replicas.style() == EntryStyle.DOT) {
      return node.isRunning() ? progress(slices) : NONE;
    }
    var old = PnOperations.of(marks.earlierStates().getOrDefault(node.name(), state));
    return new CardState(
        replicas.style() == EntryStyle.ROW ? Form.SUM : Form.BAR,
        replicas.row(state).stream()
            .map(
                entry ->
                    cell(
                        entry,
                        old.tally(entry.actor()),
                        unconfirmed.in(state, entry.actor()),
                        marks.pointedAt()))
            .toList());
  }

  private static CardCell cell(
      Entry entry, Tally before, Tally unconfirmed, Set<String> pointedAt) {
    return new CardCell(
        entry.label(),
        NumberText.of(BigInteger.valueOf(entry.increments()))
            + (entry.decrements() == 0
                ? ""
                : NumberText.of(BigInteger.valueOf(-entry.decrements()))),
        entry.isEmpty() ? CardCell.EMPTY : entry.colour(),
        (double) entry.increments() + entry.decrements(),
        !before.equals(new Tally(entry.increments(), entry.decrements())),
        !unconfirmed.equals(Tally.ZERO),
        pointedAt.contains(entry.actor().name()));
  }

  private static CardState progress(List<Slice> slices) {
    var cells = new ArrayList<CardCell>();
    var end = 0.0;
    for (var slice : slices) {
      cells.add(segment(CardCell.EMPTY, slice.from() - end));
      cells.add(segment(slice.colour(), slice.to() - slice.from()));
      end = slice.to();
    }
    cells.add(segment(CardCell.EMPTY, 1 - end));
    return new CardState(Form.PROGRESS, cells);
  }

  private static CardCell segment(int colour, double share) {
    return new CardCell("", "", colour, share, false, false, false);
  }

  /// Lists the entries that include updates, such as "n1: 3, n2: 2−1".
  public String entriesText() {
    return cells.stream()
        .filter(cell -> cell.updates() > 0)
        .map(cell -> cell.label() + ": " + cell.figure())
        .collect(Collectors.joining(", "));
  }
}
