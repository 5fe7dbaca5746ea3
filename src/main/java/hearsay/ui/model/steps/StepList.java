package hearsay.ui.model.steps;

import hearsay.base.text.Printable;
import hearsay.journal.analysis.MoveText;
import hearsay.journal.event.Move;
import hearsay.verify.rule.Step;
import java.util.List;
import java.util.stream.Stream;

/// The steps so far: those of the open story, followed by the user's own moves.
///
/// @param storyLength the number of all the story's steps; 0 if no story is open
public record StepList(boolean isManual, List<Step> played, int storyLength, List<Move> own) {
  static final StepList AUTOMATIC = new StepList(false, List.of(), 0, List.of());

  public StepList {
    played = List.copyOf(played);
    own = List.copyOf(own);
  }

  /// Returns each step in the notation of stories, or in words if that has none for it.
  public List<String> labels() {
    return Stream.concat(played.stream().map(Step::toString), own.stream().map(StepList::label))
        .toList();
  }

  private static String label(Move move) {
    return Printable.line(
        switch (move) {
          case Move.Update(var node, var operation, _, var message, _) ->
              node + operation + (message == null ? "" : ">" + message);
          case Move.Send(var node, var message, _) -> node + ">" + message;
          case Move.Deliver(var message, var to) -> message + ">" + to;
          case Move.Drop _,
              Move.Duplicate _,
              Move.Read _,
              Move.Crash _,
              Move.Restart _,
              Move.Join _,
              Move.Leave _,
              Move.Configure _ ->
              MoveText.of(move);
        });
  }

  /// Whether the open story has a step that can be played now.
  public boolean hasNext() {
    return played.size() < storyLength && own.isEmpty();
  }
}
