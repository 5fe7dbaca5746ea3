package hearsay.run;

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

  /// Whether a story has planned this scene.
  boolean isPlanned() {
    return replay.scene().isStory() && !isDetour;
  }
}
