package hearsay.ui.tour;

import hearsay.journal.verdict.Verdict;

/// The tour chapter on the PN-counter: gossip, concurrent updates, a partition and convergence.
record PnChapter(TourDriver driver) {
  void play() {
    spread();
    concurrent();
    cutAndHeal();
  }

  private void spread() {
    driver.untilOpen();
    driver.checkAndCapture(
        "01-healthy", "opened the window", now -> TourDriver.isConverged(now, 0));
    driver.useLongDelay();
    driver.clickAndHoldHalfway(
        "plus-n1",
        () ->
            driver.checkAndCapture(
                "02-in-flight",
                "clicked + on n1",
                now ->
                    TourDriver.value(now, "n1") == 1
                        && Verdict.of(now) instanceof Verdict.Spreading));
    driver.captureThemes("02-in-flight");
    driver.useShortDelay();
    driver.checkAndCapture("03-converged", "waited", now -> TourDriver.isConverged(now, 1));
  }

  private void concurrent() {
    driver.useLongDelay();
    driver.queueUpdate("n2", 1);
    driver.queueUpdate("n4", 1);
    driver.capture("04-armed");
    driver.clickAndHoldHalfway(
        "fire",
        () ->
            driver.checkAndCapture(
                "04-concurrent",
                "incremented n2 and n4 concurrently",
                now -> TourDriver.value(now, "n2") == 2 && TourDriver.value(now, "n4") == 2));
    driver.useShortDelay();
    driver.until("all nodes have both updates", now -> TourDriver.isConverged(now, 3));
  }

  private void cutAndHeal() {
    driver.robot().click("partition");
    driver.robot().moveTo("halves");
    driver.capture("05-partition-menu");
    driver.robot().click("halves");
    driver.checkAndCapture(
        "05-partitioned",
        "Partition, Halves",
        now -> now.groups().size() == 2 && driver.severedLinksHaveNoSocket());
    var left = driver.leftmost();
    var right = driver.rightmost();
    driver.robot().click("plus-" + left);
    driver.robot().click("plus-" + right);
    driver.robot().click("plus-" + right);
    driver.checkAndCapture(
        "06-diverged",
        "clicked + on %s, twice on %s".formatted(left, right),
        now ->
            TourDriver.value(now, left) == 4
                && TourDriver.value(now, right) == 5
                && Verdict.of(now) instanceof Verdict.Partitioned);
    driver.captureThemes("06-diverged");
    driver.useLongDelay();
    driver.clickAndHoldHalfway(
        "healAll",
        () ->
            driver.checkAndCapture(
                "07-healed",
                "Heal all",
                now -> now.groups().size() == 1 && !now.flights().isEmpty()));
    driver.useShortDelay();
    driver.checkAndCapture("08-reunited", "waited", now -> TourDriver.isConverged(now, 6));
  }
}
