package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.CartNames;
import hearsay.ui.model.setup.ComparisonVariant;
import java.util.Set;
import javafx.scene.text.Text;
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
  @Sweep.Sample(from = 2, every = 2)
  void countersDoNotShrink(int width, int height) {
    lab.increment();
    resize(width, height);

    assertThat(growthOnProjector()).isGreaterThanOrEqualTo(1);
  }

  @Test
  void theHeadlineAndTheValuesOfFiveNodesGrowByAFifth() {
    resize(1366, 768);
    var headline = fontSize("#words");
    var value = fontSize("#value-n1");

    growthOnProjector();

    assertThat(fontSize("#words")).isGreaterThan(1.2 * headline);
    assertThat(fontSize("#value-n1")).isGreaterThan(1.2 * value);
  }

  @Test
  void comparedCartsDoNotShrinkAndKeepTheExpectedCart() {
    var model = lab.viewModel();
    resize(1366, 768);
    compareCarts();
    lab.run(() -> {
      model.operations().arm("n1", new Operation.Add(Item.MILK));
      model.operations().arm("n2", new Operation.Add(Item.EGGS));
      model.operations().fireArmed();
    });
    lab.until(() -> lab.now().isAgreed() && !lab.text("#totals").isEmpty());

    assertThat(growthOnProjector()).isGreaterThanOrEqualTo(1);
    assertThat(lab.onFx(() -> lab.isShown("#totals"))).isTrue();
  }

  @Test
  void threeCartsFillTheStageWithAndWithoutAProjector() {
    resize(1280, 768);
    startCarts(Rule.SIBLINGS);

    assertThat(cardWidth()).isGreaterThan(1280 / 4.0);
    assertThat(growthOnProjector()).isGreaterThanOrEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"1280", "1000"})
  void aLongHeadlineLeavesRoomForTheExpectedCart(int width) {
    var model = lab.viewModel();
    resize(width, 768);
    compareCarts();
    lab.run(() -> model.links().isolate("n1"));
    lab.until(() -> !model.isBusy());
    lab.run(() -> model.operations().arm("n1", new Operation.Add(Item.MILK)));
    lab.run(() -> model.operations().arm("n2", new Operation.Add(Item.BREAD)));
    lab.run(() -> model.operations().fireArmed());
    lab.until(() -> lab.text("#words").contains(CartNames.items(Set.of(Item.BREAD))));

    growthOnProjector();

    lab.until(() -> lab.isShown("#totals") && isWhole("#totals") && isWhole("#words"));
  }

  @Test
  void aFullExpectedCartWrapsBesideTwoLosses() {
    var model = lab.viewModel();
    resize(1280, 768);
    startCarts(Rule.LWW);
    lab.run(() -> {
      model.operations().arm("n1", new Operation.Add(Item.MILK));
      model.operations().arm("n2", new Operation.Add(Item.EGGS));
      model.operations().fireArmed();
    });
    lab.until(() -> lab.now().isAgreed() && !lab.text("#totals").isEmpty());
    lab.run(() -> model.links().isolate("n1"));
    lab.until(() -> !model.isBusy());
    lab.run(() -> model.operations().arm("n1", new Operation.Add(Item.BREAD)));
    lab.run(() -> model.operations().fireArmed());
    lab.until(() -> lab.text("#totals").contains(CartNames.items(Set.of(Item.BREAD))));
    lab.run(() -> model.nodes().crash("n1"));
    lab.until(() -> lab.text("#words").contains("n1"));

    growthOnProjector();

    lab.until(() -> lab.isShown("#totals") && isWhole("#totals") && isWhole("#words"));
  }

  @Test
  void menusWaitAtTheEdgeAndTheLegendStays() {
    lab.click("#projector");
    lab.until(() -> !lab.isShown("#menuBar") && lab.isShown(".graph .legend"));

    lab.robot().moveTo(500, lab.stage().getHeight() - 3);
    lab.click("#projector");

    lab.until(() ->
        !lab.isShown("#sceneFooter") && lab.isShown("#menuBar") && lab.isShown(".graph .legend"));
  }

  private void startCarts(Rule rule) {
    lab.run(() -> lab.viewModel().choice().startOver(rule));
    lab.until(() -> lab.now().rule().equals(rule) && !lab.viewModel().isBusy());
  }

  private void compareCarts() {
    startCarts(Rule.LWW);
    lab.run(() -> lab.viewModel().choice().askFor(ComparisonVariant.of(Rule.OR_SET)));
    lab.until(() -> lab.isShown("#twin") && !lab.viewModel().isBusy());
  }

  private boolean isWhole(String label) {
    return ((Text) lab.node(label).lookup(".text")).getText().equals(lab.text(label));
  }

  private void resize(int width, int height) {
    lab.run(() -> {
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
    lab.run(() -> {
      lab.stage().getScene().getRoot().applyCss();
      lab.stage().getScene().getRoot().layout();
    });
    lab.center("n1");
    return lab.onFx(() -> lab.node("#node-n1").getLayoutBounds().getWidth());
  }

  private double fontSize(String label) {
    return lab.onFx(() -> ((Text) lab.node(label).lookup(".text")).getFont().getSize());
  }
}
