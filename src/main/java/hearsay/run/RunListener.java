package hearsay.run;

import hearsay.base.text.Phrase;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.story.Cue;
import java.util.Optional;

/// Whoever shows the run of a [RunController]. All methods are called on the owner's thread.
public interface RunListener {
  /// How a new cluster relates to the one before it.
  enum Succession {
    FRESH,
    /// A fresh cluster that has already taken steps.
    REPLAYED,
    /// A cluster whose journal begins with an earlier one.
    CONTINUED
  }

  /// What could not be done.
  enum Failure {
    START,
    CONTINUATION,
    STEP
  }

  /// Adds what belongs to the window and not to a scene, such as the message delay.
  default ClusterSettings prepare(ClusterSettings setup) {
    return setup;
  }

  /// Returns why earlier moments may only be looked at, as in a lesson; empty if the user may act.
  default Optional<String> pastLock() {
    return Optional.empty();
  }

  /// Whether a class is watching, to which *Back* must not show the answers of an earlier story.
  default boolean hasAudience() {
    return false;
  }

  /// The stage on screen, which a story made of the user's steps will show; empty without a window.
  default Optional<Cue.Show> stage() {
    return Optional.empty();
  }

  /// A new cluster is running, and the script shows its present.
  default void started(Succession succession) {}

  default void comparisonEnded() {}

  /// The script shows the start of a recording that has just been opened.
  default void opened() {}

  /// The script shows another place.
  default void moved() {}

  /// The script has moved over the step with this index in [Run#steps], which can be animated.
  default void passed(int index) {}

  default void say(Phrase message) {}

  /// Says why the run cannot go on from the place shown.
  default void refuse(String obstacle) {}

  /// Reports the failure of a press that has no [Callback].
  default void failed(Failure what, Throwable cause) {}
}
