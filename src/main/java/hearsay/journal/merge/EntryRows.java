package hearsay.journal.merge;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.description.Description;
import hearsay.journal.description.Entry;
import hearsay.journal.description.NumberText;
import hearsay.journal.description.Replicas;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Column;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the table of a state whose entries add up to its value. Each row is a true sum, and each
/// column a true maximum. Decrements have their own columns, because they are merged separately.
final class EntryRows {
  private static final Texts TEXTS = Texts.of(EntryRows.class);

  /// Above this number of columns, those in which the same side leads are added up.
  private static final int MAX_COLUMNS = 6;

  private final Merge merge;
  private final List<Counts> columns;

  /// The increments or decrements of some entries.
  ///
  /// @param bySide their sum on each side
  private record Counts(List<Entry> entries, boolean isSubtracted, List<BigInteger> bySide) {
    BigInteger maximum() {
      return Collections.max(bySide);
    }

    boolean isShared() {
      return Collections.min(bySide).equals(maximum());
    }

    /// The maximum of a sum is the sum of the maxima if one side leads in all its terms.
    Lead lead() {
      return new Lead(isShared() ? -1 : bySide.indexOf(maximum()), isSubtracted);
    }

    Column heading() {
      var first = entries.getFirst();
      return entries.size() == 1
          ? new Column(first.label(), first.colour(), isSubtracted, first.actor().name(), bySide)
          : new Column(
              TEXTS.get("entries", entries.size()),
              Description.Cell.NEUTRAL,
              isSubtracted,
              "",
              bySide);
    }
  }

  private record Lead(int side, boolean isSubtracted) {}

  EntryRows(Merge merge, Replicas replicas) {
    this.merge = merge;
    columns =
        combined(
            replicas.entries(merge.updates()).stream()
                .flatMap(it -> Stream.of(counts(List.of(it), false), counts(List.of(it), true)))
                .filter(it -> it.maximum().signum() > 0)
                .toList());
  }

  private Counts counts(List<Entry> entries, boolean isSubtracted) {
    var bySide = merge.sides().stream().map(it -> sum(it.state(), entries, isSubtracted)).toList();
    return new Counts(entries, isSubtracted, bySide);
  }

  private static BigInteger sum(ReplicaState state, List<Entry> entries, boolean isSubtracted) {
    return entries.stream()
        .map(entry -> state.history().tally(entry.actor()))
        .map(it -> BigInteger.valueOf(isSubtracted ? it.decrements() : it.increments()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /// Combines the columns on which all sides agree first, and then the largest groups. Sums of
  /// decrements follow all increments, as the decrements of one entry do.
  private List<Counts> combined(List<Counts> single) {
    var groups =
        single.stream()
            .collect(groupingBy(Counts::lead, LinkedHashMap::new, toList()))
            .values()
            .stream()
            .sorted(
                Comparator.comparing((List<Counts> it) -> !it.getFirst().isShared())
                    .thenComparingInt(it -> -it.size()))
            .toList();
    var left = new ArrayList<>(single);
    for (var group : groups) {
      if (left.size() > MAX_COLUMNS) {
        var entries = group.stream().flatMap(it -> it.entries().stream()).toList();
        left.removeAll(group.subList(1, group.size()));
        left.set(left.indexOf(group.getFirst()), counts(entries, group.getFirst().isSubtracted()));
      }
    }
    if (left.size() < single.size()) {
      left.sort(Comparator.comparing(Counts::isSubtracted));
    }
    return left;
  }

  MergeTable table() {
    var sides = IntStream.range(0, merge.sides().size()).mapToObj(this::side).toList();
    var result = result(merge.result());
    var headings = columns.stream().map(Counts::heading).toList();
    var text = SideRows.had(sides, Row::value) + " " + arithmetic(headings, result);
    var names = merge.before().shortNames();
    return new MergeTable(
        TEXTS.get("caption"), headings, sides, Optional.of(result), "", text, names);
  }

  private Row side(int index) {
    var side = merge.sides().get(index);
    var cells = new ArrayList<Cell>();
    for (var column : columns) {
      var count = column.bySide().get(index);
      var fate = count.equals(column.maximum()) ? Fate.KEPT : Fate.DROPPED;
      cells.add(new Cell(NumberText.of(count), column.isShared() ? Fate.OPEN : fate));
    }
    return SideRows.row(merge, side, cells, Description.value(side.state(), NumberText::of));
  }

  private Row result(ReplicaState state) {
    var cells = columns.stream().map(it -> new Cell(NumberText.of(it.maximum()), Fate.KEPT));
    return Row.result(
        TEXTS.get("row.maximum"), cells.toList(), Description.value(state, NumberText::of));
  }

  private static String arithmetic(List<Column> headings, Row result) {
    var maxima = headings.stream().filter(Column::differs).map(Column::formula);
    return TEXTS.get("maxima", maxima.collect(joining("; ")))
        + " "
        + TEXTS.get("sum", MergeTable.sum(headings, result));
  }
}
