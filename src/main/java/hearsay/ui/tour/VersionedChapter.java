package hearsay.ui.tour;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.LabWindow;
import javafx.scene.input.KeyCode;

/// The tour chapter on the versioned counter. It shows a lost update, and then nodes that have the
/// same version but different values.
record VersionedChapter(TourDriver driver) {
  void play() {
    chooseRule();
    loseUpdate();
    getStuck();
  }

  private void chooseRule() {
    driver.showDetails(true);
    if (!driver.isRule(Rule.VERSIONED)) {
      driver.startOver(); // or the new rule would repeat the previous chapter
      var name = ClusterChoice.name(Rule.VERSIONED);
      driver.robot().choose("rule", Texts.of(LabWindow.class).get("rule.versioned", name));
      driver.until("the new cluster runs", now -> TourDriver.runs(now, Rule.VERSIONED));
    }
    driver.until(
        "the new cluster uses the versioned counter",
        now -> TourDriver.runs(now, Rule.VERSIONED) && TourDriver.isConverged(now, 0));
    driver.showDetails(false);
    driver.clearCaption();
  }

  private void loseUpdate() {
    driver.useLongDelay();
    driver.queueUpdate("n2", 1);
    driver.queueUpdate("n4", 1);
    driver.clickAndHoldHalfway(
        "fire",
        () ->
            driver.checkAndCapture(
                "09-part0-in-flight",
                "versioned: concurrent +1 on n2 and n4",
                now -> TourDriver.value(now, "n2") == 1 && TourDriver.value(now, "n4") == 1));
    driver.useShortDelay();
    driver.until("one of the two updates is lost", VersionedChapter::isOneOfTwoLost);
    driver.untilLabelsFaded();
    driver.checkAndCapture("10-part0-lost-update", "waited", VersionedChapter::isOneOfTwoLost);
    driver.captureThemes("10-part0-lost-update");
  }

  private static boolean isOneOfTwoLost(ClusterSnapshot now) {
    return Verdict.shown(now) instanceof Verdict.AgreeButWrong wrong
        && wrong.value().intValueExact() == 1
        && wrong.acknowledged().intValueExact() == 2;
  }

  private void getStuck() {
    driver.queueUpdate("n1", 1);
    driver.queueUpdate("n3", -1);
    driver.robot().type(KeyCode.ENTER);
    driver.checkAndCapture(
        "11-part0-stuck",
        "applied +1 on n1 and −1 on n3 concurrently",
        now -> Verdict.shown(now) instanceof Verdict.Stuck && TourDriver.isSameVersion(now));
  }
}
