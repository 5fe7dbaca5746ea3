package hearsay.ui.graph;

import hearsay.journal.Journal;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.merge.MergePainter;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The table of a merge above the cards. The region draws nothing: it gives screen readers the
/// table's place and text. JavaFX thread only.
final class MergeLayer extends Region {
  private @Nullable MergeHistory history;
  private Optional<MergeTable> found = Optional.empty();
  private Optional<MergeTable> shown = Optional.empty();
  private Box box = new Box(0, 0, 0, 0);

  /// What the layer draws. Equal pictures look the same, so one can be part of a cache key.
  record Picture(Optional<MergeTable> table, Box box, Palette palette) {
    void paint(Surface surface) {
      table.ifPresent(it -> new MergePainter(it, palette).paint(surface, box));
    }
  }

  MergeLayer() {
    setId("merge");
    setManaged(false);
    setMouseTransparent(true);
    setVisible(false);
    setAccessibleRole(AccessibleRole.TEXT);
  }

  /// Finds the table for a snapshot of the journal, and returns whether it has changed.
  boolean update(Journal journal, ClusterSnapshot now) {
    history = MergeHistory.of(journal, history);
    var before = found;
    found = history.at(now);
    return !found.equals(before);
  }

  /// Returns the height to leave free at the top of `area`. Once the table has gone, its room stays
  /// while `isHeld`, so that no card moves away between two clicks.
  double reserveSpace(Box area, double em, boolean isAllowed, boolean isHeld) {
    shown = found.filter(_ -> isAllowed);
    double height =
        shown.map(it -> MergePainter.height(it, area, em)).orElse(isHeld ? box.height() : 0);
    box = new Box(area.x(), area.y(), area.width(), height);
    setVisible(shown.isPresent());
    setAccessibleText(shown.map(MergeTable::text).orElse(""));
    resizeRelocate(box.x(), box.y(), box.width(), height);
    return height;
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
    return new Picture(shown, box, palette);
  }
}
