package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEARCH_ONLY;
import static hearsay.ui.shell.action.MenuEntry.SEPARATOR;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.ui.model.StartChoice;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.Shortcut;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.presenter.Projection;
import hearsay.ui.shell.presenter.TeacherPen;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;

/// The actions of the View menu: stage, detail level, appearance, language and presenter tools.
record ViewMenu(
    Appearance appearance,
    StartChoice start,
    Stage stage,
    TeacherPen pen,
    Overlays overlays,
    Projection projection) {
  private static final Texts TEXTS = Texts.of(ViewMenu.class);

  ActionGroup menu(StageMenu views, ActionGroup panes, ActionGroup history) {
    return ActionGroup.of(
        "menu.view",
        views.choice(StageView.GRAPH),
        views.diagram(),
        views.choice(StageView.BOTH),
        views.choice(StageView.INSIDE),
        SEPARATOR,
        details(),
        present(),
        Action.of(KeyCommand.PEN, pen::toggle).checkedIf(pen.writingProperty()::get),
        SEPARATOR,
        Action.toggle("view.dark", appearance.darkProperty()),
        ActionGroup.dynamic("language", this::languages),
        SEARCH_ONLY,
        views.options(),
        panes,
        history,
        presenterTools(),
        Action.of("text.larger", appearance::zoomIn)
            .withKeys(control(KeyCode.PLUS, KeyCode.ADD, KeyCode.EQUALS)),
        Action.of("text.smaller", appearance::zoomOut)
            .withKeys(control(KeyCode.MINUS, KeyCode.SUBTRACT)),
        Action.of("text.reset", appearance::resetZoom)
            .withKeys(control(KeyCode.DIGIT0, KeyCode.NUMPAD0)),
        ActionGroup.dynamic("presets", new PresetMenu(start, appearance, stage)::entries),
        Action.of("view.first", this::resetToDefaults));
  }

  /// On a Mac, F5 needs the Fn key, so the letter is the one displayed.
  private Action present() {
    var f5 = Shortcut.of(KeyCode.F5);
    var letter = Shortcut.of(KeyCommand.PROJECTOR);
    boolean isMac = OperatingSystem.MAC.isCurrent();
    return Action.of("name.projector", projection::toggle)
        .withKeys(isMac ? letter : f5, isMac ? f5 : letter, Shortcut.of(KeyCommand.FULL_SCREEN))
        .checkedIf(projection::isOn);
  }

  private Action details() {
    var level = appearance.levelProperty();
    return Action.of(KeyCommand.EXPLORE, () -> level.set(level.get().toggled()))
        .withKeys(
            Shortcut.of(KeyCommand.EXPLORE),
            Shortcut.of(KeyCommand.EXPERT),
            Shortcut.of(KeyCommand.LECTURE))
        .checkedIf(() -> level.get() == DetailLevel.EXPLORE);
  }

  private ActionGroup presenterTools() {
    return ActionGroup.of(
        "class",
        Action.of("present.swap", projection::swap)
            .withKeys(Shortcut.control(KeyCode.D))
            .enabledIf(projection::canSwap),
        Action.of(KeyCommand.PEN_COLOUR, pen::changeColour).enabledIf(pen.writingProperty()::get),
        Action.of(KeyCommand.POINTER, pen::togglePointer).checkedIf(pen.pointingProperty()::get),
        Action.of(KeyCommand.BLANK, () -> overlays.blankProperty().set(true)));
  }

  private static Shortcut[] control(KeyCode... keys) {
    return Stream.of(keys).map(Shortcut::control).toArray(Shortcut[]::new);
  }

  /// Lists each language by its native name, so that users can always recognize their own.
  private List<Action> languages() {
    var tags = Stream.concat(Stream.of(""), Language.ALL.stream().map(Locale::toLanguageTag));
    return Action.choices(
        tags.toList(), appearance.languageInUse(), ViewMenu::language, appearance::setLanguage);
  }

  private static String language(String tag) {
    return tag.isEmpty() ? TEXTS.get("language.system") : Language.name(Locale.forLanguageTag(tag));
  }

  private void resetToDefaults() {
    projection.resizeWindow(LabSettings.DEFAULT.start().size());
    pen.wipe();
    start.resetToDefaults();
  }
}
