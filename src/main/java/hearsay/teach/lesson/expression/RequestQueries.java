package hearsay.teach.lesson.expression;

import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/// The implementations of the [ClusterFunction]s that examine reads and quorum writes.
final class RequestQueries {
  private RequestQueries() {}

  /// Returns the result of a node's last read, or 0 if there is no result.
  static Value readValue(ClusterSnapshot cluster, List<String> node) {
    var read = cluster.requests().lastRead(node.getFirst());
    return new Value.Count(read.flatMap(ClientRequest::value).orElse(BigInteger.ZERO));
  }

  /// Counts the replicas that have answered a node's last read.
  static Value answers(ClusterSnapshot cluster, List<String> node) {
    return ClusterQueries.count(
        cluster.requests().lastRead(node.getFirst()).map(ClientRequest::answers).orElse(0));
  }

  static ClusterFunction.Query lastWriteIs(Status status) {
    return (cluster, node) -> hasStatus(cluster.requests().lastWrite(node.getFirst()), status);
  }

  static ClusterFunction.Query lastReadIs(Status... anyOf) {
    return (cluster, node) -> hasStatus(cluster.requests().lastRead(node.getFirst()), anyOf);
  }

  private static Value hasStatus(Optional<ClientRequest> request, Status... anyOf) {
    return new Value.Bool(
        request.map(ClientRequest::status).filter(List.of(anyOf)::contains).isPresent());
  }
}
