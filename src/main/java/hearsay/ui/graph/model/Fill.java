package hearsay.ui.graph.model;

import hearsay.ui.draw.Corners;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import java.util.ArrayList;
import java.util.List;

/// The body of a card, which says which recent updates its node holds. [Fills] decides it.
///
/// @param bands from left to right, all equally wide
/// @param tellsLoss whether a blank band shows that a higher version has replaced an update
public record Fill(List<Band> bands, boolean tellsLoss) {
  public static final Fill BLANK = new Fill(List.of(), false);

  /// The level of a band whose updates the node holds, all of them.
  public static final int FULL = 8;

  /// The part of a card that stands for one author's updates, or for those of many.
  ///
  /// @param colour the index of the author's colour; negative for many authors
  /// @param level how high the band is filled, from 0 to [#FULL]
  public record Band(int colour, int level) {}

  /// The coloured part of a band.
  public record Area(Box box, Corners corners, int colour) {}

  public Fill {
    bands = List.copyOf(bands);
  }

  public boolean isBlank() {
    return bands.stream().allMatch(it -> it.level == 0);
  }

  /// Lays the bands out inside the outline of a card, with their inner edges on whole pixels.
  public List<Area> areas(Box card, double cardCorner) {
    var body = card.grown(-CardMetrics.OUTLINE);
    double corner = Math.max(0, cardCorner - CardMetrics.OUTLINE);
    var areas = new ArrayList<Area>();
    for (int i = 0; i < bands.size(); i++) {
      var band = bands.get(i);
      boolean isFull = band.level == FULL;
      double left = edge(body, i);
      double top = isFull ? body.y() : Math.rint(body.bottom() - body.height() * band.level / FULL);
      double leftCorner = i == 0 ? corner : 0;
      double rightCorner = i == bands.size() - 1 ? corner : 0;
      double width = edge(body, i + 1) - left;
      // A card has no size before its first layout.
      if (band.level > 0 && width > 0 && top < body.bottom()) {
        areas.add(
            new Area(
                new Box(left, top, width, body.bottom() - top),
                new Corners(
                    isFull ? leftCorner : 0, isFull ? rightCorner : 0, rightCorner, leftCorner),
                band.colour));
      }
    }
    return areas;
  }

  private double edge(Box body, int index) {
    double x = body.x() + body.width() * index / bands.size();
    return index == 0 || index == bands.size() ? x : Math.rint(x);
  }

  public void paint(Surface surface, Palette palette, Box card, double corner) {
    for (var area : areas(card, corner)) {
      var box = area.box;
      surface.rounded(
          box.x(), box.y(), box.width(), box.height(), area.corners, palette.band(area.colour));
    }
  }
}
