package hearsay.rivals;

import static java.util.stream.Collectors.joining;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.PNCounter;
import org.apache.pekko.cluster.ddata.PNCounterKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;
import scala.jdk.javaapi.CollectionConverters;

/// An actor system that is a member of a cluster, and its replicator.
final class PekkoNode implements Engine {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Key<PNCounter> KEY = PNCounterKey.create("counter");

  /// One inbound lane saves a thread switch per message. Artery drops messages when its outbound
  /// queue (3,072 by default) is full, which can make a burst of `WriteAll` updates time out.
  private static final String TUNED_TRANSPORT =
      "pekko.remote.artery.advanced { inbound-lanes = 1, outbound-message-queue-size = 32768 }\n";

  enum Tuning {
    NONE(""),
    FAST_GOSSIP(TUNED_TRANSPORT + "pekko.cluster.distributed-data.gossip-interval = 10 ms"),
    WRITE_ALL(TUNED_TRANSPORT);

    private final String config;

    Tuning(String config) {
      this.config = config;
    }
  }

  private final ActorSystem system;
  private final ActorRef replicator;
  private final DistributedData data;
  private final Replicator.WriteConsistency consistency;

  PekkoNode(Place place, Tuning tuning) throws InterruptedException {
    var seeds =
        place.addresses().stream()
            .map("\"pekko://counter@%s\""::formatted)
            .collect(joining(",", "[", "]"));
    var config =
        """
        pekko.loglevel = OFF
        pekko.stdout-loglevel = OFF
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "%s", port = %d }
        pekko.cluster.seed-nodes = %s
        %s
        """
            .formatted(Place.HOST, place.port(), seeds, tuning.config);
    system =
        ActorSystem.create(
            "counter", ConfigFactory.parseString(config).withFallback(ConfigFactory.load()));
    data = DistributedData.get(system);
    replicator = data.replicator();
    consistency =
        tuning == Tuning.WRITE_ALL ? new Replicator.WriteAll(LIMIT) : Replicator.writeLocal();
    var cluster = Cluster.get(system);
    Waiting.until(() ->
        CollectionConverters.asJava(cluster.state().members()).stream()
                .filter(member -> member.status().equals(MemberStatus.up()))
                .count()
            == place.size());
  }

  @Override
  public void add() {
    add(consistency);
  }

  @Override
  public void addToMajority() {
    add(new Replicator.WriteMajority(LIMIT));
  }

  private void add(Replicator.WriteConsistency consistency) {
    var update =
        new Replicator.Update<>(
            KEY,
            PNCounter.create(),
            consistency,
            counter -> counter.increment(data.selfUniqueAddress(), 1));
    var answer = ask(update);
    if (!(answer instanceof Replicator.UpdateSuccess<?>)) {
      throw new IllegalStateException("not counted: " + answer);
    }
  }

  @Override
  public long read() {
    var answer = ask(new Replicator.Get<>(KEY, Replicator.readLocal()));
    return answer instanceof Replicator.GetSuccess<?> found
        ? ((PNCounter) found.dataValue()).getValue().longValueExact()
        : 0;
  }

  private Object ask(Object question) {
    CompletionStage<Object> answer = Patterns.ask(replicator, question, LIMIT);
    return answer.toCompletableFuture().join();
  }
}
