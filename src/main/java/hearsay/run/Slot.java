package hearsay.run;

import java.util.Optional;

/// A scene's position in the [Script]. It outlives the scene's runs.
final class Slot {
  /// What starts the scene while no run of it is kept, and leads to where it was left.
  Replay replay;

  /// Whether the next scene follows where [#replay] ends, even if the plan has more steps.
  boolean isLeft;

  /// Whether the user began this scene in the middle of another. *Back* then discards it.
  boolean isDetour;

  Slot(Scene scene) {
    replay = Replay.startOf(scene);
  }

  /// Notes the steps that lead to where a run was left. Returns false if they cannot be repeated.
  boolean keepStepsOf(Run run) {
    int taken = run.exit < 0 ? run.taken() : Math.min(run.exit, run.taken());
    var steps = run.title().isEmpty() ? Replay.of(run, taken) : Optional.<Replay>empty();
    replay = steps.orElse(replay);
    isLeft = run.exit >= 0;
    return steps.isPresent();
  }

  /// Whether a story has planned this scene.
  boolean isPlanned() {
    return replay.scene().isStory() && !isDetour;
  }
}
