package hearsay.ui.graph;

import hearsay.journal.merge.MergeTable;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.merge.MergePainter;
import hearsay.ui.graph.merge.MergeRoom;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.Region;

/// The table of a merge beside or above the cards. The region draws nothing: it gives screen
/// readers the table's place and text. JavaFX thread only.
final class MergeLayer extends Region {
  /// The share of the cards' way after which the table begins to appear.
  private static final double CLEARED = 0.6;

  private Optional<MergeTable> shown = Optional.empty();
  private MergeRoom room = MergeRoom.NONE;
  private Box box = new Box(0, 0, 0, 0);
  private boolean isAppearing;
  private double opacity = 1;

  /// What the layer draws. Equal pictures look the same, so one can be part of a cache key.
  record Picture(Optional<MergeTable> table, Box box, Palette palette, double opacity) {
    void paint(Surface surface) {
      table
          .filter(_ -> opacity > 0)
          .map(it -> new MergePainter(it, palette))
          .ifPresent(painter -> surface.faded(opacity, () -> painter.paint(surface, box)));
    }
  }

  MergeLayer() {
    setId("merge");
    setManaged(false);
    setMouseTransparent(true);
    setVisible(false);
    setAccessibleRole(AccessibleRole.TEXT);
  }

  /// Returns the room to leave free in `area`. Once the table has gone, its room stays while
  /// `isHeld`, so that no card moves away between two clicks.
  MergeRoom reserveSpace(Optional<MergeTable> table, MergeRoom wanted, Box area, boolean isHeld) {
    isAppearing |= shown.isEmpty();
    shown = table;
    room = shown.isPresent() ? wanted : isHeld ? room : MergeRoom.NONE;
    box = room.table(area);
    setVisible(shown.isPresent());
    setAccessibleText(shown.map(MergeTable::text).orElse(""));
    resizeRelocate(box.x(), box.y(), box.width(), box.height());
    return room;
  }

  /// Lets a new table appear as the cards, which have come `progress` of their way, clear its room.
  void follow(double progress) {
    isAppearing &= progress < 1;
    opacity = isAppearing ? Math.max(0, (progress - CLEARED) / (1 - CLEARED)) : 1;
  }

  /// Whether room is reserved for a table that has gone.
  boolean isVacant() {
    return shown.isEmpty() && box.height() > 0;
  }

  /// The room of the table, which labels of messages must not cover.
  Box taken() {
    return box;
  }

  Picture picture(Palette palette) {
    return new Picture(shown, box, palette, shown.isPresent() ? opacity : 0);
  }
}
