package hearsay.ui.tour;

import hearsay.base.text.Texts;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.shell.LabWindow;
import java.time.Duration;
import javafx.scene.input.KeyCode;

/// The tour chapter that captures animations: gossip, a partition, healing, and a 60-node cluster.
record AnimationChapter(TourDriver driver) {
  private static final Duration GOSSIP_INTERVAL = Duration.ofMillis(900);
  private static final Duration CUT_INTERVAL = Duration.ofMillis(250);
  private static final int LARGE_CLUSTER = 60;

  void play() {
    driver.showDetails(false);
    var before = driver.acknowledged();
    driver.untilFaded();
    driver.useLongDelay();
    driver.robot().click("plus-n1");
    driver.film("30-film-convergence", GOSSIP_INTERVAL);
    driver.clickAndHoldHalfway(
        "plus-n2",
        () -> {
          driver.robot().click("partition");
          driver.robot().click("halves");
        });
    driver.film("31-film-cut", CUT_INTERVAL);
    driver.robot().click("plus-" + driver.leftmost());
    driver.robot().click("plus-" + driver.rightmost());
    driver.until("the sides differ", now -> Verdict.of(now) instanceof Verdict.Partitioned);
    driver.robot().click("healAll");
    driver.film("32-film-heal", GOSSIP_INTERVAL);
    driver.useShortDelay();
    driver.until("the sides have converged", now -> TourDriver.isConverged(now, before + 4));
    spreadInLargeCluster(before + 4);
  }

  private void spreadInLargeCluster(long before) {
    var shell = Texts.of(LabWindow.class);
    driver.robot().search(shell.get("nodes.count") + " " + LARGE_CLUSTER);
    driver.until(
        "sixty nodes agree",
        now -> now.nodes().size() == LARGE_CLUSTER && TourDriver.isConverged(now, before));
    driver.untilFaded();
    // After a first update, the nodes are laid out along its broadcast tree.
    driver.robot().moveTo("pace");
    driver.robot().type(KeyCode.DIGIT1);
    driver.until("all 60 nodes have the update", now -> TourDriver.isConverged(now, before + 1));
    driver.untilFaded();
    driver.useLongDelay();
    driver.robot().type(KeyCode.DIGIT1);
    driver.film("33-film-sixty", GOSSIP_INTERVAL);
    driver.useShortDelay();
    driver.checkAndCapture(
        "34-sixty",
        "incremented n1 in a 60-node cluster",
        now -> TourDriver.isConverged(now, before + 2));
  }
}
