package hearsay.teach.lesson.vote;

import static hearsay.base.contract.Contract.require;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/// The state of a class vote on one question, with an optional second round after discussion.
/// Results are hidden while a round is open, because they would influence the remaining voters.
///
/// @param rounds the closed rounds in order, each with at least one vote
public record ClassVote(List<VoteCount> rounds, boolean isOpen, boolean isShown) {
  public static final int MAX_ROUNDS = 2;

  public enum Step {
    OPEN,
    CLOSE,
    SHOW,
    ANSWER
  }

  public static final ClassVote NONE = new ClassVote(List.of(), false, false);

  public ClassVote {
    rounds = List.copyOf(rounds);
    require(rounds.size() + (isOpen ? 1 : 0) <= MAX_ROUNDS, "a vote has at most two rounds");
    require(
        !isShown || (!isOpen && !rounds.isEmpty()),
        "results can be shown only after voting closes");
  }

  public boolean hasStarted() {
    return isOpen || !rounds.isEmpty();
  }

  public boolean canOpen() {
    return !isOpen && rounds.size() < MAX_ROUNDS;
  }

  /// Opens a voting round and hides the results of the previous round.
  public ClassVote opened() {
    require(canOpen(), "another round must be allowed");
    return new ClassVote(rounds, true, false);
  }

  /// Closes the current voting round. A round without any votes is discarded.
  public ClassVote closed(VoteCount counted) {
    require(isOpen, "only an open round can be closed");
    var all = new ArrayList<>(rounds);
    if (counted.total() > 0) {
      all.add(counted);
    }
    return new ClassVote(all, false, false);
  }

  public ClassVote shown() {
    return new ClassVote(rounds, isOpen, true);
  }

  public Step next() {
    if (isOpen) {
      return Step.CLOSE;
    }
    if (rounds.isEmpty() || (canOpen() && advice() != Advice.AGREED)) {
      return Step.OPEN;
    }
    return isShown ? Step.ANSWER : Step.SHOW;
  }

  /// Returns the advice for the teacher while the answer is still hidden. All rounds must be
  /// closed.
  public Advice advice() {
    return Advice.beforeAnswer(rounds.getLast(), canOpen());
  }

  /// Returns the advice for the teacher once it is known which options are correct.
  public Advice advice(List<Boolean> right) {
    return Advice.afterAnswer(rounds.getLast(), right);
  }

  /// Returns the normalised learning gain between the two voting rounds (Hake,
  /// "Interactive-engagement versus traditional methods", 1998).
  ///
  /// The gain is negative if fewer students were correct in round two. The result is empty if there
  /// was only one round or everyone was correct in round one.
  public OptionalDouble gain(List<Boolean> right) {
    if (rounds.size() < MAX_ROUNDS) {
      return OptionalDouble.empty();
    }
    var before = shareRight(rounds.getFirst(), right);
    var after = shareRight(rounds.getLast(), right);
    return before == 1
        ? OptionalDouble.empty()
        : OptionalDouble.of((after - before) / (1 - before));
  }

  private static double shareRight(VoteCount tally, List<Boolean> right) {
    return (double) tally.correctVotes(right) / tally.total();
  }
}
