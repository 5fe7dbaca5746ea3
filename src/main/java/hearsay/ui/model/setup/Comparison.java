package hearsay.ui.model.setup;

import hearsay.cluster.Engine;
import hearsay.journal.Journal;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Optional;
import java.util.function.Supplier;

/// A second cluster or a recording, shown beside the main cluster. Application thread only.
public interface Comparison {
  /// Returns the comparison cluster; empty if there is no comparison or it shows a recording.
  Optional<Engine> engine();

  default boolean isRunning() {
    return engine().isPresent();
  }

  /// The state shown in the comparison view; empty if that view is absent or hidden.
  Optional<ClusterSnapshot> snapshot();

  /// The heading of the main view during a comparison, such as "PN-counter".
  String mainTitle();

  /// The heading of the comparison view.
  String otherTitle();

  /// Shows a recording's final state beside the main view. `here` supplies the heading of the main
  /// view, and `there` supplies the heading of the recording.
  void compare(Journal recording, Supplier<String> here, Supplier<String> there);

  /// Closes the comparison view. The main cluster keeps running.
  void end();
}
