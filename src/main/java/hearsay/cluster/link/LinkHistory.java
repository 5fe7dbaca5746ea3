package hearsay.cluster.link;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Thread-safe undo and redo stacks for changes to links and messages.
final class LinkHistory {
  /// Maximum number of undo steps. A limit is needed because one step can store thousands of links.
  static final int MAX_STEPS = 200;

  private final Deque<LinkStep> done = new ArrayDeque<>();
  private final Deque<LinkStep> undone = new ArrayDeque<>();

  private long added;

  synchronized void add(LinkStep step) {
    added++;
    undone.clear();
    done.addLast(step);
    if (done.size() > MAX_STEPS) {
      done.removeFirst();
    }
  }

  /// Copies the history to a forked cluster. In the copy, steps that dropped or duplicated a
  /// message cannot be undone.
  synchronized void copyTo(LinkHistory successor) {
    synchronized (successor) {
      done.stream().map(LinkHistory::inherited).forEach(successor.done::add);
      undone.stream().map(LinkHistory::inherited).forEach(successor.undone::add);
    }
  }

  private static LinkStep inherited(LinkStep step) {
    return step instanceof LinkStep.FaultsSet ? step : new LinkStep.Expired(step.caption());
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

  private static Optional<LinkStep> move(Deque<LinkStep> from, Deque<LinkStep> to) {
    var step = Optional.ofNullable(from.pollLast());
    step.ifPresent(to::addLast);
    return step;
  }

  synchronized Optional<String> undoable() {
    return Optional.ofNullable(done.peekLast()).map(LinkStep::caption);
  }

  synchronized Optional<String> redoable() {
    return Optional.ofNullable(undone.peekLast()).map(LinkStep::caption);
  }
}
