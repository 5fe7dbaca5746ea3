package hearsay.ui.chart;

import hearsay.base.text.ProcessNames;
import hearsay.ui.draw.Palette;
import java.util.Set;

/// The view state of a chart. Times are wall-clock milliseconds since the epoch.
///
/// @param originMillis the time displayed as 0:00
/// @param endMillis the time at the right edge
/// @param hasValues whether the nodes hold counters, whose values can be plotted
/// @param selectedNode the selected node, or empty
/// @param departedNodes external nodes that have left but still have values in the journal
/// @param mouseX the mouse's x coordinate, or NaN if the mouse is outside the chart
/// @param em the font size in pixels
record ChartState(
    long originMillis,
    double endMillis,
    double cursorMillis,
    boolean isLive,
    boolean hasValues,
    String selectedNode,
    Set<String> departedNodes,
    ProcessNames names,
    double mouseX,
    double mouseY,
    boolean isDark,
    double em) {
  Palette colors() {
    return Palette.of(isDark);
  }
}
