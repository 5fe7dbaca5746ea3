package hearsay.run;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A scene's position in the [Script]. It outlives the scene's runs.
final class Slot {
  /// What starts the scene while no run of it is kept, and leads to where it was left.
  Replay replay;

  /// Whether the next scene follows where [#replay] ends, even if the plan has more steps.
  boolean isLeft;

  /// Whether the user began this scene in the middle of another. *Back* then discards it.
  boolean isDetour;

  /// Whether the user gave up the steps after [Run#exit], by beginning an empty scene there.
  boolean endsAtExit;

  /// How many presses of words followed [Run#exit].
  int saidAtExit;

  OpenStory story = new OpenStory();

  /// The text of the last run that was freed, if that differed from the story's.
  @Nullable WrittenRun written;

  private int said;
  private int saidAfter;

  Slot(Scene scene) {
    replay = Replay.startOf(scene);
  }

  /// Counts the presses of words that have been shown after `taken` steps. Words are in no journal.
  int said(int taken) {
    return taken == saidAfter ? said : 0;
  }

  void setSaid(int taken, int count) {
    saidAfter = taken;
    said = count;
  }

  /// Notes the steps that lead to where a run was left. Returns false if they cannot be repeated.
  boolean keepStepsOf(Run run) {
    int taken = run.exit < 0 ? run.taken() : Math.min(run.exit, run.taken());
    var steps = run.title().isEmpty() ? Replay.of(run, taken) : Optional.<Replay>empty();
    replay = steps.orElse(replay);
    isLeft = run.exit >= 0;
    written = steps.isPresent() ? WrittenRun.of(run) : null;
    return steps.isPresent();
  }

  /// Whether a story has planned this scene.
  boolean isPlanned() {
    return replay.scene().isStory() && !isDetour;
  }
}
