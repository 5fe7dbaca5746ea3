package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/// A claim about nodes that were added later, and learn their peers from the discovery server.
public sealed interface NewcomerClaim extends Claim {
  /// Why a node has no peer list.
  enum Obstacle {
    REGISTERING,
    SERVER_STOPPED,
    SERVER_SILENT
  }

  /// The headline while nodes wait for their peer list.
  record Alone(List<String> affected, Obstacle obstacle) implements NewcomerClaim, ExplainedClaim {
    @Override
    public Kind kind() {
      return obstacle == Obstacle.REGISTERING ? Kind.IN_PROGRESS : Kind.UNAVAILABLE;
    }

    @Override
    public Claim line() {
      return new Meanwhile(affected.size());
    }

    @Override
    public List<String> explanation() {
      return List.of(text(), line().text(), texts().get("why"));
    }
  }

  /// The line under [Alone].
  record Meanwhile(int count) implements NewcomerClaim {}

  /// A newcomer has received its peer list.
  ///
  /// @param catchesUp whether it is behind its peers, and timers are running that repair that
  record Introduced(String node, boolean catchesUp) implements NewcomerClaim {
    public Introduced brief() {
      return new Introduced(node, false);
    }
  }

  static Optional<Alone> alone(ClusterSnapshot now) {
    var server = now.environment().discovery();
    var waiting = now.awaitingPeers();
    if (server == null || waiting.isEmpty()) {
      return Optional.empty();
    }
    var obstacle =
        !server.isRunning()
            ? Obstacle.SERVER_STOPPED
            : server.isUnreachable() ? Obstacle.SERVER_SILENT : Obstacle.REGISTERING;
    return Optional.of(new Alone(waiting, obstacle));
  }

  static Optional<Introduced> introduced(StatusInput situation) {
    var now = situation.now();
    return situation
        .recent()
        .introduced()
        .filter(node -> now.node(node).isPresent() && !now.awaitsPeers(node))
        .map(node ->
            new Introduced(node, now.runsAntiEntropy() && situation.isBehindItsPeers(node)));
  }

  @Override
  default String text() {
    return switch (this) {
      case Alone(var nodes, var obstacle) ->
          switch (obstacle) {
            case REGISTERING -> texts().get("registering", Mentions.text(nodes), nodes.size());
            case SERVER_STOPPED -> texts().get("stopped", Mentions.text(nodes), nodes.size());
            case SERVER_SILENT -> texts().get("silent", Mentions.text(nodes), nodes.size());
          };
      case Meanwhile(int count) -> texts().get("meanwhile", count);
      case Introduced(var node, var catchesUp) ->
          catchesUp ? texts().get("introduced.behind", node) : texts().get("introduced", node);
    };
  }

  @Override
  default List<String> nodes() {
    return switch (this) {
      case Alone it -> Mentions.named(it.affected());
      case Meanwhile _ -> List.of();
      case Introduced it -> List.of(it.node());
    };
  }

  private static Texts texts() {
    return Texts.of(NewcomerClaim.class, "newcomer");
  }
}
