package hearsay.ui.model.settings;

import static hearsay.ui.model.settings.LabSettings.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import hearsay.story.GossipNotation;
import hearsay.story.syntax.SyntaxException;
import hearsay.ui.model.format.PaceScale;
import org.jspecify.annotations.Nullable;

/// The `cluster` object of the settings file. The components' names are its keys.
///
/// @param gossip absent for the tree
@JsonInclude(JsonInclude.Include.NON_NULL)
record ClusterJson(
    int count,
    Rule rule,
    Topology topology,
    long hopNanos,
    boolean isLogged,
    @Nullable String gossip) {
  ClusterJson {
    check(rule != null && topology != null, "rule and topology are required");
    check(!rule.isCustom(), "the rule must be a built-in one");
    check(
        hopNanos >= 0 && hopNanos <= PaceScale.SLOWEST_NANOS,
        "the message delay must be from 0 to 5 s");
    check(
        count >= 1 && count <= rule.maxNodes(),
        "the node count must be from 1 to " + rule.maxNodes());
    check(!isLogged || rule.supportsLog(), "the write-ahead log requires a counter");
    ClusterSettings.checkGossip(mode(gossip), rule, InjectedBug.NONE, Consistency.EVENTUAL);
  }

  private static GossipMode mode(@Nullable String notation) {
    try {
      return notation == null ? GossipMode.TREE : GossipNotation.parse(notation);
    } catch (SyntaxException wrong) {
      throw new IllegalArgumentException("gossip: " + wrong.getMessage(), wrong);
    }
  }

  static ClusterJson of(ClusterSettings cluster) {
    return new ClusterJson(
        cluster.nodes(),
        cluster.rule(),
        cluster.topology(),
        cluster.hopNanos(),
        cluster.isLogged(),
        cluster.gossipMode().hasRounds() ? cluster.gossipMode().toString() : null);
  }

  ClusterSettings settings() {
    return ClusterSettings.of(count)
        .withRule(rule)
        .withTopology(topology)
        .withHopNanos(hopNanos)
        .withGossipMode(mode(gossip))
        .withLog(isLogged);
  }
}
