package hearsay.ui.graph.style;

import java.util.List;

/// The colour and dash pattern of each partition side. The patterns let users tell the sides apart
/// without relying on colour.
public final class GroupStyle {
  /// The number of Okabe–Ito colours available for partition sides; further sides reuse them.
  static final int COLOURS = 6;

  private static final List<List<Double>> DASHES =
      List.of(
          List.of(),
          List.of(9.0, 6.0),
          List.of(2.0, 5.0),
          List.of(14.0, 5.0, 2.0, 5.0),
          List.of(18.0, 8.0),
          List.of(4.0, 4.0));

  private GroupStyle() {}

  static String styleClass(int group) {
    return "group-" + group % COLOURS;
  }

  /// The dash pattern of a partition side's outline and card stripe; empty for a solid line.
  public static List<Double> dashes(int group) {
    return DASHES.get(group % DASHES.size());
  }
}
