package hearsay.ui.tour;

import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ComparisonVariant;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;

/// The tour chapter that compares both counter types side by side.
record ComparisonChapter(TourDriver driver, LabViewModel viewModel) {
  void play() {
    FxThread.run(() -> {
      viewModel.appearance().levelProperty().set(DetailLevel.LECTURE);
      viewModel.choice().startOver(); // or both sides would repeat the previous chapter
      viewModel.choice().askFor(ComparisonVariant.of(Rule.VERSIONED));
    });
    driver.until("the new cluster runs", _ -> comparison() != null);
    driver.until(
        "both clusters have started",
        now -> TourDriver.isConverged(now, 0) && comparison() != null);
    driver.robot().type(KeyCode.SPACE);
    driver.robot().click("plus-n1");
    driver.robot().click("plus-n2");
    driver.until("both updates are applied", now -> TourDriver.value(now, "n2") == 1);
    driver.robot().type(KeyCode.SPACE);
    driver.until(
        "only the versioned counter has lost an update",
        now -> TourDriver.isConverged(now, 2) && hasOtherSideLostUpdate());
    driver.untilFaded();
    driver.checkAndCapture(
        "twin",
        "concurrent updates with both counter types",
        now -> TourDriver.isConverged(now, 2) && hasOtherSideLostUpdate());
    driver.captureThemes("twin");
    FxThread.run(viewModel.comparison()::end);
  }

  private boolean hasOtherSideLostUpdate() {
    var there = comparison();
    return there != null && Verdict.of(there) instanceof Verdict.AgreeButWrong;
  }

  private @Nullable ClusterSnapshot comparison() {
    var comparison = viewModel.comparison().shownProperty().get();
    return comparison == null ? null : comparison.snapshotProperty().get();
  }
}
