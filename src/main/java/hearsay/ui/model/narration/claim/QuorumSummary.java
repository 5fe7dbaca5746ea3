package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.journal.event.Requests;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Anomalies;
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

  /// Lists the non-zero counts of the whole run, as in "2 writes confirmed, 1 stale read".
  public static String counts(Requests requests) {
    return counts(requests.outcomes(), requests.pending());
  }

  static String counts(Requests.Outcomes ended, long waiting) {
    return Stream.of(
            Map.entry("count.confirmed", ended.confirmed()),
            Map.entry("count.waiting", waiting),
            Map.entry("count.unknown", ended.unknown()),
            Map.entry("count.stale", ended.staleReads()),
            Map.entry("count.failed", ended.failedReads()))
        .filter(count -> count.getValue() > 0)
        .map(count -> REQUESTS.get(count.getKey(), count.getValue()))
        .collect(Collectors.joining(", "));
  }

  /// Lists the counts since the consistency level last changed, unless they are those of the run.
  static Optional<String> sinceLevelChange(Requests requests) {
    return Optional.of(counts(requests.sinceLevelChange(), 0))
        .filter(text -> !text.isEmpty() && !text.equals(counts(requests.outcomes(), 0)))
        .map(text -> REQUESTS.get("why.level", text));
  }

  /// Explains missing quorums, unknown outcomes and whether reads can be stale.
  public static List<String> explanation(ClusterSnapshot now) {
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
    if (!Anomalies.unconfirmedLost(now).isEmpty()) {
      lines.add(REQUESTS.get("why.kept"));
    } else if (now.requests().unknown() > 0) {
      lines.add(REQUESTS.get("why.unknown"));
    }
    if (!now.consistency().isEventual() || now.requests().staleReads() > 0) {
      lines.add(REQUESTS.get(now.consistency().overlaps(n) ? "why.overlap" : "why.stale", r, w, n));
    }
    sinceLevelChange(now.requests()).ifPresent(lines::add);
    return lines;
  }

  private static Optional<String> outOfReach(String key, int quorum, ClusterSnapshot now) {
    var nodes = now.withoutQuorum(quorum);
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            REQUESTS.get(key, quorum, now.replicaCount(), UpdateSummary.names(nodes, now).text()));
  }
}
