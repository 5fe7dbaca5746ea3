package hearsay.cluster;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;

/// The rules, logs and consistency levels that random runs cover.
enum RunKind {
  PN(Rule.PN),
  PN_LOGGED(Rule.PN),
  QUORUMS(Rule.PN),
  QUORUMS_LOGGED(Rule.PN),
  LINEARIZABLE(Rule.PN),
  VERSIONED(Rule.VERSIONED),
  VERSIONED_LOGGED(Rule.VERSIONED),
  LWW(Rule.LWW),
  SIBLINGS(Rule.SIBLINGS),
  OR_SET(Rule.OR_SET),
  ARRIVAL(Rule.OPERATIONS_ARRIVAL),
  FIFO(Rule.OPERATIONS_FIFO),
  CAUSAL(Rule.OPERATIONS_CAUSAL);

  final Rule rule;

  RunKind(Rule rule) {
    this.rule = rule;
  }

  ClusterSettings settings() {
    var levels =
        switch (this) {
          case QUORUMS, QUORUMS_LOGGED -> Consistency.MAJORITY;
          case LINEARIZABLE ->
              new Consistency(ConsistencyLevel.MAJORITY, ConsistencyLevel.LINEARIZABLE);
          default -> Consistency.EVENTUAL;
        };
    return ClusterSettings.of(3)
        .withRule(rule)
        .withLog(name().endsWith("LOGGED"))
        .withConsistency(levels)
        .withManual(true);
  }
}
