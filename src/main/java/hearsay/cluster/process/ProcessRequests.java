package hearsay.cluster.process;

import hearsay.base.text.Detail;
import hearsay.cluster.observe.RequestJournaler;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.MalformedJsonException;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Sends writes and reads to one node process and journals their outcomes. Thread-safe.
record ProcessRequests(
    String node,
    NodeProcess process,
    ReportReader reader,
    Journal journal,
    ProcessJournaler journaler,
    Executor threads) {
  private sealed interface Answer {}

  private record Success(JsonNode body) implements Answer {}

  private record Failure(Detail reason) implements Answer {}

  /// A request that waits for `replicas` nodes, this one included.
  record Quorum(int replicas, RequestJournaler.Pending request) {}

  /// Applies an update. The future does not wait for the quorum, whose outcome is journalled later.
  CompletableFuture<Outcome> write(long amount, @Nullable Quorum quorum) {
    return CompletableFuture.supplyAsync(() -> apply(amount, quorum), threads);
  }

  CompletableFuture<ClientRequest> read(Quorum quorum) {
    return isDown()
        ? CompletableFuture.completedFuture(quorum.request().refuse())
        : finish(quorum, "GET", "/counter?r=" + quorum.replicas());
  }

  private Outcome apply(long amount, @Nullable Quorum quorum) {
    var up = Math.max(amount, 0);
    var down = Math.max(-amount, 0);
    if (isDown()) {
      var reason = Detail.of("node.is_down", node);
      journal.append(new JournalEvent.OperationsRefused(node, up, down, reason));
      if (quorum != null) {
        quorum.request().refuse();
      }
      return new Outcome.Refused(Outcome.Cause.STOP, reason);
    }
    var path = "/%s?by=%d".formatted(up > 0 ? "increment" : "decrement", Math.abs(amount));
    return switch (call("POST", quorum == null ? path : path + "&w=" + quorum.replicas())) {
      case Success(var body) -> {
        if (quorum != null) {
          var _ = finish(quorum, "POST", "/outcome?write=" + body.path("write").asLong());
        }
        yield new Outcome.Acknowledged(state());
      }
      case Failure(var reason) -> {
        journal.append(new JournalEvent.OperationsInDoubt(node, up, down, reason));
        if (quorum != null) {
          quorum.request().timeOut();
        }
        yield new Outcome.Unknown(reason);
      }
    };
  }

  private CompletableFuture<ClientRequest> finish(Quorum quorum, String method, String path) {
    return CompletableFuture.supplyAsync(
        () ->
            call(method, path) instanceof Success(var body)
                ? quorum.request().succeed(entries(body))
                : quorum.request().timeOut(),
        threads);
  }

  private PnCounter entries(JsonNode body) {
    return journaler.withNodeNames(ReportJson.readState(body.path("entries")));
  }

  /// Calls the node. On success, also waits until its earlier reports are in the journal.
  private Answer call(String method, String path) {
    var silence = Detail.of("no_answer");
    try {
      return switch (process.call(method, path)) {
        case CallResult.Received answer when answer.status() == 200 -> {
          var body = answer.json();
          reader.await(body.path("events").asLong());
          yield new Success(body);
        }
        case CallResult.Received answer ->
            new Failure(
                answer.json().path("error").asStringOpt().map(Detail::literal).orElse(silence));
        case CallResult.Failed(var reason) -> new Failure(Detail.literal(reason));
      };
    } catch (MalformedJsonException e) {
      return new Failure(Detail.messageOf(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Failure(silence);
    }
  }

  private boolean isDown() {
    return !process.process().isAlive();
  }

  private ReplicaState state() {
    return journal.latest().node(node).map(found -> found.state()).orElse(PnCounter.empty());
  }
}
