package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.setup.TwinVariant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ProjectorSpaceTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  /// The headless screen is too low for 1080 lines.
  @ParameterizedTest
  @CsvSource({"1920, 960", "1366, 768"})
  void countersGrow(int width, int height) {
    lab.increment();
    resize(width, height);

    assertThat(growthOnProjector()).isGreaterThan(1);
  }

  @Test
  void comparedCartsGrowAndKeepTheExpectedCart() {
    var model = lab.viewModel();
    resize(1366, 768);
    lab.run(() -> model.choice().startOver(Rule.LWW));
    lab.until(() -> lab.now().rule().equals(Rule.LWW) && !model.isBusy());
    lab.run(() -> model.choice().askFor(TwinVariant.of(Rule.OR_SET)));
    lab.confirmIfAsked();
    lab.until(() -> lab.isShown("#twin") && !model.isBusy());
    lab.run(
        () -> {
          model.operations().arm("n1", new Operation.Add(Item.MILK));
          model.operations().arm("n2", new Operation.Add(Item.EGGS));
          model.operations().fireArmed();
        });
    lab.until(() -> lab.now().isAgreed() && !lab.text("#totals").isEmpty());

    assertThat(growthOnProjector()).isGreaterThan(1.04);
    assertThat(lab.onFx(() -> lab.isShown("#totals"))).isTrue();
  }

  @Test
  void menusFoldBehindAButtonAndTheLegendGoes() {
    lab.click("#projector");
    lab.until(() -> !lab.isShown("#menuBar") && !lab.isShown(".graph .legend"));

    lab.click("#showMenus");
    lab.click("#projector");

    lab.until(() -> !lab.isShown("#showMenus") && lab.isShown(".graph .legend"));
  }

  private void resize(int width, int height) {
    lab.run(
        () -> {
          lab.stage().setWidth(width);
          lab.stage().setHeight(height);
        });
    var scene = lab.stage().getScene();
    lab.until(() -> scene.getWidth() == width && scene.getHeight() == height);
  }

  private double growthOnProjector() {
    var usual = cardWidth();
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    return cardWidth() / usual;
  }

  private double cardWidth() {
    lab.run(
        () -> {
          lab.stage().getScene().getRoot().applyCss();
          lab.stage().getScene().getRoot().layout();
        });
    lab.center("n1");
    return lab.onFx(() -> lab.node("#node-n1").getLayoutBounds().getWidth());
  }
}
