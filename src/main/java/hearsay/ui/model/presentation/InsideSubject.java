package hearsay.ui.model.presentation;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.story.Cue;
import hearsay.story.Press;
import java.util.List;

/// What the *Inside* stage gives its room to.
public enum InsideSubject {
  /// The bytes and the discovery server share the room above the cards.
  ALL,
  BYTES,
  SERVER,
  /// The cards and their links get the whole stage.
  NODES;

  /// Returns the subject of a scene. Only one with words and `show inside` has a particular one.
  ///
  /// @param steps all that the scene plays, and any that the presenter has added
  static InsideSubject of(List<Press> scene, List<? extends Command> steps) {
    if (scene.stream().noneMatch(InsideSubject::showsInside)
        || scene.stream().noneMatch(Press::hasWords)) {
      return ALL;
    } else if (steps.stream().anyMatch(InsideSubject::needsServer)) {
      return SERVER;
    }
    return steps.stream().anyMatch(InsideSubject::breaksNodeOrLink) ? NODES : BYTES;
  }

  private static boolean showsInside(Press press) {
    return press.show() instanceof Cue.Show(var stage, _) && stage == Cue.Stage.INSIDE;
  }

  private static boolean needsServer(Command step) {
    return step instanceof Step.Join || step instanceof Step.OnDiscovery;
  }

  private static boolean breaksNodeOrLink(Command step) {
    return switch (step) {
      case Step.Crash _, Step.Reset _, Step.Cut _, Step.Split _, Step.Isolate _ -> true;
      case Command _ -> false;
    };
  }

  public boolean hasBytes() {
    return this == ALL || this == BYTES;
  }

  public boolean hasServer() {
    return this == ALL || this == SERVER;
  }
}
