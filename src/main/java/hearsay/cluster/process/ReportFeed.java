package hearsay.cluster.process;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Buffer of a node process's reports, served as JSON lines numbered from 1. Thread-safe.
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
    var line = ReportJson.write(report).put("number", ++last);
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
}
