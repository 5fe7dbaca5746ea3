package hearsay.run;

import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static hearsay.engine.node.gossip.GossipStyle.PULL;
import static hearsay.engine.node.gossip.GossipStyle.PUSH;
import static hearsay.engine.node.gossip.GossipStyle.PUSH_PULL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.StoryException;
import hearsay.verify.simulation.scale.GossipMeans;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Plays the bundled lectures, and compares their words and notes with what happens. A number
/// without a check fails the test. A misconception's number is computed by its faulty reasoning.
class LectureContentTest {
  private static final Path LECTURES = Path.of("assets/lectures");

  private Map<String, PlayedScene> scenes = Map.of();

  static List<String> lectures() throws IOException {
    try (var files = Files.list(LECTURES)) {
      return files.map(it -> it.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void everySceneHasASettingAQuestionAndAConclusion(String file)
      throws IOException, StoryException {
    var lecture = Lecture.parse(Files.readString(LECTURES.resolve(file)));
    int minutes = 0;
    for (var scene : lecture.scenes()) {
      var story = lecture.stories().get(scene.story());
      var presses = scene.presses();
      assertThat(scene.title()).hasSizeBetween(1, 32);
      assertThat(story.rule()).as(scene.title()).isNotNull();
      assertThat(presses)
          .map(Press::kind)
          .as(scene.title())
          .startsWith(Press.Kind.SCENE, Press.Kind.SAY)
          .containsSubsequence(Press.Kind.ASK, Press.Kind.STEP)
          .endsWith(Press.Kind.SAY);
      assertThat(presses).allSatisfy(it -> assertThat(it.text()).hasSizeLessThanOrEqualTo(120));
      assertThat(presses)
          .filteredOn(it -> it.kind() == Press.Kind.ASK)
          .allSatisfy(
              it -> assertThat(it.note()).startsWith("Answer: ").contains("Misconception: "));
      if (story.prose().text().contains("; gossip ")) {
        assertThat(story.seed()).as(scene.title()).isNotNull();
      }
      assertThat(scene.minutes()).as("%s gives its minutes", scene.title()).isPresent();
      minutes += scene.minutes().orElseThrow();
    }
    assertThat(minutes).isEqualTo(45);
  }

  @ParameterizedTest
  @MethodSource("lectures")
  @Tag("long")
  void everyStatedNumberMatchesTheRun(String file) throws IOException, StoryException {
    scenes = PlayedScene.playAll(Files.readString(LECTURES.resolve(file)));
    switch (file) {
      case "replicas.story" -> {
        checkSpreading();
        checkMerging();
        checkPartitions();
        checkCarts();
      }
      case "gossip.story" -> {
        checkPushAndPull();
        checkCrashes();
        checkStopping();
        checkRing();
      }
      case "time.story" -> {
        checkWallClocks();
        checkLogicalClocks();
        checkDelivery();
      }
      default -> throw new AssertionError(file + " has no checks");
    }
    assertThat(scenes.values()).flatMap(it -> it.numbers.uncheckedLines()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"It shows 2.", "€3", "the 4th", "Seven", "twenty", "twice", "a third"})
  void numberWithoutACheckIsReported(String added) {
    var numbers = new StatedNumbers("It shows 2 at n1.\n" + added);
    numbers.check("It shows #", 2);
    assertThat(numbers.uncheckedLines()).containsExactly(added);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3", "−2", "12", "2.1", "2,000", "three"})
  void changedNumberFailsItsCheck(String changed) {
    var numbers = new StatedNumbers(changed + " likes");
    assertThatThrownBy(() -> numbers.check("# likes", 2)).isInstanceOf(AssertionError.class);
  }

  private void checkSpreading() {
    var likes = scene("Likes on five servers");
    var read = likes.after(2).requests().lastRead("n3").orElseThrow();
    likes.says("on # servers", likes.nodes());
    likes.says("Ben reads #", read.value().orElseThrow());
    assertThat(read.status()).isEqualTo(Status.STALE);
    assertThat(likes.agreed()).isOne();

    var cable = scene("A broken cable");
    assertThat(connections(cable.after(1), new Link("n1", "n3"))).isPositive();
    assertThat(connections(cable.end(), new Link("n1", "n3"))).isZero();
    assertThat(cable.agreed()).isEqualTo(2);
  }

  private void checkMerging() {
    var lost = scene("The highest version wins");
    var version = lost.end().node("n1").orElseThrow().state().version();
    long likes =
        lost.end().operations().acknowledged().values().stream()
            .mapToLong(it -> it.increments())
            .sum();
    lost.says("Answer: #", lost.agreed());
    lost.says("version # with the count #", version, lost.agreed());
    lost.says("Misconception: #", likes);
    lost.says("# likes, but all servers agree on #", likes, lost.agreed());

    var merge = scene("An entry for each server");
    long late = merge.value(2, "n1");
    merge.says("Answer: still #", merge.value(5, "n2"));
    merge.says("entry is #, and n2 already knows that it is #", late, merge.value(3, "n1"));
    merge.says("# if messages are added", merge.value(4, "n2") + late);
    merge.says("# if the last message overwrites", merge.value(3, "n2") + late);
    merge.says("Still #", merge.value(5, "n2"));
    assertThat(merge.agreed()).isEqualTo(merge.value(7, "n1"));
  }

  private void checkPartitions() {
    var ocean = scene("The ocean cable fails");
    ocean.says("America shows #, and Europe #", ocean.value(3, "n4"), ocean.value(3, "n3"));
    assertThat(ocean.after(3).operations().acknowledged()).as("both sides accept likes").hasSize(2);
    ocean.says("Answer: #", ocean.agreed());
    ocean.says("All # likes", ocean.agreed());

    var bank = scene("Ask a majority");
    var ana = bank.after(3).requests().lastWrite("n1").orElseThrow();
    var ben = bank.after(3).requests().lastWrite("n2").orElseThrow();
    bank.says("# of the # servers", ana.required(), bank.nodes());
    bank.says("€# at n1, and Ben €#", bank.value(3, "n1"), bank.value(3, "n2"));
    bank.says("# servers, and Ben's has #", ana.answers(), ben.answers());
    bank.says("Answer: €#", bank.agreed());
    bank.says("Misconception: €#", bank.value(3, "n1"));
    bank.says("It is €#", bank.agreed());
    assertThat(ana.status()).isEqualTo(Status.CONFIRMED);
    assertThat(ben.status()).isEqualTo(Status.UNKNOWN);
  }

  private void checkCarts() {
    assertThat(scene("A shopping cart").cart(5)).containsOnly(MILK, EGGS);
    assertThat(scene("A tag for each add").cart(4)).containsOnly(EGGS);
    assertThat(scene("A tag for each add").cart(8)).containsOnly(EGGS);
  }

  private void checkPushAndPull() {
    var push = scene("Tell a random peer");
    int nodes = push.nodes();
    int rounds = push.curve().rounds();
    var early = push.after(4).rounds().curve().orElseThrow();
    double mean = means(PUSH, 0, nodes).rounds();
    push.says("# servers: in each", nodes);
    push.says("#, #, #, # servers", early.informed().toArray(Number[]::new));
    push.says("after # rounds", early.rounds());
    push.says("last of the #", nodes);
    push.says("round # in this run. The mean is #", rounds, mean);
    push.says("Misconception: round #", Math.ceil(Math.log(nodes) / Math.log(2)));
    push.says("Round # in this run", rounds);
    push.says("about #/e, or #%", Math.E * missed(nodes), 100 / Math.E);
    assertTypical(push, mean);

    var large = scene("The company grows");
    double largeMean = means(PUSH, 0, large.nodes()).rounds();
    large.says("has # servers", large.nodes());
    large.says("# servers needed about # rounds. How many do #", nodes, mean, large.nodes());
    large.says("# in this run. The mean is #", large.curve().rounds(), largeMean);
    large.says("Misconception: #", rounds * large.nodes() / nodes);
    large.says("Only #", large.curve().rounds());
    large.says("# servers need about #", 1_000, means(PUSH, 0, 1_000).rounds());
    assertTypical(large, largeMean);

    var pull = scene("Ask a random peer");
    var slow = pull.after(4).rounds().curve().orElseThrow();
    double pullMean = means(PULL, 0, nodes).rounds();
    pull.says("Back to #", pull.nodes());
    pull.says("After # rounds, only #", slow.rounds(), slow.last().informed());
    pull.says("Push had #", early.last().informed());
    pull.says("round # of this run", pull.curve().rounds());
    pull.says("mean is #, against #", pullMean, mean);
    pull.says("Round # in this run", pull.curve().rounds());
    pull.says("mean is # rounds", means(PUSH_PULL, 0, nodes).rounds());
    assertThat(slow.informed()).as("nobody asks n1 at first").startsWith(1, 1);
    assertTypical(pull, pullMean);
  }

  private void checkCrashes() {
    var direct = scene("Tell everybody yourself");
    direct.says("# means", direct.value(2, "n2"));
    direct.says(
        "Never: #", direct.end().running().stream().filter(it -> !it.state().hasUpdate()).count());

    var rack = scene("A rack loses power");
    var end = rack.curve().last();
    assertThat(rack.value(5, "n15")).isOne();
    rack.says("# survivors", end.running());
    rack.says("all #, by round #", end.informed(), rack.curve().rounds());
    rack.says("All #", rack.end().running().stream().filter(it -> it.state().hasUpdate()).count());
  }

  private void checkStopping() {
    var rumour = scene("Knowing when to stop");
    int nodes = rumour.nodes();
    var died = rumour.after(1).rounds().curve().orElseThrow().last();
    int missed = nodes - died.informed();
    double residue = means(PUSH, 1, nodes).residue();
    rumour.says("of the # servers", nodes);
    rumour.says("# in this run. On average, #%", died.informed(), 100 * residue);
    rumour.says("# never hear", missed);
    rumour.says(
        "# pushes, against #", died.calls(), scene("Tell a random peer").curve().last().calls());
    rumour.says(
        "# useless calls in a row leaves a mean residue of #%",
        2, 100 * means(PUSH, 2, nodes).residue());
    assertThat(residue * nodes).isCloseTo(missed, within(1.0));
    assertThat(means(PUSH, 1, 1_000).residue()).isCloseTo(residue, within(0.02));
    assertThat(rumour.agreed()).isOne();
  }

  private void checkRing() {
    var ring = scene("Local calls only");
    ring.says("the # servers", ring.nodes());
    ring.says("about # rounds", scene("Tell a random peer").curve().rounds());
    ring.says("Answer: #", ring.curve().rounds());
    ring.says("# hops away", ring.nodes() / 2);
    ring.says("# rounds in this run", ring.curve().rounds());
    ring.says("here # hops", ring.nodes() / 2);
    // Each end of the informed arc advances in half of the rounds, which makes one node a round.
    assertTypical(ring, ring.nodes() - 1);
  }

  private void checkWallClocks() {
    assertThat(scene("A cart with timestamps").cart(3)).containsOnly(MILK);
    assertThat(scene("Perfect clocks").cart(4)).containsOnly(EGGS);
  }

  private void checkLogicalClocks() {
    var paths = scene("Who could have known?");
    assertThat(paths.time("a").isBefore(paths.time("e"))).isTrue();
    assertThat(paths.areConcurrent("b", "e")).isTrue();

    var lamport = scene("Counting events");
    long sent = lamport.time("c").lamport();
    long own = lamport.time("d").lamport();
    long arrival = lamport.time("e").lamport();
    lamport.says("counted to #", own);
    lamport.says("sent at #", sent);
    lamport.says("Answer: #", arrival);
    lamport.says("#, Ben's next number; or #", own + 1, sent);
    lamport.says("It gets #", arrival);
    lamport.says("add #", arrival - Math.max(own, sent));
    lamport.says("the number #, and e with #", lamport.time("f").lamport(), arrival);
    assertThat(lamport.time("f").lamport()).isEqualTo(own);
    assertThat(lamport.areConcurrent("f", "e")).isTrue();

    var vector = scene("A count for each person");
    var merged = vector.time("d");
    long before = vector.time("c").count("n2");
    vector.saysVector("Ben is at", "c");
    vector.saysVector("sent at", "b");
    vector.saysVector("Answer:", "d");
    vector.says("Misconception: (#, #, #)", merged.count("n1"), before, merged.count("n3"));
    vector.says("add #", merged.count("n2") - before);
    vector.saysVector("f has", "f");
    vector.saysVector("g has", "g");
    assertThat(vector.areConcurrent("f", "g")).isTrue();
  }

  private void checkDelivery() {
    var arrival = scene("A deposit and a withdrawal");
    arrival.says("deposited €#", arrival.value(1, "n1"));
    arrival.says("Rome shows #", arrival.value(3, "n2"));
    assertThat(arrival.agreed()).isZero();

    var fifo = scene("A joint account");
    fifo.says("deposits €#", fifo.value(1, "n1"));
    fifo.says("Oslo shows #", fifo.value(4, "n3"));

    var causal = scene("Messages with vectors");
    causal.says("deposits €#", causal.value(1, "n1"));
    causal.says("All show #", causal.agreed());
    assertThat(causal.value(4, "n3")).as("the withdrawal is buffered").isZero();
  }

  private PlayedScene scene(String title) {
    return Objects.requireNonNull(scenes.get(title), title);
  }

  private static void assertTypical(PlayedScene scene, double meanRounds) {
    assertThat(scene.agreed()).isOne();
    assertThat(meanRounds).isCloseTo(scene.curve().rounds(), within(1.0));
  }

  /// Averages the same runs as the gossip panel.
  private static GossipMeans means(GossipStyle style, int stopAfter, int nodes) {
    return new GossipSimulation(new GossipMode(style, 1, stopAfter), nodes, 0)
        .means(1, 30_000 / nodes);
  }

  /// Returns the probability that the calls of all other nodes miss a node.
  private static double missed(int nodes) {
    return Math.pow(1 - 1.0 / (nodes - 1), nodes - 1);
  }

  private static int connections(ClusterSnapshot now, Link link) {
    return Stream.of(link, link.reversed())
        .mapToInt(it -> now.link(it).orElseThrow().openSockets())
        .sum();
  }
}
