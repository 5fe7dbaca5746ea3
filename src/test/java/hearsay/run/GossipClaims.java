package hearsay.run;

import static hearsay.engine.node.gossip.GossipStyle.PULL;
import static hearsay.engine.node.gossip.GossipStyle.PUSH;
import static hearsay.engine.node.gossip.GossipStyle.PUSH_PULL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.verify.simulation.scale.GossipMeans;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.util.List;
import java.util.Map;

/// What the lecture "Gossip" says about its runs.
record GossipClaims(Map<String, PlayedScene> scenes) {
  void check() {
    checkPush();
    checkGrowth();
    checkPull();
    checkCrashes();
    checkStopping();
    checkRing();
  }

  private PlayedScene push() {
    return scenes.get("Tell a random peer");
  }

  private void checkPush() {
    var push = push();
    int nodes = push.nodes();
    var early = push.after(4).rounds().curve().orElseThrow();
    double mean = means(PUSH, 0, nodes).rounds();
    push.says("has # servers", nodes);
    push.says("Round #: n1", push.after(2).rounds().curve().orElseThrow().rounds());
    push.says("Rounds # and #", early.rounds() - 1, early.rounds());
    push.says("#, #, #, #: so far", early.informed().toArray(Number[]::new));
    push.answersIf(Math.pow(2, push.curve().rounds() - 1) > nodes, "It slows down");
    push.says("after # rounds", push.curve().rounds());
    push.says("The mean is #", mean);
    push.says("about #/e, or #%", Math.E * missed(nodes), 100 / Math.E);
    assertTypical(push, mean);
  }

  private void checkGrowth() {
    var large = scenes.get("The bank grows");
    int factor = large.nodes() / push().nodes();
    int more = large.curve().rounds() - push().curve().rounds();
    large.says("# servers took # rounds", push().nodes(), push().curve().rounds());
    large.says("the bank has #.", large.nodes());
    large.says("has # times", factor);
    large.answersIf(more > 0 && more < 5, "A few more");
    large.says("# times the servers cost only #", factor, log2(factor));
    large.says("took only #", large.curve().rounds());
    var table = scenes.get("The mean of many runs");
    double left = 0;
    for (int nodes : List.of(push().nodes(), large.nodes(), 1_000)) {
      double formula = log2(nodes) + Math.log(nodes);
      var means = means(PUSH, 0, nodes);
      table.says(" # # #", nodes, means.rounds(), formula);
      assertThat(means.rounds() - formula).isCloseTo(1, within(0.5));
      left = nodes - means.informed().get((int) Math.round(formula));
      assertThat(left).as("left of %d nodes", nodes).isCloseTo(1, within(0.5));
    }
    table.says("about # server still lacks", left);
    assertTypical(large, means(PUSH, 0, large.nodes()).rounds());
  }

  private void checkPull() {
    int nodes = push().nodes();
    int pushRounds = push().curve().rounds();
    var pull = scenes.get("Ask a random peer");
    int rounds = pull.curve().rounds();
    var slow = pull.after(4).rounds().curve().orElseThrow();
    double mean = means(PULL, 0, nodes).rounds();
    pull.says("# servers try", pull.nodes());
    pull.says("In round #, nobody", slow.informed().lastIndexOf(1));
    pull.says("In rounds # and #", slow.rounds() - 1, slow.rounds());
    pull.says("After # rounds, only #", slow.rounds(), pull.informed(4));
    pull.says("With push, #", push().informed(4));
    pull.answers(rounds < pushRounds ? "Asking" : "Pushing");
    pull.says("takes # rounds, and push took #", rounds, pushRounds);
    pull.says("means are # and #", mean, means(PUSH, 0, nodes).rounds());
    assertTypical(pull, mean);

    var both = scenes.get("Tell and ask");
    double bothMean = means(PUSH_PULL, 0, nodes).rounds();
    both.says(
        "# rounds to block a card on # servers, and pull #", pushRounds, both.nodes(), rounds);
    both.answersIf(both.curve().rounds() < Math.min(rounds, pushRounds), "Ahead of both");
    both.says("It takes # rounds", both.curve().rounds());
    both.says("The mean is #", bothMean);
    assertTypical(both, bothMean);
  }

  private void checkCrashes() {
    var direct = scenes.get("Tell everybody yourself");
    direct.says("# accepts", direct.value(2, "n3"));
    direct.says("and # blocks", direct.value(2, "n2"));
    direct.answersIf(direct.value(4, "n3") == 0, "Never");

    var rack = scenes.get("A rack loses power");
    int survivors = rack.end().running().size();
    assertThat(rack.value(7, "n15")).isEqualTo(rack.informed(7)).isOne();
    rack.says("# servers push", rack.nodes());
    rack.says("# servers crash", rack.nodes() - rack.after(4).running().size());
    rack.says("# survivors", survivors);
    rack.answersIf(rack.informed(8) == survivors, "All of them");
    rack.says("All #", rack.informed(8));
  }

  private void checkStopping() {
    var rumour = scenes.get("Knowing when to stop");
    int nodes = rumour.nodes();
    var died = rumour.after(1).rounds().curve().orElseThrow().last();
    int missed = nodes - died.informed();
    double residue = means(PUSH, 1, nodes).residue();
    var unstopped = push().curve().last();
    rumour.says("all # know", nodes);
    rumour.says("give up after # call", rumour.after(1).rounds().mode().stopAfter());
    rumour.answersIf(missed > 0 && missed < nodes / 2, "Most");
    rumour.says("# messages, against #", died.messages(), unstopped.messages());
    rumour.says("But # servers", missed);
    rumour.says("On average, #%", 100 * residue);
    rumour.says(
        "# useless calls in a row leaves a mean residue of #%",
        2, 100 * means(PUSH, 2, nodes).residue());
    assertThat(residue * nodes).isCloseTo(missed, within(1.0));
    assertThat(means(PUSH, 1, 1_000).residue()).isCloseTo(residue, within(0.02));
    assertThat(rumour.agreed()).isOne();
    assertThat(rumour.curve().last().messages())
        .as("the repair costs more than stopping saved")
        .isGreaterThan(unstopped.messages());
  }

  private void checkRing() {
    var ring = scenes.get("Local calls only");
    ring.says("these # servers", ring.nodes());
    ring.says("took # rounds", push().curve().rounds());
    ring.answersIf(ring.curve().rounds() > 2 * push().curve().rounds(), "Many more");
    ring.says("# rounds. The farthest", ring.curve().rounds());
    ring.says("# links away", ring.nodes() / 2);
    // Each end of the informed arc advances in half of the rounds, which makes one node a round.
    assertTypical(ring, ring.nodes() - 1);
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

  private static double log2(int number) {
    return Math.log(number) / Math.log(2);
  }
}
