package hearsay.ui.chart;

import hearsay.base.text.Language;
import hearsay.ui.draw.Palette;
import java.util.stream.Stream;

/// A chart of the results that a scalability experiment has produced so far.
sealed interface ExperimentChart permits ScaleDrawing, FailureDrawing {
  void draw(ChartSurface surface, Palette colors);

  /// Describes the last data point for screen readers. The text is empty if there is no data.
  String accessibleText();

  /// Returns the conclusion of the experiment, or an empty string if there is no data.
  String conclusion();

  String csv();

  static String format(double value, int decimals) {
    return String.format(Language.current(), "%,." + decimals + "f", value);
  }

  static double widest(Stream<String> labels, double em) {
    return labels.mapToDouble(each -> ChartBackground.textWidth(each, em)).max().orElse(0);
  }
}
