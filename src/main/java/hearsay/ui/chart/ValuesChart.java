package hearsay.ui.chart;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.layout.StackPane;

/// The Values tab, which shows a [ValuesDrawing]. JavaFX thread only.
public final class ValuesChart extends StackPane {
  private static final Texts TEXTS = Texts.of(ValuesChart.class);

  public ValuesChart(
      PulseListeners pulses, Timeline timeline, Appearance appearance, SelectionState insight) {
    setId("valuesChart");
    var chart = new ChartPane(pulses, timeline, appearance, insight, new ValuesDrawing());
    var hasValues = new SimpleBooleanProperty(true);
    pulses.add(now -> hasValues.set(now.snapshot().rule().type().isCounter()));
    LocalizedBindings.bind(
        chart.accessibleHelpProperty(),
        () ->
            hasValues.get()
                ? TEXTS.get("values")
                : Texts.of(ValuesChart.class, "cart").get("states"),
        hasValues);
    getChildren().add(chart);
  }
}
