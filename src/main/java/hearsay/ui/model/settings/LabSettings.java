package hearsay.ui.model.settings;

import hearsay.base.text.Language;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.format.PaceScale;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The settings saved between launches. The [Start] settings change only when the user asks to save
/// them, so that a temporary experiment does not affect the next launch.
///
/// @param notes the bounds of the teacher notes window; null if it was never opened
public record LabSettings(
    Start start, Looks looks, Panes panes, @Nullable NotesBounds notes, Activity activity) {
  public static final double MIN_SCALE = 0.5;
  public static final double MAX_SCALE = 3;
  public static final double MIN_WIDTH = 800;
  public static final double MIN_HEIGHT = 600;

  /// The upper limit for window sizes and coordinates, in pixels. No screen is this large.
  private static final double MAX_SIDE = 20_000;

  /// The defaults: a small cluster with messages slow enough to follow.
  public static final LabSettings DEFAULT =
      new LabSettings(
          new Start(
              DetailLevel.LECTURE,
              StageView.GRAPH,
              null,
              false,
              new WindowSize(1280, 800),
              ClusterSettings.of(5).withHopNanos(PaceScale.LECTURE_NANOS),
              GraphViewport.ALL),
          new Looks(null, 1, "", KeyChoice.DEFAULT),
          Panes.DEFAULT,
          null);

  /// The start-up settings, which the command line can override. If `isDark` is null, the theme
  /// follows the operating system.
  ///
  /// @param cluster must have a built-in rule; it is reduced to the settings that a file stores
  public record Start(
      DetailLevel level,
      StageView stage,
      @Nullable Boolean isDark,
      boolean isProjector,
      WindowSize size,
      ClusterSettings cluster,
      GraphViewport sight) {
    public Start {
      check(
          level != null && size != null && cluster != null, "level, size and cluster are required");
      check(stage != null && sight != null, "stage and sight are required");
      cluster = ClusterJson.of(cluster).settings();
    }

    public Start withDark(@Nullable Boolean dark) {
      return new Start(level, stage, dark, isProjector, size, cluster, sight);
    }
  }

  /// Accessibility and input preferences.
  ///
  /// @param isMotionReduced null to follow the operating system
  /// @param scale zoom of text and cards, [#MIN_SCALE] to [#MAX_SCALE]
  /// @param language a language tag; empty for the system language
  public record Looks(
      @Nullable Boolean isMotionReduced, double scale, String language, KeyChoice keys) {
    public Looks {
      check(keys != null, "keys is required");
      check(scale >= MIN_SCALE && scale <= MAX_SCALE, "scale must be from 0.5 to 3");
      check(
          language.isEmpty() || Language.find(language).isPresent(),
          "the language is not supported");
    }
  }

  /// A window size in pixels, at least [#MIN_WIDTH] by [#MIN_HEIGHT].
  public record WindowSize(double width, double height) {
    public WindowSize {
      check(width >= MIN_WIDTH && width <= MAX_SIDE, "the window width is out of range");
      check(height >= MIN_HEIGHT && height <= MAX_SIDE, "the window height is out of range");
    }
  }

  /// The screen bounds of the teacher notes window, in pixels.
  public record NotesBounds(double x, double y, double width, double height) {
    private static final double MIN_SIZE = 100;

    public NotesBounds {
      check(Math.abs(x) <= MAX_SIDE && Math.abs(y) <= MAX_SIDE, "the notes window is off screen");
      check(width >= MIN_SIZE && width <= MAX_SIDE, "the notes window width is out of range");
      check(height >= MIN_SIZE && height <= MAX_SIDE, "the notes window height is out of range");
    }
  }

  /// The state of the right and bottom panes. Sizes are pixels at normal text size, from
  /// [#MIN_SIDE] to [#MAX_SIDE].
  ///
  /// @param bottomTab the open tab: 1 for values, 2 for traffic, 3 for events, or [#NO_TAB]
  /// @param filters search texts for the event list, by name; the window only reads them
  public record Panes(
      boolean isRightShown,
      boolean isBottomShown,
      double rightWidth,
      double bottomHeight,
      int bottomTab,
      Map<String, String> filters) {
    public static final double MIN_SIDE = 100;

    public static final double MAX_SIDE = 4_000;

    /// Only the timeline slider is shown. In files without a stage, this is the diagram's tab.
    public static final int NO_TAB = 0;

    private static final int LAST_TAB = 3;

    public static final Panes DEFAULT = new Panes(true, true, 344, 264, NO_TAB);

    public Panes(
        boolean isRightShown,
        boolean isBottomShown,
        double rightWidth,
        double bottomHeight,
        int bottomTab) {
      this(isRightShown, isBottomShown, rightWidth, bottomHeight, bottomTab, Map.of());
    }

    /// Returns the stage for a file that names none. Such a file asks for the diagram through its
    /// tab, which was visible only with the details.
    StageView impliedStage(DetailLevel level) {
      var showsDiagram = level != DetailLevel.LECTURE && isBottomShown && bottomTab == NO_TAB;
      return showsDiagram ? StageView.BOTH : StageView.GRAPH;
    }

    Panes withFilters(Map<String, String> kept) {
      return new Panes(isRightShown, isBottomShown, rightWidth, bottomHeight, bottomTab, kept);
    }

    public Panes {
      filters = Map.copyOf(filters);
      check(rightWidth >= MIN_SIDE && rightWidth <= MAX_SIDE, "rightWidth is out of range");
      check(bottomHeight >= MIN_SIDE && bottomHeight <= MAX_SIDE, "bottomHeight is out of range");
      check(bottomTab >= NO_TAB && bottomTab <= LAST_TAB, "bottomTab is out of range");
    }
  }

  /// What the user has opened and seen.
  ///
  /// @param recentFiles absolute paths, most recent first
  /// @param followedHints the IDs of the hints for new users that have ended
  /// @param courseTab the course panel's tab; empty if none was chosen
  public record Activity(List<String> recentFiles, List<String> followedHints, String courseTab) {
    public static final Activity NONE = new Activity(List.of(), List.of(), "");

    public Activity {
      recentFiles = recentFiles.stream().filter(Objects::nonNull).toList();
      followedHints = followedHints.stream().filter(Objects::nonNull).toList();
    }
  }

  /// Creates settings without any [Activity].
  public LabSettings(Start start, Looks looks, Panes panes, @Nullable NotesBounds notes) {
    this(start, looks, panes, notes, Activity.NONE);
  }

  /// Throws [IllegalArgumentException] for invalid values, which a hand-edited file may contain.
  public LabSettings {
    check(panes != null && start != null && looks != null, "panes, start and looks are required");
  }

  /// Returns these settings with the default start-up setup, text size and panes.
  public LabSettings withDefaultLayout() {
    return new LabSettings(
        DEFAULT.start,
        new Looks(looks.isMotionReduced, DEFAULT.looks.scale, looks.language, looks.keys),
        Panes.DEFAULT.withFilters(panes.filters),
        notes,
        activity);
  }

  static void check(boolean holds, String rule) {
    if (!holds) {
      throw new IllegalArgumentException(rule);
    }
  }
}
