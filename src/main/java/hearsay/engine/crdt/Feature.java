package hearsay.engine.crdt;

import hearsay.base.text.Detail;
import java.util.Optional;

/// A feature that only some rules support. Settings enforce it, and menus and options show the same
/// [#reason].
public enum Feature {
  QUORUMS,
  /// The write-ahead log.
  LOG,
  INJECTED_BUGS,
  /// Engines other than the built-in one, such as Pekko.
  OTHER_ENGINES,
  STANDALONE_NODES,
  DISCOVERY,
  /// Nodes of other processes.
  EXTERNAL_NODES,
  SIMULATOR;

  public boolean isSupportedBy(Rule rule) {
    return rule.supports(this);
  }

  /// Returns a clause that says what this feature needs.
  public Detail reason() {
    return switch (this) {
      case QUORUMS -> Detail.of("feature.quorums");
      case LOG -> Detail.of("feature.log");
      case INJECTED_BUGS -> Detail.of("feature.injected_bugs");
      case OTHER_ENGINES -> Detail.of("feature.other_engines");
      case STANDALONE_NODES -> Detail.of("feature.standalone_nodes");
      case DISCOVERY -> Detail.of("feature.discovery");
      case EXTERNAL_NODES -> Detail.of("feature.external_nodes");
      case SIMULATOR -> Detail.of("feature.simulator");
    };
  }

  /// Returns the [#reason] if the rule does not support this feature.
  public Optional<Detail> refusal(Rule rule) {
    return isSupportedBy(rule) ? Optional.empty() : Optional.of(reason());
  }

  /// Throws [#refused] if the rule does not support this feature.
  public void require(Rule rule) {
    if (!isSupportedBy(rule)) {
      throw refused();
    }
  }

  /// Returns an exception whose message is the [#reason] in the current language.
  public IllegalArgumentException refused() {
    return new IllegalArgumentException(reason().text());
  }
}
