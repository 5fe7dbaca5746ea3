package hearsay.ui.model.selection;

import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/// The row order of the space–time diagram, with undo support. Each journal has its own order,
/// because the same name can denote different nodes in different journals. Application thread only.
public final class LineChoice {
  private static final int MAX_STEPS = 100;

  private static final class Steps {
    private RowOrder now = RowOrder.DEFAULT;
    private final Deque<RowOrder> before = new ArrayDeque<>();
    private final Deque<RowOrder> after = new ArrayDeque<>();
  }

  private final Supplier<Journal> shown;
  private final Map<Journal, Steps> steps = new WeakHashMap<>();

  LineChoice(Supplier<Journal> shown) {
    this.shown = shown;
  }

  private Steps history() {
    return steps.computeIfAbsent(shown.get(), _ -> new Steps());
  }

  public RowOrder order() {
    return history().now;
  }

  public RowOrder order(Journal journal) {
    var known = steps.get(journal);
    return known == null ? RowOrder.DEFAULT : known.now;
  }

  /// Sets the diagram's row order as loaded from a recording, without adding an undo step.
  public void load(Journal journal, RowOrder order) {
    steps.computeIfAbsent(journal, _ -> new Steps()).now = order;
  }

  /// Changes the diagram's row order for the displayed journal, as one undo step.
  public void change(RowOrder next) {
    var present = history();
    if (!next.equals(present.now)) {
      present.before.push(present.now);
      if (present.before.size() > MAX_STEPS) {
        present.before.removeLast();
      }
      present.after.clear();
      present.now = next;
    }
  }

  /// Undoes the last change to the row order; returns false if there is nothing to undo.
  public boolean undo() {
    return go(history().before, history().after);
  }

  /// Redoes the last undone change; returns false if there is nothing to redo.
  public boolean redo() {
    return go(history().after, history().before);
  }

  private boolean go(Deque<RowOrder> from, Deque<RowOrder> to) {
    if (from.isEmpty()) {
      return false;
    }
    to.push(history().now);
    history().now = from.pop();
    return true;
  }
}
