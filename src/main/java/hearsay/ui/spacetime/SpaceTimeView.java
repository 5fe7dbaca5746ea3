package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.text.EventText;
import hearsay.run.Run;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.TypedBoxes;
import hearsay.ui.model.narration.clock.ShownDiagram;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.spacetime.layout.DiagramHits;
import hearsay.ui.spacetime.layout.DiagramMoment;
import hearsay.ui.spacetime.layout.Labelling;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The space–time diagram, with one line per node and one arrow per message. While hidden, the
/// diagram neither reads the journal nor redraws itself. JavaFX thread only.
public final class SpaceTimeView extends StackPane {
  private static final Texts TEXTS = Texts.of(SpaceTimeView.class);

  /// The minimum interval between redraws while the diagram shows a live cluster. Hovering and
  /// seeking redraw the diagram immediately.
  private static final long REDRAW_NANOS = 95_000_000;

  /// The height in pixels below which the explanation of the clocks is left out.
  private static final double CRAMPED_HEIGHT = 260;

  /// The font size of the row of controls, in pixels. It does not grow on a projector, where it
  /// would take room from the picture.
  private static final double CONTROL_TEXT = 15;

  /// The font size of the explanation, as a share of the diagram's usual one.
  private static final double EXPLANATION_TEXT = 0.7;

  private final SelectionState selectionState;
  private final Timeline timeline;
  private final PulseListeners pulses;
  private final Appearance appearance;
  private final ShownDiagram shown;
  private final DiagramViewModel viewModel = new DiagramViewModel();
  private final DiagramPane diagram = new DiagramPane();
  private final AnswerBoxes boxes = new AnswerBoxes();
  private final ShownPresentation presentation;
  private final ObservableValue<EventLabels> labels;
  private final BooleanProperty isBlank;
  private final ExplanationBar explanation = new ExplanationBar();
  private final DiagramControls controls;
  private final DiagramTooltip tip = new DiagramTooltip();

  private final StringProperty description = new SimpleStringProperty("");

  private long shownAtNanos;

  public SpaceTimeView(
      SelectionState selectionState,
      Timeline timeline,
      PulseListeners pulses,
      Appearance appearance,
      ShownDiagram shown,
      ShownPresentation presentation,
      ObservableValue<@Nullable TypedBoxes> lessonBoxes) {
    this.presentation = presentation;
    this.shown = shown;
    labels = shown.labels();
    isBlank = shown.blankProperty();
    var chosenLabels = shown.chosenProperty();
    this.selectionState = selectionState;
    this.timeline = timeline;
    this.pulses = pulses;
    this.appearance = appearance;
    setId("spaceTimeView");
    getStyleClass().add("space-time");
    diagram.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    LocalizedBindings.bind(
        diagram.accessibleTextProperty(),
        () -> description.get().isEmpty() ? TEXTS.get("diagram") : description.get(),
        description);
    LocalizedBindings.onLanguageChange(this, viewModel::invalidate);
    var ruler = new DiagramRuler(timeline, selectionState, viewModel);
    var labelMenu = DiagramControls.labelMenu(labels, chosenLabels::set, isBlank);
    labelMenu.disableProperty().bind(presentation.hiding(Concealed.RESULTS));
    controls =
        new DiagramControls(
            viewModel,
            selectionState,
            labelMenu,
            appearance.allMessagesProperty(),
            ruler::zoomToMeasurement);
    appearance
        .scaleProperty()
        .map(zoom -> "-fx-font-size: " + Math.round(CONTROL_TEXT * zoom.doubleValue()) + "px;")
        .subscribe(controls::setStyle);
    appearance
        .allMessagesProperty()
        .subscribe(isAll -> viewModel.show(isAll ? FrameFilter.ALL : FrameFilter.UPDATES));
    labels.subscribe(kind -> viewModel.setLabels(Labelling.of(kind, isBlank.get())));
    isBlank.subscribe(blank -> viewModel.setLabels(Labelling.of(labels.getValue(), blank)));
    timeline.runProperty().subscribe((_, run) -> fillBoxes(run, chosenLabels));
    diagram.setId("diagram");
    diagram.setFocusTraversable(true);
    lessonBoxes.subscribe(boxes::show);
    var figure = new StackPane(diagram, boxes);
    figure.setMinSize(0, 0);
    VBox.setVgrow(figure, Priority.ALWAYS);
    getChildren().addAll(new VBox(controls, figure, explanation), tip);
    setMinSize(0, 0);
    new DiagramGestures(
        selectionState,
        viewModel,
        ruler,
        new DiagramMenu(timeline, selectionState),
        diagram,
        this::onHover);
    // These gestures move the described element away from the pointer.
    Stream.of(ScrollEvent.SCROLL, ZoomEvent.ZOOM, MouseEvent.MOUSE_DRAGGED, KeyEvent.KEY_PRESSED)
        .forEach(type -> diagram.addEventFilter(type, any -> tip.hide()));
    diagram.layoutBoundsProperty().subscribe(tip::hide);
    pulses.add(this::onFrame);
  }

  /// Turns empty boxes off when a fresh run begins. A lesson or a lecture decides that for itself.
  private void fillBoxes(Run run, ObjectProperty<EventLabels> chosenLabels) {
    if (run.steps().isEmpty()
        && !presentation.get().lesson().isPresent()
        && run.scene().cues().isEmpty()) {
      isBlank.set(false);
      if (chosenLabels.get() == EventLabels.BOXES) {
        chosenLabels.set(EventLabels.NONE);
      }
    }
  }

  /// A journal range, `from` (inclusive) to `to` (exclusive), and the options used to display it.
  public record VisibleRange(long from, long to, OffscreenDiagramView.DisplayOptions options) {}

  /// Returns the visible range of the journal, or null while the view is hidden.
  public @Nullable VisibleRange visibleRange() {
    return isShowing() ? viewModel.visibleRange() : null;
  }

  @Override
  public void requestFocus() {
    diagram.requestFocus();
  }

  private void onFrame(ShownMoment showing) {
    if (!isShowing() || diagram.getWidth() < 1 || diagram.getHeight() < 1) {
      return;
    }
    var calmNanos = showing.redrawIntervalNanos(REDRAW_NANOS) * (pulses.isLate() ? 2 : 1);
    if (showing.isLive()
        && !showing.isJump()
        && !isHover()
        && showing.wallNanos() - shownAtNanos < calmNanos) {
      return;
    }
    shownAtNanos = showing.wallNanos();
    var index = shown.read(showing);
    var moment =
        new DiagramMoment(
            showing.snapshot().position(),
            showing.clusterNanos(),
            showing.wallNanos() / 1_000_000,
            timeline.originMillis(),
            showing.isLive(),
            showing.isJump(),
            new DiagramMoment.Focus(
                selectionState.selectionProperty().get(),
                selectionState.highlightProperty().get(),
                selectionState.measureProperty().get(),
                selectionState.rowOrderProperty().get()),
            timeline.bookmarks());
    var scale = getScene().getWindow().getOutputScaleX();
    var zoom = appearance.scaleProperty().get();
    var em = zoom * DiagramViewModel.usualEm(diagram.getWidth(), diagram.getHeight());
    var frame = viewModel.frame(index, moment, diagram.getWidth(), diagram.getHeight(), em, scale);
    var isDark = appearance.darkProperty().get();
    diagram.show(frame, Palette.of(isDark), scale);
    boxes.place(frame);
    description.set(
        frame.bracket() == null ? selectionText() : frame.bracket().labels().getFirst());
    explanation.show(
        explain(index, moment.focus()).filter(_ -> getHeight() >= CRAMPED_HEIGHT && !isBlank.get()),
        zoom
            * Math.max(
                CONTROL_TEXT,
                EXPLANATION_TEXT * DiagramViewModel.usualEm(getWidth(), getHeight())));
    controls.refresh(selectionState.highlightProperty().get());
  }

  private Optional<ClockExplanation> explain(DiagramIndex index, DiagramMoment.Focus focus) {
    // A lecture states the rule in its own words and time, but the presenter may ask about an
    // event.
    boolean isWanted =
        !presentation.hides(Concealed.CONCLUSIONS)
            && !(focus.selection().equals(Selection.NONE) && focus.measure().equals(Measure.NONE));
    if (isLecture() && !isWanted) {
      return Optional.empty();
    }
    var filter = viewModel.filter();
    return presentation.hides(Concealed.CONCLUSIONS)
        ? ClockExplanation.duringQuestion(index, filter, labels.getValue())
        : ClockExplanation.of(index, filter, labels.getValue(), focus.selection(), focus.measure());
  }

  private boolean isLecture() {
    return presentation.hides(Concealed.FUTURE) && !presentation.hides(Concealed.STORY);
  }

  private String selectionText() {
    var selection = selectionState.selectionProperty().get();
    return switch (selection) {
      case Selection.Event(var position) -> describe(new DiagramHits.Hit(selection, position));
      case Selection.Node(var name) -> timeline.journal().latest().names().name(name);
      case Selection.None _, Selection.Frame _, Selection.Direction _ -> "";
    };
  }

  /// The description of an event states its node's value.
  private String describe(DiagramHits.Hit hit) {
    return presentation.hides(Concealed.GRAPH) ? "" : DiagramTooltip.text(timeline, hit);
  }

  private boolean isShowing() {
    return Visibility.isInOpenWindow(this) && Visibility.isShowing(this);
  }

  private void onHover(DiagramHits.@Nullable Hit hit, MouseEvent event) {
    if (hit == null) {
      tip.hide();
      return;
    }
    var text = describe(hit);
    var top = diagram.getParent().getBoundsInParent().getMinY();
    tip.show(text, event.getX(), event.getY() + top, getWidth(), getHeight());
  }

  private static final class DiagramTooltip extends Label {
    private static final double OFFSET = 14;

    DiagramTooltip() {
      getStyleClass().add("diagram-tip");
      setManaged(false);
      setMouseTransparent(true);
      setVisible(false);
    }

    void show(String text, double x, double y, double width, double height) {
      setText(text);
      applyCss();
      autosize();
      var isLeft = x + OFFSET + getWidth() > width;
      relocate(
          Math.max(0, isLeft ? x - OFFSET - getWidth() : x + OFFSET),
          Math.clamp(y - getHeight() - 6, 0, Math.max(0, height - getHeight())));
      setVisible(!text.isEmpty());
    }

    void hide() {
      setVisible(false);
    }

    /// Describes a diagram element. Returns an empty string if its journal entry no longer exists.
    static String text(Timeline timeline, DiagramHits.Hit hit) {
      if (hit.selection() instanceof Selection.Node(var name)) {
        return timeline.journal().latest().names().name(name);
      }
      var entry = timeline.journal().find(hit.position()).orElse(null);
      if (entry == null) {
        return "";
      }
      var isInFlight =
          hit.selection() instanceof Selection.Frame
              && entry.event() instanceof JournalEvent.FrameSent;
      var what = EventText.line(entry, timeline.journal()::latest);
      return (isInFlight ? TEXTS.get("tip.on_its_way", what) : what)
          + " · "
          + timeline.timeText(entry.wallMillis());
    }
  }
}
