package hearsay.ui.model.settings;

import hearsay.base.text.Language;
import hearsay.ui.model.format.CurrentLanguage;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.binding.DoubleBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/// Appearance settings: detail level, theme, presenting, motion, text size and graph zoom.
/// Application thread only.
public final class Appearance {
  /// Base font sizes in pixels.
  public static final double DESK_TEXT = 14;

  private static final double LECTURE_TEXT = 17;
  private static final double PROJECTOR_TEXT = 24;
  private static final double PROJECTOR_BAR_TEXT = 18;
  private static final double MAX_PROJECTOR_BAR_TEXT = 26;
  private static final double ZOOM_STEP = 1.1;

  private final ObjectProperty<DetailLevel> level = new SimpleObjectProperty<>(DetailLevel.LECTURE);
  private final Preference<DetailLevel> levelPreference = new Preference<>(level);
  private final ObjectProperty<StageView> stage = new SimpleObjectProperty<>(StageView.GRAPH);
  private final BooleanProperty allMessages = new SimpleBooleanProperty();
  private final Preference<StageView> stagePreference = new Preference<>(stage);
  private final Preference<Boolean> allMessagesPreference = new Preference<>(allMessages);
  private final SystemPreference dark = new SystemPreference();
  private final BooleanProperty projector = new SimpleBooleanProperty();
  private final BooleanProperty kiosk = new SimpleBooleanProperty();
  private final BooleanExpression presenting = projector.and(kiosk.not());
  private final BooleanProperty controlsShown = new SimpleBooleanProperty();
  private final SystemPreference reducedMotion = new SystemPreference();
  private final BooleanProperty keysShown = new SimpleBooleanProperty();
  private final ObjectProperty<Set<String>> hidden = new SimpleObjectProperty<>(Set.of());
  private final DoubleProperty scale = new SimpleDoubleProperty();
  private final DoubleProperty savedScale = new SimpleDoubleProperty();
  private final ObjectProperty<GraphViewport> viewport =
      new SimpleObjectProperty<>(GraphViewport.ALL);
  private final StringProperty accent = new SimpleStringProperty("");
  private final StringProperty language = new SimpleStringProperty("");
  private final ReadOnlyObjectWrapper<KeyChoice> keys =
      new ReadOnlyObjectWrapper<>(KeyChoice.DEFAULT);
  private final DoubleProperty windowScale = new SimpleDoubleProperty(1);
  private final DoubleBinding textSize =
      Bindings.createDoubleBinding(this::computeTextSize, level, projector, scale, windowScale);
  private final DoubleBinding barTextSize =
      Bindings.createDoubleBinding(this::computeBarTextSize, level, projector, scale, windowScale);

  public Appearance(LabSettings settings) {
    load(settings);
    scale.subscribe(chosen -> savedScale.set(chosen.doubleValue()));
  }

  /// Sets the text size to save, without showing it. It holds until the user chooses another.
  public void rememberScale(double saved) {
    savedScale.set(saved);
  }

  private void load(LabSettings settings) {
    levelPreference.choose(settings.start().level());
    stagePreference.choose(settings.start().stage());
    dark.chosen.set(settings.start().isDark());
    projector.set(settings.start().isProjector());
    viewport.set(settings.start().sight());
    reducedMotion.chosen.set(settings.looks().isMotionReduced());
    scale.set(settings.looks().scale());
    savedScale.set(scale.get());
    language.set(settings.looks().language());
    keys.set(settings.looks().keys());
  }

  public LabSettings.Looks looks() {
    return new LabSettings.Looks(
        reducedMotion.chosen.get(), savedScale.get(), language.get(), keys.get());
  }

  public Stream<Observable> savedProperties() {
    return Stream.of(reducedMotion.chosen, savedScale, language, keys);
  }

  public void reset() {
    load(LabSettings.DEFAULT);
    setKeys(KeyChoice.DEFAULT);
    hidden.set(Set.of());
    allMessagesPreference.choose(false);
  }

  public ObjectProperty<DetailLevel> levelProperty() {
    return level;
  }

  public Preference<DetailLevel> levelPreference() {
    return levelPreference;
  }

  public ObjectProperty<StageView> stageProperty() {
    return stage;
  }

  public Preference<StageView> stagePreference() {
    return stagePreference;
  }

  public Preference<Boolean> allMessagesPreference() {
    return allMessagesPreference;
  }

  /// Whether the graph and the diagram also draw the messages that change nothing.
  public BooleanProperty allMessagesProperty() {
    return allMessages;
  }

  public BooleanProperty darkProperty() {
    return dark.shown;
  }

  public void followDark(boolean isDark) {
    dark.follow(isDark);
  }

  public void followMotion(boolean isReduced) {
    reducedMotion.follow(isReduced);
  }

  /// The accent colour of the user's system as `#rrggbb`; empty if none is known.
  public StringProperty accentProperty() {
    return accent;
  }

  /// The user's choice of dark mode; null to follow the operating system.
  public ObjectProperty<@Nullable Boolean> chosenDarkProperty() {
    return dark.chosen;
  }

  /// The user's choice of reduced motion; null to follow the operating system.
  public ObjectProperty<@Nullable Boolean> chosenReducedMotionProperty() {
    return reducedMotion.chosen;
  }

  /// Whether the window is set up for an audience, in large type. Setting it starts *Present*.
  public BooleanProperty projectorProperty() {
    return projector;
  }

  /// Whether visitors operate the window themselves, so that its controls stay in sight.
  public BooleanProperty kioskProperty() {
    return kiosk;
  }

  /// Whether *Present* is on: the audience sees only the stage and the words.
  public BooleanExpression presenting() {
    return presenting;
  }

  /// Whether the presenter has called up the controls that [#presenting] hides.
  public BooleanProperty controlsShownProperty() {
    return controlsShown;
  }

  public BooleanProperty reducedMotionProperty() {
    return reducedMotion.shown;
  }

  /// Whether key presses are displayed for the audience.
  public BooleanProperty keysShownProperty() {
    return keysShown;
  }

  public ObjectProperty<GraphViewport> viewportProperty() {
    return viewport;
  }

  /// The IDs of hidden toolbar controls; see [WindowPreset#PARTS].
  public ObjectProperty<Set<String>> hiddenProperty() {
    return hidden;
  }

  public void show(WindowPreset preset) {
    levelPreference.choose(preset.start().level());
    stagePreference.choose(preset.start().stage());
    dark.chosen.set(preset.start().isDark());
    projector.set(preset.start().isProjector());
    hidden.set(preset.hidden());
  }

  /// The ratio of the window's size to its default size. It limits the font size on a projector.
  public DoubleProperty windowScaleProperty() {
    return windowScale;
  }

  /// The chosen language tag; empty for the system language.
  public ReadOnlyStringProperty languageProperty() {
    return language;
  }

  /// Returns the tag of the language in use, or an empty one if that follows the system. The
  /// command line may have overridden the saved language.
  public String languageInUse() {
    var isSystem = language.get().isEmpty() && Language.current().equals(Language.ofSystem());
    return isSystem ? "" : Language.current().toLanguageTag();
  }

  /// Switches to a supported language, or to the system language if the tag is empty.
  public void setLanguage(String tag) {
    CurrentLanguage.set(Language.find(tag).orElseGet(Language::ofSystem));
    language.set(tag);
  }

  public void setKeys(KeyChoice choice) {
    KeyChoice.use(choice);
    keys.set(choice);
  }

  public ReadOnlyObjectProperty<KeyChoice> keysProperty() {
    return keys.getReadOnlyProperty();
  }

  public DoubleProperty scaleProperty() {
    return scale;
  }

  /// The font size in pixels, derived from the detail level, the projector and the zoom.
  public DoubleBinding textSize() {
    return textSize;
  }

  /// The base font size of the message bar, in pixels. The bar's text is large anyway, so on a
  /// projector it grows less than other text and leaves the room to the cards.
  public DoubleBinding barTextSize() {
    return barTextSize;
  }

  private double computeBarTextSize() {
    var onProjector =
        Math.clamp(PROJECTOR_BAR_TEXT * windowScale.get(), LECTURE_TEXT, MAX_PROJECTOR_BAR_TEXT);
    return projector.get() ? onProjector * scale.get() : computeTextSize();
  }

  private double projectorText() {
    return Math.clamp(PROJECTOR_TEXT * windowScale.get(), LECTURE_TEXT, PROJECTOR_TEXT);
  }

  private double computeTextSize() {
    var size =
        projector.get()
            ? projectorText()
            : level.get() == DetailLevel.LECTURE ? LECTURE_TEXT : DESK_TEXT;
    return size * scale.get();
  }

  public void zoomIn() {
    zoom(scale.get() * ZOOM_STEP);
  }

  public void zoomOut() {
    zoom(scale.get() / ZOOM_STEP);
  }

  public void resetZoom() {
    zoom(1);
  }

  private void zoom(double wanted) {
    scale.set(Math.clamp(wanted, LabSettings.MIN_SCALE, LabSettings.MAX_SCALE));
  }

  /// A flag that follows the operating system until the user overrides it. Application thread only.
  private static final class SystemPreference {
    /// The effective value of the flag. Setting this property overrides the system preference.
    final BooleanProperty shown = new SimpleBooleanProperty();

    /// The user's override; null to follow the system.
    final ObjectProperty<@Nullable Boolean> chosen = new SimpleObjectProperty<>();

    private boolean isOnInSystem;
    private boolean isFollowing;

    SystemPreference() {
      chosen.subscribe((_, _) -> show());
      shown.addListener((property, before, now) -> {
        if (!isFollowing) {
          chosen.set(now);
        }
      });
    }

    void follow(boolean isOn) {
      isOnInSystem = isOn;
      show();
    }

    private void show() {
      var choice = chosen.get();
      isFollowing = true;
      shown.set(choice == null ? isOnInSystem : choice);
      isFollowing = false;
    }
  }
}
