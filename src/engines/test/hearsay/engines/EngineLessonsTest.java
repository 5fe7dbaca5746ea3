package hearsay.engines;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.process.EngineHome;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/// The same lessons on each engine, with what must hold there; prints the table of the README.
class EngineLessonsTest {
  private static final long LIMIT_SECONDS = 60;

  /// Lesson, then engine: what held.
  private static final Map<String, Map<String, String>> HELD = new LinkedHashMap<>();

  private static EngineHome pekko(String write) throws IOException {
    return EngineHome.find("pekko", Path.of(System.getProperty("hearsay.engines"), "pekko"))
        .withOptions(Map.of("gossip", "200 ms", "notify", "20 ms", "write", write));
  }

  @Test
  void hearsayTeachesWhatItShould() throws IOException {
    play(Cluster::start, Cluster::start, "acknowledged at once with W = 1");
  }

  @Test
  void pekkoTeachesWhatItShould() throws IOException {
    play(pekko("local"), pekko("majority"), "in doubt after 2 s, and counts once healed");
  }

  @AfterAll
  static void printTheTable() {
    var engines = HELD.values().iterator().next().keySet();
    System.out.println("| lesson | " + String.join(" | ", engines) + " |");
    System.out.println("|---|" + "---|".repeat(engines.size()));
    HELD.forEach((lesson, held) ->
        System.out.println("| %s | %s |".formatted(lesson, String.join(" | ", held.values()))));
  }

  private static void play(ClusterFactory plain, ClusterFactory majority, String inMinority)
      throws IOException {
    try (var cluster = plain.start(ClusterSettings.of(3))) {
      oneClick(cluster);
      twoAtOnce(cluster);
      partitionAndHeal(cluster);
      crash(cluster, "crash, nothing durable", 4, "what only it knew is lost");
      lateJoiner(cluster);
    }
    try (var cluster = majority.start(ClusterSettings.of(3).withLog(true))) {
      cluster.operate("n1", 4).join();
      awaitAll(cluster, 4);
      crash(cluster, "crash, durable data", 9, "what it knew is back");
      writeInAMinority(cluster, inMinority);
    }
  }

  private static void oneClick(Engine cluster) {
    cluster.operate("n1", 1).join();

    awaitAll(cluster, 1);
    held(cluster, "one click", "all say 1");
  }

  private static void twoAtOnce(Engine cluster) {
    cluster.operateConcurrently(Map.of("n1", Operation.of(1), "n2", Operation.of(1))).join();

    awaitAll(cluster, 3);
    held(cluster, "two at once", "both count");
  }

  private static void partitionAndHeal(Engine cluster) {
    isolate(cluster, "n3");
    cluster.operate("n1", 2).join();
    cluster.operate("n3", -1).join();
    awaitValue(cluster, "n2", 5);
    awaitValue(cluster, "n3", 2);
    cluster.linkEditor().healAll();

    awaitAll(cluster, 4);
    held(cluster, "partition and heal", "apart 5 and 2, then all say 4");
  }

  private static void crash(Engine cluster, String lesson, int value, String words)
      throws IOException {
    isolate(cluster, "n3");
    cluster.operate("n3", 5).join();
    cluster.crash("n3");
    cluster.restart("n3");
    cluster.linkEditor().healAll();

    awaitAll(cluster, value);
    held(cluster, lesson, words);
  }

  private static void lateJoiner(Engine cluster) throws IOException {
    assertThat(cluster.addNode()).isEqualTo("n4");

    awaitAll(cluster, 4);
    held(cluster, "late joiner", "knows what all know");
  }

  private static void writeInAMinority(Engine cluster, String words) {
    isolate(cluster, "n3");
    var outcome = cluster.operate("n3", 1).join();
    assertThat(outcome instanceof Outcome.Acknowledged).isEqualTo(words.startsWith("ack"));
    cluster.linkEditor().healAll();

    awaitAll(cluster, 10);
    held(cluster, "a write to the majority, in a minority", words);
  }

  private static void isolate(Engine cluster, String node) {
    cluster.linkEditor().partition(List.of(Set.of(node)));
  }

  private static void held(Engine cluster, String lesson, String words) {
    HELD.computeIfAbsent(lesson, _ -> new TreeMap<>()).put(cluster.capabilities().name(), words);
  }

  private static void awaitValue(Engine cluster, String node, int value) {
    await(node + " says " + value)
        .atMost(LIMIT_SECONDS, SECONDS)
        .until(
            () -> cluster.journal().latest().node(node).map(NodeSnapshot::shownValue),
            said -> said.equals(java.util.Optional.of(java.math.BigInteger.valueOf(value))));
  }

  private static void awaitAll(Engine cluster, int value) {
    cluster.journal().latest().running().forEach(node -> awaitValue(cluster, node.name(), value));
  }
}
