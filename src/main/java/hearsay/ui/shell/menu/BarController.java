package hearsay.ui.shell.menu;

import static hearsay.ui.control.MenuItems.checkItem;
import static hearsay.ui.control.MenuItems.choices;
import static hearsay.ui.control.MenuItems.item;
import static hearsay.ui.control.MenuItems.menu;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.engine.node.InjectedBug;
import hearsay.ui.control.FoldingBar;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MenuItems;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ShownSetup;
import hearsay.ui.shell.help.Overlays;
import java.util.List;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The controller of the main toolbar.
public final class BarController {
  private static final Texts TEXTS = Texts.of(BarController.class);

  private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");

  private final LabViewModel viewModel;
  private final Overlays panels;
  private final ClusterMenus clusterMenus;
  private final LogMenu logMenu;
  private final FileMenu fileMenu;
  private final ViewMenu viewMenu;

  /// Whether Shift was held down when the Step button was clicked.
  private boolean isFrameStep;

  @FXML private FoldingBar bar;
  @FXML private Button pause;
  @FXML private Button step;
  @FXML private HBox paceBox;
  @FXML private Slider pace;
  @FXML private Label paceText;
  @FXML private Region afterPace;
  @FXML private MenuButton rule;
  @FXML private MenuButton topology;
  @FXML private MenuButton nodes;
  @FXML private MenuButton log;
  @FXML private ToggleButton architecture;
  @FXML private ToggleButton inspectorToggle;
  @FXML private ToggleButton timelineToggle;
  @FXML private MenuButton file;
  @FXML private Button mistake;
  @FXML private Button partition;
  @FXML private Button healAll;
  @FXML private Button undo;
  @FXML private Button redo;
  @FXML private ToggleButton lessons;
  @FXML private Button startOver;
  @FXML private MenuButton level;
  @FXML private ToggleButton projector;
  @FXML private Button theme;
  @FXML private Button help;
  @FXML private MenuButton more;

  public BarController(
      LabViewModel viewModel,
      Overlays panels,
      FileMenu fileMenu,
      ViewMenu viewMenu,
      ClusterMenus menus) {
    this.viewModel = viewModel;
    this.panels = panels;
    this.fileMenu = fileMenu;
    this.viewMenu = viewMenu;
    clusterMenus = menus;
    logMenu =
        new LogMenu(
            viewModel.choice(), viewModel.engine(), viewModel.appearance(), viewModel.amnesia());
  }

  @FXML
  private void initialize() {
    bindPace();
    bindLinks();
    bindCluster();
    bindStorageAndDiscovery();
    bindPanes();
    viewModel
        .lessons()
        .viewProperty()
        .subscribe(view -> lessons.setSelected(!(view instanceof Lessons.View.Closed)));
    var appearance = viewModel.appearance();
    LocalizedBindings.bind(
        level.textProperty(),
        () -> ViewMenu.name(appearance.levelProperty().get()),
        appearance.levelProperty());
    fillOnShow(level, viewMenu::items);
    projector.selectedProperty().bindBidirectional(appearance.projectorProperty());
    step.addEventFilter(MouseEvent.MOUSE_RELEASED, event -> isFrameStep = event.isShiftDown());
    describe();
    configureOverflow();
    appearance.levelProperty().addListener(change -> bar.refold());
    appearance.projectorProperty().addListener(change -> bar.refold());
  }

  private void bindPace() {
    var paused = viewModel.pace().pausedProperty();
    LocalizedBindings.bind(
        pause.textProperty(), () -> TEXTS.get(paused.get() ? "play" : "pause"), paused);
    paused.addListener((property, before, now) -> pause.pseudoClassStateChanged(PAUSED, now));
    pace.valueProperty().bindBidirectional(viewModel.pace().positionProperty());
    paceText.textProperty().bind(viewModel.pace().textProperty());
    viewModel.engine().abilitiesProperty().addListener(changed -> bar.refold());
  }

  private void bindLinks() {
    var links = viewModel.links();
    var isBlocked = viewModel.gate().obstacleProperty().isNotEmpty();
    var isBroken = links.somethingToHealProperty().or(viewModel.twin().somethingToHeal());
    healAll.disableProperty().bind(isBroken.not().or(isBlocked));
    undo.disableProperty().bind(links.undoableProperty().isEmpty().or(isBlocked));
    redo.disableProperty().bind(links.redoableProperty().isEmpty().or(isBlocked));
    for (var control :
        List.of(pause, step, paceBox, rule, topology, nodes, log, partition, mistake)) {
      control.disableProperty().bind(isBlocked);
    }
  }

  private void bindPanes() {
    viewModel.panes().rightVisible().subscribe(inspectorToggle::setSelected);
    inspectorToggle.setOnAction(event -> viewModel.panes().toggleRight());
    timelineToggle.selectedProperty().bindBidirectional(viewModel.panes().bottomProperty());
    fillOnShow(file, this::fileItems);
  }

  private List<MenuItem> fileItems() {
    var scene = bar.getScene();
    return fileMenu.items(scene == null ? null : scene.getWindow());
  }

  private void bindCluster() {
    var shown = viewModel.setupProperty();
    LocalizedBindings.bind(rule.textProperty(), () -> shown.get().ruleName(), shown);
    LocalizedBindings.bind(topology.textProperty(), () -> shown.get().topologyName(), shown);
    LocalizedBindings.bind(
        nodes.textProperty(), () -> TEXTS.get("nodes", shown.get().nodes()), shown);
    LocalizedBindings.bind(log.textProperty(), () -> LogMenu.text(shown.get().isLogged()), shown);
    shown.map(ShownSetup::bug).subscribe((before, now) -> bar.refold());
    fillOnShow(rule, clusterMenus::rules);
    fillOnShow(topology, clusterMenus::topologies);
    fillOnShow(nodes, clusterMenus::nodes);
    startOver.disableProperty().bind(viewModel.gate().progressProperty().isNotEmpty());
  }

  private void bindStorageAndDiscovery() {
    fillOnShow(log, logMenu::items);
    var isProjector = viewModel.appearance().projectorProperty();
    LocalizedBindings.bind(
        mistake.textProperty(),
        () -> TEXTS.get(isProjector.get() ? "broken" : "mistake"),
        isProjector);
    viewModel.amnesia().obstacleProperty().addListener(changed -> bar.refold());
    var shown = viewModel.discovery().shownProperty();
    architecture.setSelected(shown.get());
    shown.addListener((property, before, now) -> architecture.setSelected(now));
    shown.addListener(changed -> bar.refold());
  }

  private List<MenuItem> paceChoices() {
    return choices(
        List.of(
            PaceScale.REAL_TIME_NANOS,
            PaceScale.LIVELY_NANOS,
            PaceScale.LECTURE_NANOS,
            PaceScale.SLOWEST_NANOS),
        viewModel.pace().hopNanos(),
        PaceScale::text,
        viewModel.pace()::setHopNanos);
  }

  /// Rebuilds the menu each time it opens, so that its check marks are current.
  private static void fillOnShow(MenuButton button, Supplier<List<MenuItem>> items) {
    LocalizedBindings.bindAccessibleText(button);
    button.setOnShowing(event -> button.getItems().setAll(items.get()));
  }

  /// Registers the controls for the overflow menu, least important first.
  private void configureOverflow() {
    bar.setOverflowMenu(more);
    bar.addFoldable(theme, () -> true, () -> item(name(theme), this::toggleTheme));
    bar.addFoldable(redo, this::isExploring, () -> item(name(redo), this::redo));
    bar.addFoldable(
        architecture,
        () -> isOffered(Capability.DISCOVERY),
        () -> toggle(architecture, viewModel.discovery()::toggle));
    bar.addFoldable(undo, this::isExploring, () -> item(name(undo), this::undo));
    bar.lookupAll(".divider")
        .forEach(
            divider ->
                bar.addFoldable(
                    divider,
                    () -> isExploring() && (!divider.equals(afterPace) || hasTimeControl()),
                    MenuItems::hiddenItem));
    bar.addFoldable(log, this::isExploring, () -> menu(log.getText(), logMenu.items()));
    bar.addFoldable(file, () -> true, () -> menu(name(file), fileItems()));
    bar.addFoldable(
        level, () -> true, () -> menu(TEXTS.get("level.menu", level.getText()), viewMenu.items()));
    // The toolbar is crowded above Lecture level, and the File menu also offers lessons.
    bar.addFoldable(
        lessons,
        () -> !isExploring() && hasTimeControl(),
        () -> item(name(lessons), this::toggleLessons));
    bar.addFoldable(startOver, () -> true, () -> item(name(startOver), this::startOver));
    bar.addFoldable(nodes, this::isExploring, () -> menu(nodes.getText(), clusterMenus.nodes()));
    bar.addFoldable(
        topology,
        () -> isOffered(Capability.TOPOLOGY),
        () -> menu(TEXTS.get("topology.menu", topology.getText()), clusterMenus.topologies()));
    bar.addFoldable(
        timelineToggle,
        this::isExploring,
        () -> toggle(timelineToggle, viewModel.panes()::toggleBottom));
    bar.addFoldable(
        inspectorToggle,
        this::isExploring,
        () -> toggle(inspectorToggle, viewModel.panes()::toggleRight));
    bar.addFoldable(
        rule,
        () -> isOffered(Capability.RULES),
        () -> menu(TEXTS.get("rule.menu", rule.getText()), clusterMenus.rules()));
    bar.addFoldable(
        projector,
        () -> true,
        () ->
            checkItem(
                TEXTS.get("projector.menu"),
                projector.isSelected(),
                () -> projector.setSelected(!projector.isSelected())));
    bar.addFoldable(
        paceBox,
        this::hasTimeControl,
        () -> menu(TEXTS.get("pace.menu", paceText.getText()), paceChoices()));
    bar.addFoldable(step, this::hasTimeControl, () -> item(name(step), this::step));
    bar.addFoldable(
        mistake,
        () -> viewModel.setupProperty().get().bug() != InjectedBug.NONE,
        () -> item(TEXTS.get("mistake.mend"), this::mend));
    for (var last : List.of(help, pause, partition, healAll)) {
      bar.addFoldable(
          last, () -> !last.equals(pause) || hasTimeControl(), () -> item(name(last), last::fire));
    }
    var hidden = viewModel.appearance().hiddenProperty();
    bar.hideIf(control -> PresetMenu.isHidden("" + control.getId(), hidden.get()));
    hidden.addListener(changed -> bar.refold());
    Visibility.set(more, false);
    Visibility.detachWhileHidden(bar.getChildren());
  }

  private boolean hasTimeControl() {
    return viewModel.engine().can(Capability.TIME);
  }

  private boolean isOffered(Capability ability) {
    return isExploring() && viewModel.engine().can(ability);
  }

  private boolean isExploring() {
    return viewModel.appearance().levelProperty().get() != DetailLevel.LECTURE;
  }

  /// Binds tooltips, labels and accessible names to translations looked up by control ID.
  private void describe() {
    for (var control :
        List.of(
            pause,
            step,
            pace,
            rule,
            topology,
            log,
            healAll,
            undo,
            redo,
            mistake,
            architecture,
            inspectorToggle,
            timelineToggle,
            lessons,
            startOver,
            file,
            level,
            projector,
            theme,
            help)) {
      Tooltips.describe(control, () -> TEXTS.get("tip." + control.getId()));
    }
    for (var control : List.of(step, partition, healAll, architecture, lessons, startOver, file)) {
      LocalizedBindings.bind(control.textProperty(), () -> name(control));
    }
    for (var control :
        List.of(pace, undo, redo, inspectorToggle, timelineToggle, projector, theme, help, more)) {
      LocalizedBindings.bind(control.accessibleTextProperty(), () -> name(control));
    }
  }

  private static String name(Control control) {
    return TEXTS.get("name." + control.getId());
  }

  private static MenuItem toggle(ToggleButton button, Runnable action) {
    return item(TEXTS.get((button.isSelected() ? "hide." : "name.") + button.getId()), action);
  }

  @FXML
  private void togglePause() {
    viewModel.pace().togglePause();
  }

  @FXML
  private void step() {
    if (isFrameStep) {
      viewModel.pace().stepFrame();
    } else {
      viewModel.pace().step();
    }
    isFrameStep = false;
  }

  @FXML
  private void togglePartition() {
    var below = partition.localToScene(0, partition.getHeight());
    panels.togglePartition(below);
  }

  @FXML
  private void healAll() {
    viewModel.links().healAll();
  }

  @FXML
  private void undo() {
    viewModel.links().undo();
  }

  @FXML
  private void redo() {
    viewModel.links().redo();
  }

  @FXML
  private void startOver() {
    viewModel.start().startOver();
  }

  @FXML
  private void toggleLessons() {
    viewModel.lessons().toggle();
  }

  @FXML
  private void toggleArchitecture() {
    viewModel.discovery().toggle();
  }

  @FXML
  private void mend() {
    if (viewModel.choice().bugProperty().get() == InjectedBug.AMNESIA) {
      viewModel.amnesia().toggle();
    } else {
      viewModel.choice().askFor(viewModel.choice().ruleProperty().get());
    }
  }

  @FXML
  private void toggleTheme() {
    viewModel.appearance().darkProperty().set(!viewModel.appearance().darkProperty().get());
  }

  @FXML
  private void toggleHelp() {
    panels.toggleHelp();
  }
}
