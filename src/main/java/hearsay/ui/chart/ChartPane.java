package hearsay.ui.chart;

import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.series.TimeSeries;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.control.FocusRing;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.TimeScaleEvent;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.TextSize;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import java.util.stream.Collectors;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// A pane that charts the whole journal and redraws only while visible. Clicking the chart moves
/// playback to the clicked time. The arrow keys step through state changes and nodes. JavaFX thread
/// only.
final class ChartPane extends Pane {
  /// The minimum interval between chart redraws, chosen to leave CPU time for the cluster graph.
  private static final long INTERVAL_NANOS = 95_000_000L;

  private final Timeline timeline;
  private final Appearance appearance;
  private final SelectionState selectionState;
  private final TimeChartRenderer drawing;
  private final History history = new History();
  private final PixelLayer pixels = new PixelLayer();
  private @Nullable ShownMoment showing;
  private @Nullable TimeAxis axis;
  private @Nullable ChartState drawn;
  private double mouseX = Double.NaN;
  private double mouseY = Double.NaN;
  private long lastNanos = System.nanoTime() - INTERVAL_NANOS;

  ChartPane(
      PulseListeners pulses,
      Timeline timeline,
      Appearance appearance,
      SelectionState selectionState,
      TimeChartRenderer drawing) {
    this.timeline = timeline;
    this.appearance = appearance;
    this.selectionState = selectionState;
    this.drawing = drawing;
    getChildren().addAll(pixels, new FocusRing(this));
    setMinSize(0, 0);
    setCursor(Cursor.HAND);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setOnMouseMoved(this::onMouseMoved);
    setOnMouseExited(_ -> {
      mouseX = Double.NaN;
      mouseY = Double.NaN;
    });
    setOnMouseClicked(this::seekToClick);
    setOnKeyPressed(this::onKeyPressed);
    setFocusTraversable(true);

    pulses.add(this::onFrame);
    sceneProperty().addListener(changed -> drawn = null);
    LocalizedBindings.onLanguageChange(this, this::requestLayout);
  }

  private void onMouseMoved(MouseEvent event) {
    mouseX = event.getX();
    mouseY = event.getY();
  }

  private void onKeyPressed(KeyEvent event) {
    switch (event.getCode()) {
      case LEFT -> timeline.nudge(false);
      case RIGHT -> timeline.nudge(true);
      case UP -> selectNode(-1);
      case DOWN -> selectNode(1);
      default -> {
        return;
      }
    }
    drawn = null; // announce the step even if the cursor moves less than a pixel
    event.consume();
  }

  private void selectNode(int step) {
    var nodes = history.series().nodes();
    if (!nodes.isEmpty()) {
      selectionState
          .selectedNodeProperty()
          .set(nodes.get(Math.clamp(nodes.indexOf(selectedNode()) + step, 0, nodes.size() - 1)));
    }
  }

  private void seekToClick(MouseEvent event) {
    requestFocus();
    var series = history.series();
    if (axis != null && series.size() > 0) {
      timeline.seek(series.positionAfter(series.bucketAt(axis.millis(event.getX()))));
    }
  }

  private void onFrame(ShownMoment now) {
    showing = now;
    long nanos = System.nanoTime();
    if (nanos - lastNanos >= INTERVAL_NANOS && isShowing()) {
      lastNanos = nanos;
      update(now);
    }
  }

  private boolean isShowing() {
    return getWidth() >= 1 && getHeight() >= 1 && Visibility.isShowing(this);
  }

  /// Redraws immediately, so that a newly selected tab is up to date.
  @Override
  protected void layoutChildren() {
    drawn = null;
    if (showing != null && isShowing()) {
      update(showing);
    }
  }

  private void update(ShownMoment now) {
    // In a large cluster the graph lags behind the journal. The chart must not run ahead of it.
    long end = now.isLive() ? now.snapshot().position() : Long.MAX_VALUE;
    boolean isNew = history.read(timeline.journal(), end);
    var state = chartState(now);
    if (isNew || drawn == null || needsRedraw(state, drawn)) {
      drawn = state;
      draw(state, now.snapshot());
    }
  }

  private ChartState chartState(ShownMoment now) {
    var series = history.series();
    double moment = now.wallNanos() / 1e6;
    double end = Math.max((double) series.endMillis(), now.isLive() ? moment : 0);
    var text = TextSize.of(appearance);
    var shown = now.snapshot();
    return new ChartState(
        timeline.originMillis(),
        end,
        moment,
        now.isLive(),
        shown.rule().type().isCounter(),
        selectedNode(),
        shown.nodes().values().stream()
            .filter(shown::isGone)
            .map(NodeSnapshot::name)
            .collect(Collectors.toSet()),
        shown.names(),
        mouseX,
        mouseY,
        appearance.darkProperty().get(),
        text.smallest());
  }

  private String selectedNode() {
    return selectionState.selectionProperty().get() instanceof Selection.Node(var name)
        ? name
        : selectionState.selectedNodeProperty().get();
  }

  /// Whether the view state changed. A change in time is ignored if it amounts to less than a
  /// pixel.
  private boolean needsRedraw(ChartState state, ChartState old) {
    double pixelMillis = axis == null ? 0 : axis.spanMillis() / axis.width();
    boolean isStill =
        Math.abs(state.endMillis() - old.endMillis()) < pixelMillis
            && Math.abs(state.cursorMillis() - old.cursorMillis()) < pixelMillis;
    return !isStill || !state.equals(withTimesOf(old, state));
  }

  private static ChartState withTimesOf(ChartState old, ChartState now) {
    return new ChartState(
        old.originMillis(),
        now.endMillis(),
        now.cursorMillis(),
        old.isLive(),
        old.hasValues(),
        old.selectedNode(),
        old.departedNodes(),
        old.names(),
        old.mouseX(),
        old.mouseY(),
        old.isDark(),
        old.em());
  }

  private void draw(ChartState state, ClusterSnapshot shown) {
    var series = history.series();
    double scale = getScene().getWindow() == null ? 1 : getScene().getWindow().getOutputScaleX();
    pixels.fit(getWidth(), getHeight(), scale);
    pixels.draw(surface ->
        axis =
            drawing.draw(
                new ChartSurface(surface, getWidth(), getHeight(), state.em()), series, state));
    if (axis != null) {
      var from = Math.round(axis.startMillis());
      var left = localToScene(axis.left(), 0).getX();
      fireEvent(
          new TimeScaleEvent(
              new TimeScaleEvent.Scale(
                  from, from + Math.round(axis.spanMillis()), left, axis.width())));
    }
    var description = shown.names().in(drawing.accessibleText(series, state, shown));
    setAccessibleText(
        state.isLive()
            ? description
            : description + " · " + timeline.timeText() + " · #" + shown.position());
  }

  private static final class History {
    /// The maximum number of journal entries read at once. The limit keeps the window responsive.
    private static final int MAX_ENTRIES = 20_000;

    private @Nullable Journal journal;
    private TimeSeries series = new TimeSeries();
    private JournalCursor cursor = new JournalCursor(MAX_ENTRIES, series);

    TimeSeries series() {
      return series;
    }

    /// Reads the next journal entries up to `end` and returns whether the time series changed.
    boolean read(Journal shown, long end) {
      boolean isOther = shown != journal;
      if (isOther) {
        journal = shown;
        series = new TimeSeries();
        cursor = new JournalCursor(MAX_ENTRIES, series);
      }
      return cursor.advance(shown, end) || isOther;
    }
  }
}
