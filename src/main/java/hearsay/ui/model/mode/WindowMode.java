package hearsay.ui.model.mode;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.teach.practice.Handout;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the window is doing. Only [ModeSwitch] changes it.
///
/// History is a place, manual mode and rounds are settings of a cluster, and a comparison belongs
/// to a run. None of them is a mode.
public sealed interface WindowMode {

  /// The user plays freely, as on the first screen.
  record Lab() implements WindowMode {}

  /// A story is shown, or something that the user has improvised in it.
  record Presenting() implements WindowMode {}

  /// A lesson owns the cluster.
  ///
  /// @param isHidden whether the user has hidden its pane
  /// @param previous the setup that returns when the user closes the lesson
  record InLesson(boolean isHidden, ClusterSettings previous) implements WindowMode {}

  /// Practice covers the mode `behind` it, which is never `Practising` itself.
  ///
  /// @param watched the problem whose run is on the stage; null while the problem is being solved
  record Practising(@Nullable Handout watched, WindowMode behind) implements WindowMode {
    public boolean isWatching() {
      return watched != null;
    }
  }

  /// A recording or a trace is shown.
  ///
  /// @param behind the lesson that waits until the recording is closed, if any
  record Viewing(@Nullable InLesson behind) implements WindowMode {}

  /// The lesson that owns the cluster, even if it is hidden or waits behind something else.
  default Optional<InLesson> lesson() {
    return switch (this) {
      case InLesson it -> Optional.of(it);
      case Practising it -> it.behind().lesson();
      case Viewing it -> Optional.ofNullable(it.behind());
      case Lab _, Presenting _ -> Optional.empty();
    };
  }

  /// Whether a lesson's pane is shown, so that *Back* and *Next* turn its pages.
  default boolean showsLesson() {
    return this instanceof InLesson it && !it.isHidden();
  }

  /// Whether the practice screen is in place of the stage.
  default boolean isSolving() {
    return this instanceof Practising it && !it.isWatching();
  }
}
