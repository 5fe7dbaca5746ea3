package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.ui.model.settings.DetailLevel;
import java.math.BigInteger;
import java.util.ArrayList;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The value is what a card is there for: no digit of it may be missing.
@Tag("long")
class ValuesOnCardsTest {
  /// Of each length the widest.
  private static final long[] VALUES = {
    4, 44, -4, 444, -44, -444, 4_444, -4_444, 444_444, -444_444, 4_444_444, -4_444_444, -444_444_444
  };

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.LECTURE);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "card, LECTURE, false, 1000, 900, 1",
    "card, EXPLORE, false, 1000, 900, 1",
    "dense, LECTURE, false, 800, 700, 1",
    "tight, EXPLORE, false, 800, 600, 1",
    "tight, LECTURE, true, 1000, 845, 1",
    "dense, LECTURE, true, 1000, 700, 1",
    "small, EXPLORE, false, 800, 600, 1.25"
  })
  @Sweep.Sample(every = 3)
  void everyValueIsWhole(
      String kind, DetailLevel level, boolean isProjector, int width, int height, double zoom) {
    lab.run(() -> {
      lab.viewModel().appearance().levelProperty().set(level);
      lab.viewModel().appearance().projectorProperty().set(isProjector);
      lab.viewModel().appearance().scaleProperty().set(zoom);
      lab.stage().setWidth(width);
      lab.stage().setHeight(height);
    });
    lab.until(
        () -> lab.stage().getScene().getWidth() <= width && card().getStyleClass().contains(kind));
    var cutShort = new ArrayList<Long>();
    long counted = 0;

    for (long value : VALUES) {
      lab.viewModel().cluster().operate("n1", value - counted).join();
      counted = value;
      var words = value < -9_999_999 ? "−4.444e8" : NodeNames.number(BigInteger.valueOf(value));
      lab.until(() -> lab.text("#value-n1").equals(words));
      if (!lab.onFx(this::isWhole)) {
        cutShort.add(value);
      }
    }

    assertThat(cutShort).isEmpty();
    assertThat(lab.onFx(() -> card().getStyleClass().contains(kind))).isTrue();
  }

  private Node card() {
    var node = lab.node("#value-n1");
    while (!node.getStyleClass().contains("card")) {
      node = node.getParent();
    }
    return node;
  }

  private boolean isWhole() {
    var root = lab.stage().getScene().getRoot();
    root.applyCss();
    root.layout();
    var value = (Label) lab.node("#value-n1");
    return value.getWidth() >= value.prefWidth(-1) && isOnCard(".plus") && isOnCard(".card-menu");
  }

  private boolean isOnCard(String selector) {
    var part = card().lookup(selector);
    var right = card().sceneToLocal(part.localToScene(part.getLayoutBounds())).getMaxX();
    return right <= card().getLayoutBounds().getMaxX();
  }
}
