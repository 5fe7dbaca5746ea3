package hearsay.engines.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.cluster.process.NodeReport;
import hearsay.cluster.process.ReportFeed;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.protocol.PeerAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.PNCounterKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter$Direction$Both$;

/// An actor system with its replicator, and the one counter in it.
final class PekkoNode implements AutoCloseable {
  static final Key<PNCounter> KEY = PNCounterKey.create("counter");

  /// The timeout of a write or read that waits for other nodes.
  static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(2);

  /// The replicator always answers, but its first write to a disk may take seconds.
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /// Joining takes some rounds of the cluster's own gossip.
  private static final long JOIN_LIMIT_NANOS = Duration.ofSeconds(20).toNanos();

  private static final String SYSTEM = "hearsay";

  private final ActorSystem system;
  private final Cluster cluster;
  private final DistributedData data;
  private final ActorRef replicator;
  private final Replicator.WriteConsistency consistency;
  private final ReportFeed feed;

  /// @param chosen over `application.conf`; its `hearsay.write` is `local`, `majority` or `all`
  PekkoNode(Config chosen) {
    var config = chosen.withFallback(ConfigFactory.load());
    system = ActorSystem.create(SYSTEM, config);
    cluster = Cluster.get(system);
    data = DistributedData.get(system);
    replicator = data.replicator();
    consistency = consistency(config.getString("hearsay.write"));
    feed = FrameWatch.feed(system);
    system.actorOf(StateWatch.props(replicator, feed), "watch");
  }

  private static Replicator.WriteConsistency consistency(String name) {
    return switch (name) {
      case "local" -> Replicator.writeLocal();
      case "majority" -> new Replicator.WriteMajority(QUORUM_TIMEOUT);
      case "all" -> new Replicator.WriteAll(QUORUM_TIMEOUT);
      default ->
          throw new IllegalArgumentException(
              "write must be local, majority or all, not '%s'".formatted(name));
    };
  }

  ReportFeed feed() {
    return feed;
  }

  /// As whom it counts: another one at each start.
  String actor() {
    return Vectors.actor(cluster.selfUniqueAddress()).toString();
  }

  PeerAddress address() {
    return Vectors.address(cluster.selfAddress());
  }

  /// Becomes a member beside the peer; the first node joins itself.
  ///
  /// @throws HttpStatusException 504 on timeout; Pekko keeps trying
  void join(PeerAddress peer) throws InterruptedException {
    cluster.join(of(peer));
    awaitMembership(this::isMember);
  }

  /// Waits until the replicator counts `count` replicas. Until then, a quorum may be impossible.
  void awaitReplicas(int count) throws InterruptedException {
    awaitMembership(
        () -> ((Replicator.ReplicaCount) ask(Replicator.getReplicaCount()).join()).n() >= count);
  }

  private static void awaitMembership(BooleanSupplier condition) throws InterruptedException {
    var end = System.nanoTime() + JOIN_LIMIT_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw HttpStatusException.of(504, "this node has not joined the cluster yet");
      }
      Thread.sleep(20); // nothing tells of it that an actor would not have to wait for, too
    }
  }

  private boolean isMember() {
    var status = cluster.selfMember().status();
    return status.equals(MemberStatus.up()) || status.equals(MemberStatus.weaklyUp());
  }

  /// A node that is gone for good: nobody waits for it any more.
  void forget(PeerAddress peer) {
    cluster.down(of(peer));
  }

  /// Drops all messages between this node and the peer, both ways, or lets them pass again. Pekko's
  /// test mode knows no cut one way: whichever is asked for, it drops both.
  void setCut(PeerAddress peer, boolean isCut) throws InterruptedException, ExecutionException {
    var mode =
        isCut
            ? ThrottlerTransportAdapter.Blackhole$.MODULE$
            : ThrottlerTransportAdapter.Unthrottled$.MODULE$;
    var command =
        new ThrottlerTransportAdapter.SetThrottle(
            of(peer), ThrottlerTransportAdapter$Direction$Both$.MODULE$, mode);
    var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system).provider();
    scala.jdk.javaapi.FutureConverters.asJava(provider.transport().managementCommand(command))
        .toCompletableFuture()
        .get();
  }

  private static Address of(PeerAddress peer) {
    return new Address("pekko", SYSTEM, peer.host(), peer.port());
  }

  /// Counts, and waits for as many nodes as the setting says.
  ///
  /// @throws HttpStatusException 504 on timeout; the update still applies here, and reaches them
  ///   later
  PnCounter add(long increments, long decrements) {
    outcome(write(increments, decrements, consistency));
    return state();
  }

  /// An update that was applied locally, with the resulting state and the replicator's answer.
  record Write(PnCounter state, CompletableFuture<Object> answer) {}

  /// Starts a write to `replicas` nodes, this one included, and returns once it is applied locally.
  Write write(long increments, long decrements, int replicas) {
    return write(
        increments,
        decrements,
        replicas == 1 ? Replicator.writeLocal() : new Replicator.WriteTo(replicas, QUORUM_TIMEOUT));
  }

  private Write write(long increments, long decrements, Replicator.WriteConsistency consistency) {
    var applied = new CompletableFuture<PnCounter>();
    var update =
        new Replicator.Update<>(
            KEY,
            PNCounter.create(),
            consistency,
            before -> {
              var self = data.selfUniqueAddress();
              var after = before.increment(self, increments).decrement(self, decrements);
              feed.add(new NodeReport.Applied(increments, decrements, Vectors.of(after)));
              applied.complete(Vectors.of(after));
              return after;
            });
    var answer = ask(update);
    CompletableFuture.anyOf(applied, answer).join();
    if (!applied.isDone()) {
      throw HttpStatusException.of(500, "the update failed: " + answer.join());
    }
    return new Write(applied.join(), answer);
  }

  /// Waits until the write is confirmed and returns its state.
  ///
  /// @throws HttpStatusException 504 on timeout
  static PnCounter outcome(Write write) {
    return switch (write.answer().join()) {
      case Replicator.UpdateSuccess<?> _ -> write.state();
      case Replicator.UpdateTimeout<?> _ ->
          throw HttpStatusException.of(
              504, "too few nodes responded: the update was applied locally and may reach others");
      case Replicator.StoreFailure<?> _ ->
          throw HttpStatusException.of(507, "the update could not be stored");
      case Object other -> throw HttpStatusException.of(500, "the update failed: " + other);
    };
  }

  /// Merges the states of `replicas` nodes. Pekko's read repair updates only this node.
  ///
  /// @throws HttpStatusException 504 on timeout
  PnCounter read(int replicas) {
    var state = replicas == 1 ? state() : get(new Replicator.ReadFrom(replicas, QUORUM_TIMEOUT));
    feed.add(new NodeReport.Visible(state));
    return state;
  }

  PnCounter state() {
    return get(Replicator.readLocal());
  }

  private PnCounter get(Replicator.ReadConsistency level) {
    return switch (ask(new Replicator.Get<>(KEY, level)).join()) {
      case Replicator.GetSuccess<?> found -> Vectors.within(found.dataValue());
      case Replicator.NotFound<?> _ -> PnCounter.empty();
      default -> throw HttpStatusException.of(504, "too few nodes responded to the read");
    };
  }

  private CompletableFuture<Object> ask(Object question) {
    return Patterns.ask(replicator, question, PATIENCE).toCompletableFuture();
  }

  @Override
  public void close() {
    system.terminate();
  }
}
