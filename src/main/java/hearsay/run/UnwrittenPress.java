package hearsay.run;

import hearsay.journal.event.Step;
import java.util.List;

/// A press of *Next* that a story has not written. It stays at the place shown, and tells the class
/// something in place of the words. *Back* takes it away.
public sealed interface UnwrittenPress {
  /// The story is back where the user began to improvise.
  ///
  /// @param count how many steps are undone; 0 if the user had left the scene for another cluster
  /// @param steps those of them that the journal still had
  record Return(int count, List<Step> steps, boolean endsComparison) implements UnwrittenPress {
    public Return {
      steps = List.copyOf(steps);
    }

    /// Describes what a return from `run` undoes.
    static Return from(Run run, boolean endsComparison) {
      var steps = run.steps().stream().skip(Math.max(0, run.planned() - run.forgotten()));
      return new Return(
          run.taken() - run.planned(), steps.map(it -> it.step()).toList(), endsComparison);
    }
  }

  /// Nothing follows.
  enum End implements UnwrittenPress {
    OF_STORY,
    /// Of a scene that is given alone. A further *Next* goes on with the lecture.
    OF_SCENE
  }
}
