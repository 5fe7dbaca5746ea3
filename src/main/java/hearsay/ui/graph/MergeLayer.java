package hearsay.ui.graph;

import hearsay.journal.Journal;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.merge.MergePainter;
import hearsay.ui.model.presentation.Presentation;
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

  /// Takes the table's height off the top of `area`, and returns the rest.
  Box reserveSpace(Box area, double em, Presentation presentation) {
    shown = found.filter(_ -> presentation.showsMerge());
    double height = shown.map(it -> MergePainter.height(it, area, em)).orElse(0.0);
    box = new Box(area.x(), area.y(), area.width(), height);
    setVisible(shown.isPresent());
    setAccessibleText(shown.map(MergeTable::text).orElse(""));
    resizeRelocate(box.x(), box.y(), box.width(), height);
    return new Box(area.x(), box.bottom(), area.width(), area.height() - height);
  }

  Picture picture(Palette palette) {
    return new Picture(shown, box, palette);
  }
}
