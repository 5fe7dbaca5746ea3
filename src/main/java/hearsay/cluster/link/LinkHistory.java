package hearsay.cluster.link;

import hearsay.cluster.link.LinkEditor.Since;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Thread-safe undo and redo stacks for changes to links and messages.
final class LinkHistory {
  /// Maximum number of undo steps. A limit is needed because one step can store thousands of links.
  static final int MAX_STEPS = 200;

  /// A step, and the changes that cannot be undone up to when it was last made or undone.
  private record Entry(LinkStep step, BigInteger updates, List<Object> setup) {
    Entry with(LinkStep other) {
      return new Entry(other, updates, setup);
    }
  }

  private final Supplier<ClusterSnapshot> cluster;
  private final Deque<Entry> done = new ArrayDeque<>();
  private final Deque<Entry> undone = new ArrayDeque<>();

  private long added;

  LinkHistory(Supplier<ClusterSnapshot> cluster) {
    this.cluster = cluster;
  }

  private Entry entry(LinkStep step) {
    var now = cluster.get();
    return new Entry(step, updates(now), setup(now));
  }

  private static BigInteger updates(ClusterSnapshot now) {
    return now.operations().increments().add(now.operations().decrements());
  }

  private static List<Object> setup(ClusterSnapshot now) {
    return List.of(now.replicaCount(), now.running().size(), now.topology(), now.consistency());
  }

  synchronized void add(LinkStep step) {
    added++;
    undone.clear();
    done.addLast(entry(step));
    if (done.size() > MAX_STEPS) {
      done.removeFirst();
    }
  }

  /// Replaces the steps that can be undone, starting with the newest.
  synchronized void amend(UnaryOperator<LinkStep> change) {
    var entries = new ArrayList<>(done);
    done.clear();
    entries.reversed().forEach(entry -> done.addFirst(entry.with(change.apply(entry.step()))));
  }

  /// Copies the history to a forked cluster. In the copy, steps that dropped or duplicated a
  /// message cannot be undone.
  synchronized void copyTo(LinkHistory successor) {
    synchronized (successor) {
      done.stream().map(LinkHistory::inherited).forEach(successor.done::add);
      undone.stream().map(LinkHistory::inherited).forEach(successor.undone::add);
    }
  }

  private static Entry inherited(Entry entry) {
    return entry.step() instanceof LinkStep.FaultsSet
        ? entry
        : entry.with(new LinkStep.Expired(entry.step().caption()));
  }

  synchronized long added() {
    return added;
  }

  synchronized Optional<LinkStep> undo() {
    return move(done, undone);
  }

  synchronized Optional<LinkStep> redo() {
    return move(undone, done);
  }

  private Optional<LinkStep> move(Deque<Entry> from, Deque<Entry> to) {
    var step = Optional.ofNullable(from.pollLast()).map(Entry::step);
    step.map(this::entry).ifPresent(to::addLast);
    return step;
  }

  synchronized Optional<String> undoable() {
    return Optional.ofNullable(done.peekLast()).map(entry -> entry.step().caption());
  }

  synchronized Optional<String> redoable() {
    return Optional.ofNullable(undone.peekLast()).map(entry -> entry.step().caption());
  }

  synchronized Since sinceUndoable() {
    return since(done.peekLast());
  }

  synchronized Since sinceRedoable() {
    return undone.isEmpty() ? Since.NOTHING : since(undone.peekLast());
  }

  private Since since(@Nullable Entry entry) {
    var now = cluster.get();
    if (!updates(now).equals(entry == null ? BigInteger.ZERO : entry.updates())) {
      return Since.UPDATE;
    }
    return entry == null || setup(now).equals(entry.setup()) ? Since.NOTHING : Since.SETUP;
  }
}
