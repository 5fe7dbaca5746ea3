package hearsay.ui.model.settings;

import hearsay.journal.spacetime.EventLabels;
import java.util.Map;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;

/// Visibility and preferred sizes of the panes. Without details, only the Gossip panel shows.
/// Application thread only.
public final class PaneChoice {
  public static final int INSPECTOR_TAB = 0;
  public static final int FAULTS_TAB = 1;

  private final ReadOnlyObjectProperty<DetailLevel> level;
  private final BooleanProperty right = new SimpleBooleanProperty();
  private final BooleanProperty bottom = new SimpleBooleanProperty();
  private final BooleanProperty gossip = new SimpleBooleanProperty();
  private final BooleanProperty cramped = new SimpleBooleanProperty();
  private final DoubleProperty rightWidth = new SimpleDoubleProperty();
  private final DoubleProperty bottomHeight = new SimpleDoubleProperty();
  private final IntegerProperty rightTab = new SimpleIntegerProperty();
  private final IntegerProperty bottomTab = new SimpleIntegerProperty();
  private final ObjectProperty<EventLabels> diagramLabels =
      new SimpleObjectProperty<>(EventLabels.NONE);
  private final Preference<EventLabels> labelsPreference = new Preference<>(diagramLabels);
  private final Map<String, String> filters;

  /// Whether the right pane is shown although the window is too narrow for it.
  private final BooleanProperty rightForced = new SimpleBooleanProperty();

  private final BooleanExpression rightVisible = right.and(cramped.not().or(rightForced));

  /// The layout to save: the user's own choices, without those of presets and lessons.
  private final ObjectProperty<LabSettings.Panes> saved;

  private boolean isTemporary;

  public PaneChoice(LabSettings settings, ReadOnlyObjectProperty<DetailLevel> level) {
    this.level = level;
    load(settings.panes());
    filters = settings.panes().filters();
    saved = new SimpleObjectProperty<>(toSettings());
    Stream.of(right, bottom, rightWidth, bottomHeight, bottomTab)
        .forEach(property -> property.subscribe((_, _) -> onChange(property)));
    Stream.of(level, right, cramped).forEach(any -> any.subscribe((_, _) -> restoreLayout()));
  }

  private void onChange(Observable changed) {
    if (!isTemporary) {
      var now = toSettings();
      var old = saved.get();
      saved.set(
          new LabSettings.Panes(
              (changed.equals(right) ? now : old).isRightShown(),
              (changed.equals(bottom) ? now : old).isBottomShown(),
              (changed.equals(rightWidth) ? now : old).rightWidth(),
              (changed.equals(bottomHeight) ? now : old).bottomHeight(),
              (changed.equals(bottomTab) ? now : old).bottomTab()));
    }
  }

  /// Makes changes that the user did not choose, such as a lesson's. They are shown but not saved.
  public void temporarily(Runnable changes) {
    var was = isTemporary;
    isTemporary = true;
    try {
      changes.run();
    } finally {
      isTemporary = was;
    }
  }

  /// Sets the layout to save, without showing it. Each value holds until the user changes it.
  public void remember(LabSettings.Panes layout) {
    saved.set(layout);
  }

  /// Returns the layout and filters to save for the next launch.
  public LabSettings.Panes saved() {
    return saved.get().withFilters(filters);
  }

  public void load(LabSettings.Panes remembered) {
    right.set(remembered.isRightShown());
    bottom.set(remembered.isBottomShown());
    rightWidth.set(Math.max(remembered.rightWidth(), PaneSizes.MIN_RIGHT_WIDTH));
    bottomHeight.set(remembered.bottomHeight());
    bottomTab.set(remembered.bottomTab());
  }

  public Stream<Observable> savedProperties() {
    return Stream.of(saved);
  }

  /// Restores the default pane layout but keeps the saved event list filters.
  public void reset() {
    load(LabSettings.Panes.DEFAULT);
    remember(LabSettings.Panes.DEFAULT);
    rightTab.set(0);
    gossip.set(false);
    labelsPreference.choose(EventLabels.NONE);
  }

  /// Whether the inspector pane is enabled; ignored at the Lecture detail level.
  public BooleanProperty rightProperty() {
    return right;
  }

  /// Whether the timeline pane is enabled; ignored at the Lecture detail level.
  public BooleanProperty bottomProperty() {
    return bottom;
  }

  /// Whether the Gossip panel is open, at any detail level. It is not saved between launches.
  public BooleanProperty gossipProperty() {
    return gossip;
  }

  public BooleanExpression allowed() {
    return BooleanExpression.booleanExpression(level.map(now -> now != DetailLevel.LECTURE));
  }

  /// The right pane's preferred width in pixels at normal text size.
  public DoubleProperty rightWidthProperty() {
    return rightWidth;
  }

  /// The bottom pane's preferred height in pixels at normal text size.
  public DoubleProperty bottomHeightProperty() {
    return bottomHeight;
  }

  /// The zero-based index of the right pane's selected tab. It is not saved between launches.
  public IntegerProperty rightTabProperty() {
    return rightTab;
  }

  /// The bottom pane's open tab; see [LabSettings.Panes#bottomTab].
  public IntegerProperty bottomTabProperty() {
    return bottomTab;
  }

  /// The labels of the space–time diagram's events. The choice is not saved between launches.
  public ObjectProperty<EventLabels> diagramLabelsProperty() {
    return diagramLabels;
  }

  public Preference<EventLabels> labelsPreference() {
    return labelsPreference;
  }

  /// The search texts that the settings file holds for the event list, by name.
  public Map<String, String> filters() {
    return filters;
  }

  /// Whether the window is too narrow for the right pane. Set by the view.
  public BooleanProperty crampedProperty() {
    return cramped;
  }

  /// Whether the right pane is enabled and either fits or was asked for.
  public BooleanExpression rightVisible() {
    return rightVisible;
  }

  public void toggleRight() {
    if (cramped.get()) {
      right.set(true);
      rightForced.set(!rightForced.get());
    } else {
      right.set(!right.get());
    }
  }

  /// Opens the right pane at a tab, even if that leaves little space for the stage.
  public void showRightTab(int index) {
    rightTab.set(index);
    right.set(true);
    rightForced.set(cramped.get() && allowed().get());
  }

  public void showBottomTab(int tab) {
    bottomTab.set(tab);
    bottom.set(true);
  }

  public void toggleBottom() {
    bottom.set(!bottom.get());
  }

  /// Closes the right pane if the window is too narrow for it, and returns whether it was open.
  public boolean restoreLayout() {
    var was = rightForced.get();
    rightForced.set(false);
    return was;
  }

  /// Returns the layout that is shown.
  public LabSettings.Panes toSettings() {
    return new LabSettings.Panes(
        right.get(),
        bottom.get(),
        clampSize(rightWidth.get()),
        clampSize(bottomHeight.get()),
        bottomTab.get(),
        filters);
  }

  private static double clampSize(double wanted) {
    return Math.clamp(wanted, LabSettings.Panes.MIN_SIDE, LabSettings.Panes.MAX_SIDE);
  }
}
