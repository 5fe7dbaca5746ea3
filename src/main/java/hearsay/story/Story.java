package hearsay.story;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A run as text: a setup and a list of steps.
public record Story(Setup setup, List<Entry> entries) {
  public Story {
    entries = List.copyOf(entries);
  }

  /// The cluster on which a story starts.
  ///
  /// @param rule a built-in rule, or null for the rule in use
  public record Setup(
      @Nullable Rule rule, int nodes, Topology topology, boolean isLogged, boolean isManual) {
    /// Returns `base` with this setup, but with the rule of `base`.
    public ClusterSettings applyTo(ClusterSettings base) {
      return base.withBug(InjectedBug.NONE)
          .withLog(isLogged)
          .withConsistency(Consistency.EVENTUAL)
          .withTopology(topology)
          .withNodes(nodes)
          .withManual(isManual);
    }
  }

  /// One press of *Next*.
  ///
  /// @param command a step that is ready for [hearsay.cluster.StepRunner], or `start over`
  /// @param isConcurrent whether, in automatic mode, it follows the previous step at once instead
  ///   of after the gossip has settled
  public record Entry(Command command, boolean isConcurrent) {}
}
