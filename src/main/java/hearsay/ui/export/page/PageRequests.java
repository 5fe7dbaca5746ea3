package hearsay.ui.export.page;

import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.recent.RecentEvents;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.RequestText;
import hearsay.journal.verdict.Anomalies;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// The status of each node's latest request over time. A row holds the playback time, the cluster
/// time, a label, a colour and whether the request has ended. A row with only the times clears the
/// status.
final class PageRequests {
  private final Map<String, ClientRequest> latest = new HashMap<>();
  private final Map<String, ArrayNode> rows = new HashMap<>();
  private final RecentEvents recent = new RecentEvents();

  void add(JournalEntry entry) {
    recent.accept(entry);
  }

  void sample(ClusterSnapshot shown, PageClock time) {
    for (var node : shown.nodes().keySet()) {
      var request = shown.requests().latest(node).orElse(null);
      var previous = request == null ? latest.remove(node) : latest.put(node, request);
      if (!Objects.equals(request, previous)) {
        var row = of(node).addArray().add(time.millis()).add(time.ticks(shown.atNanos()));
        if (request != null) {
          row.add(RequestText.label(request)).add(colour(request)).add(!request.isWaiting());
        }
      }
    }
  }

  ArrayNode of(String node) {
    return rows.computeIfAbsent(node, _ -> JsonNodeFactory.instance.arrayNode());
  }

  private String colour(ClientRequest request) {
    return switch (request.status()) {
      case WAITING -> "ink";
      case CONFIRMED -> Anomalies.isNewThenOld(request, recent.reads()) ? "cut" : "good";
      case STALE, UNKNOWN, FAILED -> "cut";
    };
  }
}
