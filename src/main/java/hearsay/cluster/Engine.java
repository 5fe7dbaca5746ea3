package hearsay.cluster;

import hearsay.cluster.link.LinkEditor;
import hearsay.cluster.settings.Capabilities;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.Operation;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The interface through which the UI and lessons control a cluster, however its nodes are
/// implemented.
///
/// Commands may be called from any thread and block until done. All engines record the same types
/// of journal events. Passing an unknown node or link throws [IllegalArgumentException] with a
/// user-facing message. Adding or restarting a node after [#close] throws [IllegalStateException].
/// A command that gives up waiting for the nodes throws [ClusterTimeout].
public interface Engine extends AutoCloseable {
  Capabilities capabilities();

  /// Returns the settings that the cluster started with.
  ClusterSettings settings();

  Engine startAnother(ClusterSettings settings) throws IOException;

  /// Returns a factory for clusters that use this engine with the `chosen` option values.
  ///
  /// @throws IllegalArgumentException if a key or value is not supported
  default ClusterFactory withOptions(Map<String, String> chosen) {
    return asCluster()::startAnother;
  }

  /// Whether each node is known to be a TCP server. A third-party engine may use any transport.
  default boolean hasTcpServers() {
    return false;
  }

  Journal journal();

  /// Returns the cluster time, which is used for journal timestamps.
  long nowNanos();

  /// Returns the names of all nodes, including crashed ones, in the order they were added.
  List<String> nodes();

  Set<Link> links();

  LinkFaults faults(Link link);

  LinkEditor linkEditor();

  /// Returns the correct time that an update would get now, or 0 without clocks. It does not block.
  default long nextClockMillis() {
    return 0;
  }

  /// Journals and applies an operation. The future completes once the node has applied it. The
  /// outcome of a quorum write follows later, in the journal.
  ///
  /// @param clockMillis the correct time, so that two clusters can give it the same timestamp. It
  ///   should be at least [#nextClockMillis]. The nodes' clocks are advanced to it.
  /// @throws IllegalArgumentException if the operation does not suit the data type
  CompletableFuture<Outcome> operate(String node, Operation operation, long clockMillis);

  /// Applies an operation now.
  default CompletableFuture<Outcome> operate(String node, Operation operation) {
    return operate(node, operation, nextClockMillis());
  }

  /// Applies [Operation#of] the amount to a counter.
  default CompletableFuture<Outcome> operate(String node, long amount) {
    return operate(node, Operation.of(amount));
  }

  /// Applies one operation per node at a given correct time; see [#operate(String, Operation,
  /// long)]. No node receives another's update until all are applied.
  CompletableFuture<Map<String, Outcome>> operateConcurrently(
      Map<String, Operation> operations, long clockMillis);

  /// Applies one operation per node now.
  default CompletableFuture<Map<String, Outcome>> operateConcurrently(
      Map<String, Operation> operations) {
    return operateConcurrently(operations, nextClockMillis());
  }

  /// Sets a node's clock ahead of the correct time, or behind it if the offset is negative.
  ///
  /// @throws IllegalArgumentException if the engine or the data type has no clocks
  default void setClockOffset(String node, long offsetMillis) {
    throw CommandRefusal.because("refused.engine", capabilities().name());
  }

  default Consistency consistency() {
    return Consistency.EVENTUAL;
  }

  /// Sets the levels for later writes and reads. N is the number of [#nodes].
  ///
  /// @throws IllegalArgumentException if the engine does not support the levels
  default void setConsistency(Consistency consistency) {
    if (!consistency.isEventual()) {
      throw CommandRefusal.because("refused.engine", capabilities().name());
    }
  }

  /// Journals and starts a read. The future completes when the read ends, which may not happen
  /// while the cluster is paused.
  ///
  /// @throws IllegalArgumentException if the engine does not support reads
  default CompletableFuture<ClientRequest> read(String node) {
    throw CommandRefusal.because("refused.engine", capabilities().name());
  }

  /// Adds a node and returns its name. During a partition, the node joins one side.
  String addNode() throws IOException;

  /// Adds nodes, in one step if the engine supports it, and returns their names.
  ///
  /// @throws IOException if a node cannot be started; those already added remain
  default List<String> addNodes(int count) throws IOException {
    var names = new ArrayList<String>();
    while (names.size() < count) {
      names.add(addNode());
    }
    return names;
  }

  void removeNode(String node);

  default void removeNodes(List<String> nodes) {
    nodes.forEach(this::removeNode);
  }

  /// Stops a node abruptly. The node remains a member until it is removed.
  void crash(String node);

  /// Restarts a crashed node. Does nothing if the node is running.
  ///
  /// @throws IOException if the node cannot be started; it stays crashed
  void restart(String node) throws IOException;

  /// Deletes the log of a crashed node. Does nothing if the node has no log.
  ///
  /// @throws IllegalArgumentException if the node is running
  void erase(String node);

  /// Releases the discovery server and any sockets that a replacement cluster needs.
  default void retire() {}

  /// Undoes [#retire] after the replacement cluster failed to start.
  ///
  /// @throws IOException if the discovery server's port is in use
  default void reactivate() throws IOException {}

  /// Returns this engine as a [Cluster], for features that only the built-in engine has.
  ///
  /// @throws IllegalArgumentException if this is a third-party engine
  default Cluster asCluster() {
    throw CommandRefusal.because("refused.engine", capabilities().name());
  }

  /// Stops all nodes promptly. Idempotent.
  @Override
  void close();
}
