package hearsay.verify.rule;

import hearsay.engine.rule.RuleFault;
import hearsay.story.Story;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Plays many stories side by side, one step of each at a time, so that a rule in another process
/// gets its calls in batches. A step that is impossible when its turn comes is left out, so a plan
/// can be written without knowing the rule.
final class StoryBatch {
  /// Steps to play from a situation.
  record Plan<S>(ModelState<S> start, List<ModelStep> steps) {}

  record Played<S>(ModelState<S> before, ModelStep step, ModelState<S> after) {}

  private static final class Player<S> {
    final Iterator<ModelStep> rest;
    ModelState<S> now;
    boolean hasEnded;

    Player(Plan<S> plan) {
      rest = plan.steps().iterator();
      now = plan.start();
    }

    Optional<Move<S>> nextMove() {
      while (!hasEnded && rest.hasNext() && now.story().steps().size() < Story.MAX_STEPS) {
        var step = rest.next();
        if (now.allows(step)) {
          return Optional.of(new Move<>(this, step, now.call(step)));
        }
      }
      return Optional.empty();
    }
  }

  private record Move<S>(Player<S> player, ModelStep step, Optional<Call<S>> call) {}

  private StoryBatch() {}

  /// Plays the plans until a call fails, or `judge` finds something in the steps of one round.
  static <S> Optional<Finding> play(
      Subject<S> subject, List<Plan<S>> plans, Function<List<Played<S>>, Optional<Finding>> judge) {
    var players = plans.stream().map(Player::new).toList();
    while (true) { // each round uses up a step of every plan
      var moves = players.stream().flatMap(player -> player.nextMove().stream()).toList();
      if (moves.isEmpty()) {
        return Optional.empty();
      }
      subject.prefetch(moves.stream().flatMap(move -> move.call().stream()).toList());
      var played = new ArrayList<Played<S>>();
      for (var move : moves) {
        if (move.call().filter(subject::leavesOut).isPresent()) {
          continue;
        }
        var before = move.player().now;
        try {
          move.player().now = before.after(move.step());
          played.add(new Played<>(before, move.step(), move.player().now));
        } catch (RuleFault fault) {
          var story = before.story().then(move.step());
          if (FailedCall.counts(subject, story, fault)) {
            return Optional.of(
                FailedCall.of(subject, story, move.call().orElseThrow(), fault, false));
          }
          move.player().hasEnded = true;
        }
      }
      var found = judge.apply(played);
      if (found.isPresent()) {
        return found;
      }
    }
  }
}
