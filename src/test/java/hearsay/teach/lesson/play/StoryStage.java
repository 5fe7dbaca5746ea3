package hearsay.teach.lesson.play;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;

/// Two nodes that count when the test says so, and never tell each other.
final class StoryStage implements LessonCluster {
  final Story story = Story.of(Rule.PN, "n1", "n2");

  /// All that the lesson asked for, as lesson files have it.
  final List<String> asked = new ArrayList<>();

  private final List<Command> queue = new ArrayList<>();
  private String trouble = "";

  /// Does what was asked by now.
  void work() {
    for (var command : queue) {
      switch (command) {
        case Step.Operate(var node, Operation.OnCounter update, _) ->
            story.click(node, update.signedAmount());
        case Step.Pause _ -> story.happens(new JournalEvent.Paused());
        case Command other -> trouble = "can't " + other;
      }
    }
    queue.clear();
  }

  @Override
  public ClusterSnapshot snapshot() {
    return story.snapshot();
  }

  @Override
  public void perform(Command command) {
    asked.add(command.toString());
    queue.add(command);
  }

  @Override
  public boolean isIdle() {
    return queue.isEmpty();
  }

  @Override
  public String failure() {
    return trouble;
  }
}
