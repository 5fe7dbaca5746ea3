package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Requests;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Summarises which nodes can reach a quorum, and how the cluster's requests have ended.
public final class QuorumSummary {
  private static final Texts REQUESTS = Texts.of(QuorumSummary.class, "requests");

  private QuorumSummary() {}

  /// Lists the non-zero counts since the level last changed, as in "2 confirmed, 1 waiting".
  public static String counts(Requests requests) {
    var ended = requests.sinceLevelChange();
    return Stream.of(
            Map.entry("count.confirmed", ended.confirmed()),
            Map.entry("count.waiting", requests.pending()),
            Map.entry("count.unknown", ended.unknown()),
            Map.entry("count.stale", ended.staleReads()),
            Map.entry("count.failed", ended.failedReads()))
        .filter(count -> count.getValue() > 0)
        .map(count -> REQUESTS.get(count.getKey(), count.getValue()))
        .collect(Collectors.joining(", "));
  }

  /// Names the sides that cannot confirm writes, if there are any.
  static Optional<String> unavailable(ClusterSnapshot now) {
    if (!now.consistency().waitsForWrites()) {
      return Optional.empty();
    }
    var sides =
        now.groups().stream()
            .filter(side -> !now.canConfirmWrites(side))
            .map(Group::letter)
            .toList();
    if (sides.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        sides.size() == now.groups().size()
            ? REQUESTS.get("unavailable.all")
            : REQUESTS.get("unavailable", NodeNames.namesOrCount(sides, REQUESTS.get("sides"))));
  }

  /// If updates were lost but none of them had been confirmed, says so.
  static Optional<String> confirmedKept(ClusterSnapshot now) {
    return now.requests().unknown() > 0
            && !PnOperations.lost(now).isEmpty()
            && PnOperations.stored(now).covers(PnOperations.of(now.confirmedState()))
        ? Optional.of(REQUESTS.get("confirmed.kept"))
        : Optional.empty();
  }

  /// Explains missing quorums, unknown outcomes and whether reads can be stale.
  static List<String> explanation(ClusterSnapshot now) {
    var lines = new ArrayList<String>();
    var n = now.replicaCount();
    var w = now.consistency().writeQuorum(n);
    var r = now.consistency().readQuorum(n);
    if (w == r) {
      outOfReach("why.both", w, now).ifPresent(lines::add);
    } else {
      outOfReach("why.write", w, now).ifPresent(lines::add);
      outOfReach("why.read", r, now).ifPresent(lines::add);
    }
    if (confirmedKept(now).isPresent()) {
      lines.add(REQUESTS.get("why.kept"));
    } else if (now.requests().unknown() > 0) {
      lines.add(REQUESTS.get("why.unknown"));
    }
    if (!now.consistency().isEventual() || now.requests().staleReads() > 0) {
      lines.add(REQUESTS.get(now.consistency().overlaps(n) ? "why.overlap" : "why.stale", r, w, n));
    }
    return lines;
  }

  private static Optional<String> outOfReach(String key, int quorum, ClusterSnapshot now) {
    var nodes =
        now.running().stream()
            .map(NodeSnapshot::name)
            .filter(node -> quorum > 1 && now.reachableReplicas(node) < quorum)
            .toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(REQUESTS.get(key, quorum, now.replicaCount(), StoryText.names(nodes, now)));
  }
}
