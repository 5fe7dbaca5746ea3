package hearsay.engine.crdt;

import hearsay.base.text.Detail;

/// A feature that only some rules support. Settings enforce it, and menus and options show the same
/// [#reason].
public enum Feature {
  QUORUMS("feature.quorums"),
  /// The write-ahead log.
  LOG("feature.log"),
  INJECTED_BUGS("feature.injected_bugs"),
  /// Engines other than the built-in one, such as Pekko.
  OTHER_ENGINES("feature.other_engines"),
  STANDALONE_NODES("feature.standalone_nodes"),
  DISCOVERY("feature.discovery"),
  /// Nodes of other processes.
  EXTERNAL_NODES("feature.external_nodes"),
  GOSSIP_ROUNDS("feature.gossip_rounds"),
  /// Rumour mongering, whose feedback the versioned counter's protocol lacks.
  GOSSIP_STOPPING("feature.gossip_stopping"),
  SIMULATOR("feature.simulator");

  private final String reasonKey;

  Feature(String reasonKey) {
    this.reasonKey = reasonKey;
  }

  /// Returns a clause that says what this feature needs.
  public Detail reason() {
    return Detail.of(reasonKey);
  }

  /// Throws [#refused] if the rule does not support this feature.
  public void require(Rule rule) {
    if (!rule.supports(this)) {
      throw refused();
    }
  }

  /// Returns an exception whose message is the [#reason] in the current language.
  public IllegalArgumentException refused() {
    return new IllegalArgumentException(reason().text());
  }
}
