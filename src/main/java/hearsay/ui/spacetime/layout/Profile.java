package hearsay.ui.spacetime.layout;

/// The height of an arrow in each narrow column of the plot, which makes overlaps cheap to measure.
final class Profile {
  private static final double COLUMN_WIDTH = 2;

  private final int first;
  private final double[] ys;

  /// The length of the arrow within each column.
  private final double[] lengths;

  Profile(Polyline line, Plot plot) {
    first = (int) Math.ceil(Math.max(line.start().x(), plot.left()) / COLUMN_WIDTH);
    int last = (int) Math.floor(Math.min(line.end().x(), plot.right()) / COLUMN_WIDTH);
    ys = new double[Math.max(0, last - first + 1)];
    lengths = new double[ys.length];
    var points = line.points();
    int column = 0;
    for (int i = 1; i < points.size(); i++) {
      var from = points.get(i - 1);
      var to = points.get(i);
      var slope = (to.y() - from.y()) / Math.max(1e-3, to.x() - from.x());
      var length = COLUMN_WIDTH * Math.sqrt(1 + slope * slope);
      for (; column < ys.length && (first + column) * COLUMN_WIDTH <= to.x(); column++) {
        ys[column] = from.y() + slope * ((first + column) * COLUMN_WIDTH - from.x());
        lengths[column] = length;
      }
    }
  }

  /// Returns the length over which two arrows run within `gap` pixels of each other.
  double lengthBeside(Profile other, double gap) {
    double total = 0;
    int end = Math.min(first + ys.length, other.first + other.ys.length);
    for (int column = Math.max(first, other.first); column < end; column++) {
      var length = Math.max(lengths[column - first], other.lengths[column - other.first]);
      if (Math.abs(ys[column - first] - other.ys[column - other.first]) * COLUMN_WIDTH
          < gap * length) {
        total += Math.min(lengths[column - first], other.lengths[column - other.first]);
      }
    }
    return total;
  }
}
