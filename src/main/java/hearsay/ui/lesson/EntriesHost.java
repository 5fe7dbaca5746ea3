package hearsay.ui.lesson;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson.Figure;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ShownPage;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.util.Subscription;

/// The container of the stage, which adds the [EntriesTable] for a lesson that is about the
/// entries. JavaFX thread only.
public final class EntriesHost extends BorderPane {
  private final ReadOnlyObjectProperty<ClusterSnapshot> snapshot;
  private final BooleanBinding isWanted;
  private Subscription shown = Subscription.EMPTY;

  public EntriesHost(
      Node stage, Lessons lessons, ReadOnlyObjectProperty<ClusterSnapshot> snapshot) {
    super(stage);
    setMinSize(0, 0);
    this.snapshot = snapshot;
    var view = lessons.viewProperty();
    var whatIf = lessons.comparison().shownProperty();
    isWanted =
        Bindings.createBooleanBinding(
            () ->
                whatIf.get() == null
                    && new ShownPage(view.get())
                        .lesson()
                        .filter(it -> it.figure() == Figure.ENTRIES)
                        .isPresent(),
            view,
            whatIf);
    isWanted.subscribe(this::show);
  }

  private void show(boolean hasTable) {
    shown.unsubscribe();
    var table = hasTable ? new EntriesTable() : null;
    setBottom(table);
    shown = table == null ? Subscription.EMPTY : snapshot.subscribe(table::show);
  }
}
