package hearsay.ui.model.settings;

import static hearsay.ui.model.settings.LabSettings.check;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.format.PaceScale;

/// The `cluster` object of the settings file. The components' names are its keys.
record ClusterJson(int count, Rule rule, Topology topology, long hopNanos, boolean isLogged) {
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
  }

  static ClusterJson of(ClusterSettings cluster) {
    return new ClusterJson(
        cluster.nodes(),
        cluster.rule(),
        cluster.topology(),
        cluster.hopNanos(),
        cluster.isLogged());
  }

  ClusterSettings settings() {
    return ClusterSettings.of(count)
        .withRule(rule)
        .withTopology(topology)
        .withHopNanos(hopNanos)
        .withLog(isLogged);
  }
}
