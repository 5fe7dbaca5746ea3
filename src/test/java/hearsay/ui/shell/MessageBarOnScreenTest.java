package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.ui.Clipped;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.setup.ComparisonVariant;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The message bar in projector mode, with the shortest headline and with a very long one.
@Tag("long")
class MessageBarOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @ParameterizedTest
  @CsvSource({"1024, false, en", "1024, true, de", "1366, true, tr", "1920, false, de"})
  @Sweep.Sample(from = 2, every = 4)
  void theHeadlineKeepsItsSizeAndIsNotCut(int width, boolean isCompared, String language) {
    var model = lab.viewModel();
    lab.run(() -> {
      lab.stage().setWidth(width);
      lab.stage().setHeight(768);
      CurrentLanguage.set(Locale.of(language));
      model.appearance().projectorProperty().set(true);
      model.choice().startOver(Rule.LWW);
    });
    lab.until(() -> lab.now().rule() == Rule.LWW && !model.isBusy());
    if (isCompared) {
      lab.run(() -> model.choice().askFor(ComparisonVariant.of(Rule.OR_SET)));
      lab.until(() -> lab.isShown("#twin") && !model.isBusy());
    }
    lab.until(() -> lab.stage().getScene().getWidth() == width);
    var sizes = sizes();

    lab.run(() -> {
      model.operations().arm("n1", new Operation.Add(Item.MILK));
      model.operations().arm("n2", new Operation.Add(Item.EGGS));
      model.operations().fireArmed();
    });
    lab.until(() -> lab.now().isAgreed() && lab.now().operations().increments().intValue() == 2);
    lab.run(() -> model.links().isolate("n1"));
    lab.until(() -> !model.isBusy());
    lab.run(() -> model.operations().arm("n1", new Operation.Add(Item.BREAD)));
    lab.run(() -> model.operations().fireArmed());
    lab.until(() -> lab.now().operations().increments().intValue() == 3);
    lab.run(() -> model.nodes().crash("n1"));
    lab.until(() -> model.verdict().verdictProperty().get().text().contains("n1"));

    assertThat(sizes()).isEqualTo(sizes);
    assertThat(lab.onFx(() -> Clipped.in(lab.stage().getScene().getRoot())))
        .noneMatch(text -> text.contains("verdict-words") || text.contains("verdict-totals"));
    assertThat(lab.onFx(() -> label("#words").getFont().getSize()))
        .isGreaterThan(lab.onFx(() -> label("#detail").getFont().getSize()));
    assertThat(lab.onFx(() -> lab.text("#words") + lab.text("#detail"))).contains("n1");
  }

  /// Returns the headline's font size and the bar's height, once the styles have settled.
  private List<Double> sizes() {
    return lab.onFx(() -> {
      var root = lab.stage().getScene().getRoot();
      for (int pass = 0; pass < 3; pass++) {
        root.applyCss();
        root.layout();
      }
      return List.of(
          label("#words").getFont().getSize(), lab.node("#pill").getLayoutBounds().getHeight());
    });
  }

  private Label label(String id) {
    return (Label) lab.node(id);
  }
}
