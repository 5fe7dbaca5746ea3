package hearsay.cluster.process;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Response;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;

/// Buffer of a node process's reports, served as JSON lines numbered from 1 in the format of
/// [ReportJson]. Thread-safe. Hearsay itself only reads reports, so the `engines` profile copies
/// this class into the Pekko engine.
public final class ReportFeed {
  /// Maximum number of buffered reports, about half an hour's worth in a small idle cluster. A full
  /// buffer drops its oldest reports, which leaves a gap in the report numbers.
  static final int CAPACITY = 20_000;

  /// Maximum number of reports per response, chosen to keep responses well below a megabyte.
  private static final int MAX_LINES = 1_000;

  private static final long POLL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Deque<String> lines = new ArrayDeque<>();
  private long last;

  public synchronized void add(NodeReport report) {
    var line = write(report).put("number", ++last);
    lines.add(new String(Json.bytes(line), StandardCharsets.UTF_8));
    if (lines.size() > CAPACITY) {
      lines.remove();
    }
    notifyAll();
  }

  /// Returns the sequence number of the latest report.
  public synchronized long last() {
    return last;
  }

  /// Serves `GET /events?after=N` as a long poll, waiting up to a second for a newer report.
  ///
  /// @param number the last report that the client has read, or 0 for none
  public synchronized Response after(long number) throws InterruptedException {
    require(number >= 0, "the report number must not be negative");
    var end = System.nanoTime() + POLL_TIMEOUT_NANOS;
    for (var left = POLL_TIMEOUT_NANOS;
        last <= number && left > 0;
        left = end - System.nanoTime()) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    var first = last - lines.size();
    var text = new StringBuilder();
    lines.stream()
        .skip(Math.max(0, number - first))
        .limit(MAX_LINES)
        .forEach(line -> text.append(line).append('\n'));
    return Response.text("application/jsonl", text.toString());
  }

  private static ObjectNode write(NodeReport report) {
    return switch (report) {
      case NodeReport.Sent(var message, var to, var kind, var bytes, var entries) ->
          message("sent", message, to, kind, bytes, entries);
      case NodeReport.Received(var message, var from, var kind, var bytes, var entries) ->
          message("received", message, from, kind, bytes, entries);
      case NodeReport.Applied(var increments, var decrements, var state) ->
          event("counted")
              .put("increments", increments)
              .put("decrements", decrements)
              .set("entries", entries(state));
      case NodeReport.Visible(var state) -> event("shown").set("entries", entries(state));
      case NodeReport.PeerChanged(var peer, var state) ->
          event("peer").put("peer", peer.toString()).put("state", state.name());
    };
  }

  private static ObjectNode event(String name) {
    return Json.object().put("event", name);
  }

  private static ObjectNode message(
      String event, long message, PeerAddress peer, MessageKind kind, int bytes, PnCounter state) {
    return event(event)
        .put("message", message)
        .put("peer", peer.toString())
        .put("kind", kind.name())
        .put("bytes", bytes)
        .set("entries", entries(state));
  }

  /// Returns a state in the form that reports and responses use.
  public static ObjectNode entries(PnCounter state) {
    var entries = Json.object();
    state.forEach((actor, tally) ->
        entries.putArray(actor.toString()).add(tally.increments()).add(tally.decrements()));
    return entries;
  }
}
