package hearsay.ui.model.setup;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.snapshot.ClusterSnapshot;

/// What the toolbar says about the displayed cluster, whether live, past or recorded.
///
/// @param topology the name stored in the journal
/// @param nodes the number of local nodes, including crashed ones
/// @param fileName the name of a custom rule; empty for a built-in one
public record ShownSetup(
    Rule rule, InjectedBug bug, String topology, int nodes, boolean isLogged, String fileName) {
  public static ShownSetup of(ClusterSnapshot shown) {
    return new ShownSetup(
        shown.rule(),
        shown.environment().bug(),
        shown.topology(),
        (int) shown.nodes().values().stream().filter(node -> !node.isExternal()).count(),
        shown.environment().isLogged(),
        shown.ruleName());
  }

  public static ShownSetup of(ClusterChoice running) {
    return new ShownSetup(
        running.ruleProperty().get(),
        running.bugProperty().get(),
        running.shape().topologyProperty().get().text(),
        running.shape().nodesProperty().get(),
        running.loggedProperty().get(),
        running.fileName());
  }

  /// The display name of the injected bug, if any, or else of the rule.
  public String ruleName() {
    return bug == InjectedBug.NONE ? ClusterChoice.name(rule, fileName) : InjectedBugText.name(bug);
  }
}
