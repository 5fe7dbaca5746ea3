package hearsay.ui.spacetime.layout;

import hearsay.journal.spacetime.DiagramIndex;

/// A mapping between axis coordinates and wall-clock time, interpolated linearly between journal
/// entries. `cursor` is the coordinate of the displayed time.
public record WallTimeMapping(DiagramIndex index, LayoutRequest request, double cursor) {
  public static WallTimeMapping of(DiagramIndex index, LayoutRequest request) {
    return new WallTimeMapping(index, request, DiagramLayout.cursorCoordinate(index, request));
  }

  /// Converts an axis coordinate to milliseconds since the epoch, clamped to the known range.
  public double millis(double coordinate) {
    var next = index.firstAt(request.viewport().axis(), request.filter(), coordinate);
    if (next == index.begin()) {
      return index.wallMillis(next);
    }
    var from = coordinate(next - 1);
    var to = Math.max(from, next == index.end() ? cursor : coordinate(next));
    var begin = (double) index.wallMillis(next - 1);
    var end = Math.max(begin, next == index.end() ? momentMillis() : index.wallMillis(next));
    return to == from
        ? end
        : begin + (end - begin) * Math.min(1, (coordinate - from) / (to - from));
  }

  /// Converts a wall-clock time to an axis coordinate. All times within a pause map to the same
  /// point.
  public double coordinate(double millis) {
    var next = index.firstSince(millis);
    if (next == index.begin()) {
      return coordinate(next);
    }
    var begin = (double) index.wallMillis(next - 1);
    var end = next == index.end() ? momentMillis() : index.wallMillis(next);
    var from = coordinate(next - 1);
    var to = next == index.end() ? cursor : coordinate(next);
    return end <= begin || to <= from
        ? Math.max(from, to)
        : from + (to - from) * Math.min(1, (millis - begin) / (end - begin));
  }

  private double coordinate(long position) {
    return index.coordinate(request.viewport().axis(), request.filter(), position);
  }

  private double momentMillis() {
    var last = index.wallMillis(index.end() - 1);
    return request.isPast() ? last : Math.max(last, request.wallMillis());
  }
}
