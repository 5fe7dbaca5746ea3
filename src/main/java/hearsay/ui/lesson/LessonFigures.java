package hearsay.ui.lesson;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.Lesson.Figure;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.settings.StageView;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// The container that puts the open lesson's [Figure] on the stage. The user's view and labels
/// return when the lesson closes. JavaFX thread only.
public final class LessonFigures extends BorderPane {
  private final Lessons lessons;
  private final ReadOnlyObjectProperty<ClusterSnapshot> snapshot;
  private final PaneChoice panes;
  private final Appearance appearance;
  private final ObservableValue<Optional<Figure>> figure;
  private Subscription shown = Subscription.EMPTY;

  /// The user's choice of labels while a lesson overrides it; otherwise null.
  private @Nullable EventLabels usersLabels;

  public LessonFigures(
      Node stage,
      Lessons lessons,
      ReadOnlyObjectProperty<ClusterSnapshot> snapshot,
      PaneChoice panes,
      Appearance appearance) {
    super(stage);
    setMinSize(0, 0);
    this.lessons = lessons;
    this.snapshot = snapshot;
    this.panes = panes;
    this.appearance = appearance;
    figure =
        Bindings.createObjectBinding(
            this::wantedFigure, lessons.viewProperty(), lessons.comparison().shownProperty());
    figure.subscribe(this::show);
    lessons.viewProperty().map(view -> new ShownPage(view).labels()).subscribe(this::showLabels);
  }

  private void showLabels(Optional<EventLabels> wanted) {
    var labels = panes.diagramLabelsProperty();
    if (wanted.isPresent()) {
      usersLabels = usersLabels == null ? labels.get() : usersLabels;
      labels.set(wanted.get());
    } else if (usersLabels != null) {
      labels.set(usersLabels);
      usersLabels = null;
    }
  }

  private Optional<Figure> wantedFigure() {
    if (!(lessons.viewProperty().get() instanceof View.Playing(var lesson, _))) {
      return Optional.empty();
    }
    // A what-if scenario is about the values on the cards of both clusters.
    var isWhatIf = lessons.comparison().shownProperty().get() != null;
    return Optional.of(isWhatIf ? Figure.GRAPH : lesson.figure());
  }

  private void show(Optional<Figure> wanted) {
    shown.unsubscribe();
    shown = wanted.map(this::show).orElse(Subscription.EMPTY);
  }

  private Subscription show(Figure wanted) {
    return switch (wanted) {
      case GRAPH, ALL_MESSAGES -> showGraph();
      case ENTRIES -> showGraph().and(showEntries());
      case SPACE_TIME -> StageView.DIAGRAM.override(appearance.stageProperty());
    };
  }

  private Subscription showGraph() {
    var stage = appearance.stageProperty();
    // The diagram stays hidden throughout a lesson that asks the user to find a fault.
    var isHunt = new ShownPage(lessons.viewProperty().get()).isHunt();
    return stage.get().hasGraph() && !isHunt ? Subscription.EMPTY : StageView.GRAPH.override(stage);
  }

  private Subscription showEntries() {
    var table = new EntriesTable();
    setBottom(table);
    return snapshot.subscribe(table::show).and(() -> setBottom(null));
  }
}
