package hearsay.ui.tour;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.LabWindow;
import java.util.Optional;
import javafx.scene.input.KeyCode;

/// The tour chapter on crash recovery from the write-ahead log, and on the discovery server.
record DurabilityChapter(TourDriver driver) {
  private static final String NODE = "n2";

  void play() {
    enableLogs();
    crashAndRestart();
    lookAtArchitecture();
  }

  private void enableLogs() {
    driver.showDetails(true);
    var shell = Texts.of(LabWindow.class);
    if (!driver.isRule(Rule.PN)) {
      driver.startOver(); // or the new rule would repeat the previous chapter
      driver.robot().choose("rule", shell.get("rule.pn", ClusterChoice.name(Rule.PN)));
      driver.until("the new cluster runs", now -> TourDriver.runs(now, Rule.PN));
      driver.until("the new cluster uses the PN-counter", now -> isFresh(now));
    }
    driver.robot().choose("menu-cluster", shell.get("log.with"));
    driver.until("the new cluster runs", now -> now.environment().isLogged());
    driver.until(
        "the new cluster uses disk storage", now -> isFresh(now) && now.environment().isLogged());
  }

  private static boolean isFresh(ClusterSnapshot now) {
    return TourDriver.runs(now, Rule.PN) && TourDriver.isConverged(now, 0);
  }

  private void crashAndRestart() {
    driver.robot().click("plus-n1");
    driver.until("all nodes have the update from n1", now -> TourDriver.isConverged(now, 1));
    driver.robot().click("partition");
    driver.robot().click("isolate-" + NODE);
    driver.robot().click("plus-" + NODE);
    driver.robot().click("plus-" + NODE);
    driver.until(
        "the isolated node has applied both updates", now -> TourDriver.value(now, NODE) == 3);
    var graph = Texts.of(GraphView.class);
    driver.robot().chooseFromCard(NODE, graph.get("menu.crash", NODE));
    driver.checkAndCapture(
        "12-crashed",
        "isolated %s, clicked + on it twice, crashed it".formatted(NODE),
        now -> Verdict.of(now) instanceof Verdict.HeldOnlyByCrashed && driver.socketsOf(NODE) == 0);
    driver.robot().click("restart-" + NODE);
    driver.checkAndCapture(
        "13-restarted",
        "Restart",
        now ->
            now.node(NODE).filter(NodeSnapshot::isRunning).isPresent()
                && TourDriver.value(now, NODE) == 3
                && Verdict.of(now) instanceof Verdict.Partitioned);
    driver.robot().click("healAll");
    driver.until("nothing is lost", now -> TourDriver.isConverged(now, 3));
  }

  private void lookAtArchitecture() {
    driver.robot().type(KeyCode.A);
    driver.checkAndCapture(
        "14-architecture",
        "Heal all, pressed A",
        now -> TourDriver.isConverged(now, 3) && isHeartbeatFresh(now));
  }

  private static boolean isHeartbeatFresh(ClusterSnapshot now) {
    var contacts =
        Optional.ofNullable(now.environment().discovery()).stream()
            .flatMap(discovery -> discovery.contacts().values().stream())
            .toList();
    return contacts.size() == now.nodes().size()
        && contacts.stream().allMatch(DiscoverySnapshot.Contact::isRegistered)
        && contacts.stream()
            .anyMatch(contact -> contact.request() == JournalEvent.DiscoveryRequest.HEARTBEAT);
  }
}
