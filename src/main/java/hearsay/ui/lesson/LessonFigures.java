package hearsay.ui.lesson;

import hearsay.journal.analysis.EventLabels;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson.Figure;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.settings.PaneChoice.Maximized;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// The container that adds the open lesson's [Figure] to the graph area. The user's pane layout is
/// restored when the lesson closes. JavaFX thread only.
public final class LessonFigures extends BorderPane {
  private static final int SPACE_TIME_TAB = 0;

  private final Lessons lessons;
  private final ReadOnlyObjectProperty<ClusterSnapshot> snapshot;
  private final PaneChoice panes;
  private final Appearance appearance;
  private Subscription shown = Subscription.EMPTY;

  /// The user's choice of labels while a lesson overrides it; otherwise null.
  private @Nullable EventLabels usersLabels;

  public LessonFigures(
      Node graphArea,
      Lessons lessons,
      ReadOnlyObjectProperty<ClusterSnapshot> snapshot,
      PaneChoice panes,
      Appearance appearance) {
    super(graphArea);
    this.lessons = lessons;
    this.snapshot = snapshot;
    this.panes = panes;
    this.appearance = appearance;
    lessons
        .viewProperty()
        .map(view -> view instanceof View.Playing(var lesson, _) ? lesson.figure() : Figure.GRAPH)
        .subscribe(this::show);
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

  private void show(Figure figure) {
    shown.unsubscribe();
    shown =
        switch (figure) {
          case GRAPH, ALL_MESSAGES -> Subscription.EMPTY;
          case ENTRIES -> showEntries();
          case SPACE_TIME -> showDiagram();
        };
  }

  private Subscription showEntries() {
    var table = new EntriesTable();
    setBottom(table);
    return snapshot.subscribe(table::show).and(() -> setBottom(null));
  }

  private Subscription showDiagram() {
    var level = appearance.levelProperty();
    var previousLevel = level.get();
    var previousTab = panes.bottomTabProperty().get();
    var hadBottom = panes.bottomProperty().get();
    if (previousLevel == DetailLevel.LECTURE) {
      level.set(DetailLevel.EXPLORE);
    }
    // Maximise again on every step, because Esc or a notice brings the graph back.
    var maximising = lessons.viewProperty().subscribe(_ -> maximiseDiagram());
    var whatIf = lessons.comparison().shownProperty().subscribe(_ -> maximiseDiagram());
    return maximising
        .and(whatIf)
        .and(
            () -> {
              panes.restoreLayout();
              panes.temporarily(
                  () -> {
                    panes.bottomProperty().set(hadBottom);
                    panes.bottomTabProperty().set(previousTab);
                  });
              level.set(previousLevel);
            });
  }

  private void maximiseDiagram() {
    if (lessons.comparison().shownProperty().get() != null) {
      panes.restoreLayout(); // a what-if scenario is shown as a second graph
    } else if (lessons.viewProperty().get() instanceof View.Playing(var lesson, _)
        && lesson.figure() == Figure.SPACE_TIME) {
      panes.temporarily(
          () -> {
            panes.bottomTabProperty().set(SPACE_TIME_TAB);
            if (panes.maximizedProperty().get() != Maximized.BOTTOM) {
              panes.toggleMaximized(Maximized.BOTTOM);
            }
          });
    }
  }
}
