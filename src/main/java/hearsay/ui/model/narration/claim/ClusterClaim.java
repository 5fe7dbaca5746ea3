package hearsay.ui.model.narration.claim;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.NodeStarted;
import hearsay.journal.event.Requests;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Spread;
import hearsay.journal.text.EventText;
import hearsay.ui.model.presentation.Presentation;
import java.util.List;

/// A claim about nodes, links or requests, which does not depend on the data type.
public sealed interface ClusterClaim extends Claim {
  /// The placeholder for a status that would give away a lesson's answer.
  record Withheld() implements ClusterClaim {}

  record LessonHarm(String message) implements ClusterClaim {
    @Override
    public Kind kind() {
      return Kind.ANOMALY;
    }
  }

  record NoUpdates() implements ClusterClaim {}

  /// The `affected` nodes reach fewer than the `required` replicas: W if `isWrite`, and otherwise
  /// R.
  record NoQuorum(
      List<String> affected,
      boolean isEveryNode,
      boolean isWrite,
      int required,
      boolean isPartitioned)
      implements ClusterClaim {
    @Override
    public Kind kind() {
      return isPartitioned ? Kind.PARTITIONED : Kind.UNAVAILABLE;
    }
  }

  record QuorumSize(boolean isWrite, int required, int replicas) implements ClusterClaim {}

  /// The topology denies a node its quorum, even if all links are healed and all nodes run.
  record TooFewNeighbours(String node, long neighbours, int required) implements ClusterClaim {}

  /// The headline for a request that is waiting or has gone wrong.
  record Unsatisfied(ClientRequest request) implements ClusterClaim {
    @Override
    public Kind kind() {
      return request.isWaiting() ? Kind.IN_PROGRESS : Kind.UNAVAILABLE;
    }
  }

  record RequestStatus(ClientRequest request) implements ClusterClaim {}

  /// Every running node has a write whose client was never told so.
  record CountedAnyway(ClientRequest request) implements ClusterClaim {}

  record NoPromiseBroken() implements ClusterClaim {
    @Override
    public Kind kind() {
      return Kind.AGREED;
    }
  }

  /// Nodes have crashed one after the other, or a single node has failed.
  record Down(List<String> affected, Cause cause) implements ClusterClaim {
    public enum Cause {
      CRASH,
      FAILURE,
      /// The node was already down, and has now lost its log.
      ERASURE
    }

    public String last() {
      return affected.getLast();
    }
  }

  /// A partition has been healed, and its sides still differ.
  record Reconnected() implements ClusterClaim {}

  /// How the latest updates have spread.
  record Narrated(List<Spread> updates, UpdateSummary wording) implements ClusterClaim {}

  record Restarted(String node, Phrase wording) implements ClusterClaim {
    /// Words the restart of a node without a log, with the `restarted` texts of a bundle.
    public static Restarted empty(NodeStarted back, ClusterSnapshot now, Texts texts) {
      var label = Replicas.of(now).label(back.actor());
      var key = label.equals(back.node()) ? "restarted" : "restarted.as";
      return new Restarted(back.node(), texts.phrase(key, back.node(), label));
    }
  }

  record Counts(Requests.Outcomes ended, long waiting) implements ClusterClaim {}

  @Override
  default String text() {
    var texts = Texts.of(ClusterClaim.class);
    var requests = Texts.of(ClusterClaim.class, "requests");
    return switch (this) {
      case Withheld() -> Presentation.placeholder("status.hidden").toString();
      case LessonHarm(var message) -> message;
      case NoUpdates() -> texts.get("status.idle");
      case NoQuorum(var nodes, var isEveryNode, var isWrite, _, var isPartitioned) -> {
        var text =
            requests.get(
                isWrite ? "unavailable.write" : "unavailable.read",
                isEveryNode ? (isPartitioned ? 1 : 0) : nodes.size() + 1,
                Mentions.text(nodes));
        yield isPartitioned ? texts.get("verdict.partitioned", text) : text;
      }
      case QuorumSize(var isWrite, var required, var replicas) ->
          requests.get(isWrite ? "needs.write" : "needs.read", required, replicas);
      case TooFewNeighbours(var node, var neighbours, var required) ->
          requests.get("neighbours", node, neighbours, required);
      case Unsatisfied(var request) -> RequestSentences.headline(request);
      case RequestStatus(var request) -> RequestSentences.sentence(request);
      case CountedAnyway(var request) -> RequestSentences.countedAnyway(request);
      case NoPromiseBroken() -> requests.get("confirmed.kept");
      case Down(var nodes, var cause) ->
          switch (cause) {
            case CRASH -> texts.get("crashed", Mentions.text(nodes));
            case FAILURE -> texts.get("failed", nodes.getLast());
            case ERASURE -> EventText.line(new JournalEvent.DiskErased(nodes.getLast()));
          };
      case Reconnected() -> texts.get("status.reconnected");
      case Narrated(_, var wording) -> wording.text();
      case Restarted(_, var wording) -> wording.toString();
      case Counts(var ended, var waiting) -> QuorumSummary.counts(ended, waiting);
    };
  }

  @Override
  default List<String> nodes() {
    return switch (this) {
      case NoQuorum it -> it.isEveryNode() ? List.of() : Mentions.named(it.affected());
      case TooFewNeighbours it -> List.of(it.node());
      case Unsatisfied(var request) -> List.of(request.node());
      case RequestStatus(var request) -> List.of(request.node());
      case CountedAnyway(var request) -> List.of(request.node());
      case Down it -> Mentions.named(it.affected());
      case Narrated it -> it.wording().nodes();
      case Restarted it -> List.of(it.node());
      case Withheld _,
          LessonHarm _,
          NoUpdates _,
          QuorumSize _,
          NoPromiseBroken _,
          Reconnected _,
          Counts _ ->
          List.of();
    };
  }
}
