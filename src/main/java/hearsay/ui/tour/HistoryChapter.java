package hearsay.ui.tour;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.graph.GraphView;
import hearsay.ui.inspector.view.InspectorPane;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.StageView;
import java.util.Collection;
import javafx.scene.input.KeyCode;

/// The tour chapter on the inspector, the charts, the timeline and causality.
record HistoryChapter(TourDriver driver) {

  void play() {
    diverge();
    showTabs();
    goBack();
    showCausality();
    askWhy();
    tryFaults();
  }

  /// Creates a short history in a partitioned cluster: one update on the right, and a chain of
  /// three on the left. The middle one has a causal past, a causal future and a concurrent update.
  private void diverge() {
    driver.robot().type(KeyCode.A);
    driver.startOver();
    driver.useShortDelay();
    driver.robot().click("partition");
    driver.robot().click("halves");
    driver.until("the network is partitioned", now -> now.groups().size() == 2);
    var left = driver.leftmost();
    var right = driver.rightmost();
    increment(right, 1);
    increment(left, 1);
    increment(driver.secondFromLeft(), 2);
    increment(left, 3);
    driver.robot().click("node-" + right);
    driver.checkAndCapture(
        "15-live",
        "incremented on both sides, selected " + right,
        now ->
            driver.isLive()
                && Verdict.of(now) instanceof Verdict.Partitioned
                && TourDriver.value(now, left) == 3
                && TourDriver.value(now, right) == 1);
    driver.captureDark("15-live");
  }

  private void increment(String node, long expected) {
    driver.robot().click("plus-" + node);
    driver.until(
        "the side of %s shows %d".formatted(node, expected),
        now ->
            now.groups().stream()
                .map(side -> side.members())
                .filter(side -> side.contains(node))
                .flatMap(Collection::stream)
                .allMatch(member -> TourDriver.value(now, member) == expected));
  }

  private void showTabs() {
    for (var tab : new String[] {"values", "traffic", "events"}) {
      driver.robot().click("tab-" + tab);
      driver.capture("16-" + tab);
      driver.captureDark("16-" + tab);
    }
  }

  private void goBack() {
    driver.robot().type(KeyCode.PAGE_UP);
    driver.robot().type(KeyCode.PAGE_UP);
    driver.checkAndCapture(
        "20-timeline-past",
        "stepped back two updates with Page Up",
        now -> !driver.isLive() && acknowledged(now) == 2);
    driver.captureDark("20-timeline-past");
    driver.robot().clickAt("scrubber", 0.5);
    driver.checkAndCapture(
        "21-scrubbed", "clicked in the middle of the timeline", now -> !driver.isLive());
  }

  private void showCausality() {
    driver.robot().type(KeyCode.END);
    driver.until("the live cluster is shown", now -> driver.isLive());
    driver.showUpdate(3);
    driver.until("the middle update is shown", now -> !driver.isLive() && acknowledged(now) == 3);
    driver.robot().clickSelectedRow();
    driver.showStage(StageView.BOTH);
    driver.capture("22-space-time");
    driver.captureDark("22-space-time");
    driver.robot().clickButton(Texts.of(InspectorPane.class).get("do.causality"));
    driver.until(
        "the causal past and future are highlighted",
        now -> driver.highlight() instanceof SelectionState.Highlight.Cone);
    driver.robot().type(KeyCode.END);
    driver.until("the causal future has happened", now -> driver.isLive());
    driver.capture("23-causality");
    driver.captureDark("23-causality");
    driver.robot().type(KeyCode.ESCAPE);
    driver.robot().chooseFromCard(driver.rightmost(), Texts.of(GraphView.class).get("menu.trace"));
    driver.until(
        "the path of the update is highlighted",
        now -> driver.highlight() instanceof SelectionState.Highlight.Trace);
    driver.capture("24-rumour");
    driver.captureDark("24-rumour");
    driver.robot().type(KeyCode.ESCAPE);
    driver.showStage(StageView.GRAPH);
  }

  private void askWhy() {
    driver.robot().click("why");
    driver.checkAndCapture("25-why", "Why?", now -> Verdict.of(now) instanceof Verdict.Partitioned);
    driver.captureDark("25-why");
    driver.robot().type(KeyCode.ESCAPE);
  }

  private void tryFaults() {
    driver.showDetails(true);
    driver.robot().click("tab-faults");
    driver.capture("26-faults");
    driver.captureDark("26-faults");
    driver.robot().click("tab-inspector");
    driver.robot().click("healAll");
    driver.checkAndCapture("27-reunited", "Heal all", now -> TourDriver.isConverged(now, 4));
  }

  private static long acknowledged(ClusterSnapshot now) {
    return now.operations().value().longValueExact();
  }
}
