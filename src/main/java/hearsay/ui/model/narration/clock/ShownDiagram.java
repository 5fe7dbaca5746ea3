package hearsay.ui.model.narration.clock;

import hearsay.journal.spacetime.DiagramClocks;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.LessonBoxes;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.PaneChoice;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// The events and labels of the window's space–time diagram. The diagram and the message bar share
/// them, so both give an event the same time. Application thread only.
public final class ShownDiagram {
  private final Timeline timeline;
  private final LessonBoxes boxes;
  private final Appearance appearance;
  private final ShownPresentation presentation;
  private final ObjectProperty<EventLabels> chosen;
  private final ObservableValue<EventLabels> labels;
  private final BooleanProperty blank = new SimpleBooleanProperty();

  /// Null until the diagram is first shown.
  private @Nullable DiagramReader reader;

  public ShownDiagram(
      Timeline timeline,
      Appearance appearance,
      PaneChoice panes,
      ShownPresentation presentation,
      LessonBoxes boxes) {
    this.timeline = timeline;
    this.boxes = boxes;
    this.appearance = appearance;
    this.presentation = presentation;
    chosen = panes.diagramLabelsProperty();

    var fixed =
        presentation
            .property()
            .map(it -> it.stage().labels().filter(_ -> it.hides(Concealed.RESULTS)));
    labels =
        Bindings.createObjectBinding(() -> fixed.getValue().orElse(chosen.get()), fixed, chosen);
    // A lesson that chooses the labels also decides whether they are blank.
    Stream.of(labels, fixed.map(Optional::isPresent), boxes.openProperty())
        .forEach(it ->
            it.subscribe(
                _ -> blank.set(labels.getValue() == EventLabels.BOXES || hasMarkedBoxes())));
  }

  /// A lesson's marked boxes take the place of the labels that they were about.
  private boolean hasMarkedBoxes() {
    var typed = boxes.openProperty().getValue();
    return typed != null && labels.getValue() == typed.exercise().labels();
  }

  /// The labels that the user has chosen.
  public ObjectProperty<EventLabels> chosenProperty() {
    return chosen;
  }

  /// The labels that are shown, which an open question decides.
  public ObservableValue<EventLabels> labels() {
    return labels;
  }

  /// Whether the labels are empty boxes.
  public BooleanProperty blankProperty() {
    return blank;
  }

  /// Reads the next batch of the journal, but never beyond the live snapshot, or the step of a
  /// problem or a lecture that is being watched.
  public DiagramIndex read(ShownMoment showing) {
    if (reader == null) {
      reader = new DiagramReader();
    }
    var hidesFuture = presentation.hides(Concealed.FUTURE);
    var end = showing.isLive() || hidesFuture ? showing.snapshot().position() : Long.MAX_VALUE;
    if (hidesFuture) {
      reader.forgetFrom(end);
    }
    var index = reader.read(timeline.journal(), end, showing.wallNanos() / 1_000_000);
    index.classifyInFlight(showing.snapshot());
    return index;
  }

  /// Whether the diagram shows clocks, empty boxes or only events, so that narration is about them.
  public boolean isNarrated(int nodes) {
    return (labels.getValue().isClock() || blank.get() || hasOnlyEvents()) && isShown(nodes);
  }

  /// The presenter may have chosen labels in place of the story's.
  private boolean hasOnlyEvents() {
    return presentation.get().showsOnlyEvents()
        && labels.getValue() == EventLabels.NONE
        && !blank.get()
        && !appearance.stageProperty().get().hasGraph();
  }

  private boolean isShown(int nodes) {
    return appearance.stageProperty().get().hasDiagram()
        && !presentation.hides(Concealed.DIAGRAM)
        && nodes <= DiagramClocks.MAX_NODES;
  }

  /// Returns the event for the message bar. Without such labels on screen, nothing is read.
  public Optional<LabelledEvent> latest(ShownMoment showing) {
    var now = showing.snapshot();
    int nodes = now.nodes().size();
    var hasVersions = now.isManual() && labels.getValue() == EventLabels.VERSION && isShown(nodes);
    if (!hasVersions && !isNarrated(nodes)) {
      return Optional.empty();
    }
    var filter = appearance.allMessagesProperty().get() ? FrameFilter.ALL : FrameFilter.UPDATES;
    if (hasOnlyEvents()) {
      return ClockText.latestUnlabelled(read(showing), filter, now);
    }
    var isUnanswered = blank.get() && !hasMarkedBoxes();
    return ClockText.latest(read(showing), filter, labels.getValue(), isUnanswered, now);
  }
}
