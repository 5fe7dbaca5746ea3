package hearsay.cluster.process;

import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Background reader that polls one node for reports until the node's process exits.
final class ReportReader {
  private static final Logger LOG = LoggerFactory.getLogger(ReportReader.class);

  private final String node;
  private final NodeProcess process;
  private final ProcessJournaler journaler;

  private long lastRead;

  ReportReader(String node, NodeProcess process, ProcessJournaler journaler) {
    this.node = node;
    this.process = process;
    this.journaler = journaler;
  }

  void start() {
    Thread.ofVirtual().name("hearsay-reports-" + node).start(this::poll);
  }

  private void poll() {
    try {
      while (process.process().isAlive()) {
        if (process.call("GET", "/events?after=" + lastRead) instanceof CallResult.Received answer
            && answer.status() == 200) {
          new String(answer.body(), StandardCharsets.UTF_8).lines().forEach(this::take);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    reached(Long.MAX_VALUE); // releases every waiting thread
  }

  private void take(String line) {
    try {
      var report = Json.parse(line.getBytes(StandardCharsets.UTF_8));
      journaler.accept(node, ReportJson.read(report));
      reached(report.path("number").asLong());
    } catch (MalformedJsonException | IllegalArgumentException e) {
      LOG.warn("cannot parse a report from {}: {}", node, e.getMessage());
      reached(lastRead + 1);
    }
  }

  private synchronized void reached(long number) {
    lastRead = number;
    notifyAll();
  }

  /// Waits until the report with the given number is journalled or the node's process has exited.
  synchronized void await(long number) throws InterruptedException {
    while (lastRead < number) {
      wait();
    }
  }
}
