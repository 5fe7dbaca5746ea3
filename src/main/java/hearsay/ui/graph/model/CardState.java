package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.graph.style.NumberText;
import hearsay.ui.model.entry.Entry;
import hearsay.ui.model.entry.EntryStyle;
import hearsay.ui.model.entry.Replicas;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A node's state as its card draws it.
public record CardState(Form form, List<CardCell> cells) {
  private static final Texts TEXTS = Texts.of(CardState.class);

  static final CardState NONE = new CardState(Form.SUM, List.of());

  public enum Form {
    /// A row of entries that add up to the value.
    SUM,
    /// Too many entries for a row.
    BAR,
    /// A versioned counter.
    PAIR
  }

  static CardState of(NodeSnapshot node, Replicas replicas, CardMarks marks) {
    var state = node.state();
    // An external node may report a value without sending the entries that add up to it.
    if (marks.isStateHidden()
        || replicas.style() == EntryStyle.DOT
        || !node.hasKnownValue()
        || !node.shownHash().equals(state.hash())) {
      return NONE;
    }
    var before = marks.earlierStates().getOrDefault(node.name(), state);
    if (state instanceof VersionedCounter) {
      return pair(before, state);
    }
    var old = PnOperations.of(before);
    return new CardState(
        replicas.style() == EntryStyle.ROW ? Form.SUM : Form.BAR,
        replicas.row(state).stream()
            .map(entry -> cell(entry, old.tally(entry.actor()), marks.pointedAt()))
            .toList());
  }

  private static CardCell cell(Entry entry, Tally before, Set<String> pointedAt) {
    return new CardCell(
        entry.label(),
        NumberText.of(BigInteger.valueOf(entry.increments()))
            + (entry.decrements() == 0
                ? ""
                : NumberText.of(BigInteger.valueOf(-entry.decrements()))),
        entry.isEmpty() ? CardCell.EMPTY : entry.colour(),
        (double) entry.increments() + entry.decrements(),
        !before.equals(new Tally(entry.increments(), entry.decrements())),
        pointedAt.contains(entry.actor().name()));
  }

  private static CardState pair(CounterState before, CounterState now) {
    var isChanged = !before.equals(now);
    var version = overwritten(before.version(), now.version(), isChanged);
    var value = overwritten(before.value(), now.value(), isChanged);
    return new CardState(
        Form.PAIR,
        List.of(
            new CardCell(TEXTS.get("pair.version"), version, CardCell.NEUTRAL, 0, isChanged, false),
            new CardCell(TEXTS.get("pair.value"), value, CardCell.NEUTRAL, 0, isChanged, false)));
  }

  private static String overwritten(BigInteger before, BigInteger now, boolean isChanged) {
    return (isChanged ? NumberText.of(before) + " → " : "") + NumberText.of(now);
  }

  /// Lists the entries that include updates, such as "n1: 3, n2: 2−1".
  public String entriesText() {
    return cells.stream()
        .filter(cell -> cell.updates() > 0)
        .map(cell -> cell.label() + ": " + cell.figure())
        .collect(Collectors.joining(", "));
  }
}
