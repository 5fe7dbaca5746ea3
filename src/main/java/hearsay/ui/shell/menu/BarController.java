package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.ActionMenus;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The controller of the menu bar and the toolbar, which are the same at every detail level. In
/// projector mode, the menu bar is folded away behind a toolbar button.
public final class BarController {
  private static final Texts TEXTS = Texts.of(BarController.class);
  private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");

  private static final double TEXT_PIXELS = 15;
  private static final double PROJECTOR_TEXT_PIXELS = 22;

  private static final int MIN_TEXT_PIXELS = 8;

  /// The width reserved for the two drop-downs, so that a new choice rarely resizes the toolbar.
  private static final double DROP_DOWNS_EM = 15;

  private final LabViewModel lab;
  private final ActionList actions;
  private final ClusterMenus cluster;
  private final Map<ButtonBase, Action> buttons = new HashMap<>();

  private final BooleanProperty areMenusWanted = new SimpleBooleanProperty();

  @FXML private VBox header;
  @FXML private HBox menus;
  @FXML private MenuBar menuBar;
  @FXML private Button mistake;
  @FXML private Button startOver;
  @FXML private Button commands;
  @FXML private Label commandsKey;
  @FXML private ToggleButton projector;
  @FXML private Button theme;
  @FXML private Button help;
  @FXML private HBox bar;
  @FXML private Button pause;
  @FXML private HBox paceBox;
  @FXML private Slider pace;
  @FXML private Label paceText;
  @FXML private StackPane manualBox;
  @FXML private ToggleButton manual;
  @FXML private Button partition;
  @FXML private Button healAll;
  @FXML private Button concurrent;
  @FXML private Button addNode;
  @FXML private MenuButton rule;
  @FXML private StackPane consistencyBox;
  @FXML private MenuButton consistency;
  @FXML private ToggleButton lessons;
  @FXML private ToggleButton showMenus;

  public BarController(LabViewModel lab, ActionList actions, ClusterMenus cluster) {
    this.lab = lab;
    this.actions = actions;
    this.cluster = cluster;
  }

  @FXML
  private void initialize() {
    for (var group : actions.menus()) {
      var menu = ActionMenus.menu(group);
      menu.setId(group.id().replace('.', '-'));
      LocalizedBindings.bind(menu.textProperty(), group.text());
      menuBar.getMenus().add(menu);
    }
    bindTime();
    bindManual();
    bind(partition, actions.get("partition.choose").withText(() -> TEXTS.get("name.partition")));
    bind(healAll, actions.get("name.healAll"));
    bind(concurrent, actions.get("name.concurrent"));
    bind(addNode, actions.get("nodes.more").withText(() -> TEXTS.get("name.nodes")));
    bind(lessons, actions.get("command.lessons").withText(() -> TEXTS.get("name.lessons")));
    bind(mistake, actions.get("mistake.mend").withText(() -> TEXTS.get("broken")));
    bind(startOver, actions.get("name.startOver"));
    bind(commands, actions.get("palette"));
    bind(projector, actions.get("view.projector"));
    bind(theme, actions.get("view.dark"));
    bind(help, actions.get("help.title"));
    LocalizedBindings.bind(commandsKey.textProperty(), actions.get("palette")::shortcutText);
    bind(showMenus, Action.toggle("menus.show", areMenusWanted));
    bindRule();
    bindConsistency();
    var appearance = lab.appearance();
    appearance.hiddenProperty().subscribe(this::hide);
    Stream.of(appearance.projectorProperty(), areMenusWanted, mistake.visibleProperty())
        .forEach(input -> input.subscribe(this::foldMenus));
    Stream.of(
            header.widthProperty(),
            appearance.projectorProperty(),
            appearance.scaleProperty(),
            appearance.hiddenProperty(),
            rule.textProperty(),
            consistency.textProperty(),
            consistencyBox.managedProperty(),
            menus.managedProperty(),
            mistake.managedProperty())
        .forEach(input -> input.addListener((property, before, now) -> fitText()));
    LocalizedBindings.onLanguageChange(header, this::fitText);
    Visibility.set(mistake, false);
    lab.pulses().add(moment -> refresh());
  }

  /// Reduces the font size until all controls fit, so that none has to be hidden.
  private void fitText() {
    var appearance = lab.appearance();
    var base = appearance.projectorProperty().get() ? PROJECTOR_TEXT_PIXELS : TEXT_PIXELS;
    var size = (int) (base * appearance.scaleProperty().get());
    while (!tryFontSize(size) && size > MIN_TEXT_PIXELS) {
      size--;
    }
  }

  private boolean tryFontSize(int pixels) {
    header.setStyle("-fx-font-size: " + pixels + "px");
    if (header.getWidth() == 0 || !Visibility.isInOpenWindow(header)) {
      return true;
    }
    header.applyCss();
    var dropDowns =
        rule.prefWidth(-1) + (consistencyBox.isManaged() ? consistency.prefWidth(-1) : 0);
    var reserve = Math.max(0, DROP_DOWNS_EM * pixels - dropDowns);
    return Math.max(header.prefWidth(-1), bar.prefWidth(-1) + reserve) <= header.getWidth();
  }

  private void bind(ButtonBase button, Action action, Observable... textDependencies) {
    buttons.put(button, action);
    button.setOnAction(event -> action.run());
    LocalizedBindings.bind(button.textProperty(), action.text(), textDependencies);
    Tooltips.describe(
        button,
        () ->
            TEXTS.get("tip." + button.getId())
                + (action.shortcuts().isEmpty() ? "" : " (" + action.shortcutText() + ")"));
  }

  private void bindTime() {
    var paused = lab.pace().pausedProperty();
    // In the history, the timeline has its own play button.
    bind(
        pause,
        actions
            .get("command.pause")
            .enabledIf(cluster::controlsTime)
            .withText(() -> TEXTS.get(paused.get() ? "play" : "pause")),
        paused);
    paused.subscribe(isPaused -> pause.pseudoClassStateChanged(PAUSED, isPaused));
    paceBox.disableProperty().bind(pause.disableProperty());
    pace.valueProperty().bindBidirectional(lab.pace().positionProperty());
    paceText.textProperty().bind(lab.pace().textProperty());
    Tooltips.describe(pace, () -> TEXTS.get("tip.pace"));
    LocalizedBindings.bind(pace.accessibleTextProperty(), () -> TEXTS.get("name.pace"));
  }

  private void bindManual() {
    bind(manual, actions.get("delivery.manual").withText(() -> TEXTS.get("name.manual")));
    // A disabled control gets no mouse events, so its parent gives the reason.
    Tooltips.install(
        manualBox,
        () -> manual.isDisable() ? lab.delivery().refusal() : TEXTS.get("tip.manual"),
        manual.disableProperty(),
        manualBox.hoverProperty());
  }

  private void bindRule() {
    var setup = lab.setupProperty();
    var isHidden = lab.question().setupHiddenProperty();
    LocalizedBindings.bind(
        rule.textProperty(),
        () ->
            isHidden.get()
                ? TEXTS.get("name.rule")
                : cluster.order().isPresent()
                    ? TEXTS.get("name.operations")
                    : setup.get().ruleName(),
        setup,
        isHidden);
    rule.setMnemonicParsing(false); // a file's name may contain underscores
    LocalizedBindings.bindAccessibleText(rule);
    Tooltips.describe(rule, () -> TEXTS.get("tip.rule"));
    rule.setOnShowing(event -> rule.getItems().setAll(ActionMenus.items(cluster.rules())));
  }

  /// For the operation-based counter, this drop-down chooses the delivery order instead.
  private void bindConsistency() {
    var level = lab.snapshotProperty().map(ClusterSnapshot::consistency);
    var setup = lab.setupProperty();
    var isHidden = lab.question().setupHiddenProperty();
    Runnable update =
        () ->
            consistency.setText(
                cluster
                    .order()
                    .map(it -> isHidden.get() ? TEXTS.get("name.order") : ClusterChoice.name(it))
                    .orElseGet(() -> ConsistencyText.name(level.getValue(), setup.get().nodes())));
    isHidden.subscribe((_, _) -> update.run());
    level.subscribe((_, _) -> update.run());
    setup.subscribe((_, _) -> update.run());
    LocalizedBindings.onLanguageChange(consistency, update);
    LocalizedBindings.bindAccessibleText(consistency);
    Supplier<String> tip =
        () -> TEXTS.get(cluster.order().isPresent() ? "tip.order" : "tip.consistency");
    // The tooltip belongs to the parent, because a disabled control gets no mouse events.
    Tooltips.install(consistencyBox, tip, setup);
    LocalizedBindings.bind(consistency.accessibleHelpProperty(), tip, setup);
    consistency.setOnShowing(
        event ->
            consistency
                .getItems()
                .setAll(
                    ActionMenus.items(
                        cluster.order().isPresent()
                            ? cluster.orders()
                            : cluster.consistencyLevels())));
  }

  private void refresh() {
    buttons.forEach(
        (button, action) -> {
          button.setDisable(!action.isEnabled());
          if (button instanceof ToggleButton toggle) {
            toggle.setSelected(action.isChecked());
          }
        });
    var hasOrder = cluster.order().isPresent();
    consistency.setDisable(!(hasOrder ? cluster.canChooseRule() : cluster.canChooseConsistency()));
    Visibility.set(consistencyBox, hasOrder || cluster.rule().isStateBasedCounter());
    rule.setDisable(!cluster.canChooseRule());
    Visibility.set(mistake, cluster.showsBug());
  }

  /// Hides the controls that a preset or kiosk mode names.
  private void hide(Set<String> hidden) {
    Stream.of(
            startOver,
            projector,
            theme,
            help,
            pause,
            partition,
            healAll,
            concurrent,
            rule,
            consistency,
            lessons)
        .forEach(control -> Visibility.set(control, !hidden.contains(control.getId())));
    Visibility.set(paceBox, !hidden.contains("pace"));
    Visibility.set(manualBox, paceBox.isVisible());
    Visibility.set(addNode, !hidden.contains("nodes"));
    menuBar.getMenus().getFirst().setVisible(!hidden.contains("file"));
    menuBar.setUseSystemMenuBar(!hidden.contains("menus"));
    foldMenus();
  }

  /// The menus are never folded while their row warns of an injected bug.
  private void foldMenus() {
    var appearance = lab.appearance();
    var isAllowed = !appearance.hiddenProperty().get().contains("menus");
    var canFold = appearance.projectorProperty().get() && !mistake.isVisible();
    Visibility.set(showMenus, isAllowed && canFold);
    Visibility.set(menus, isAllowed && (!canFold || areMenusWanted.get()));
  }
}
