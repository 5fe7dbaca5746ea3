package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.ActionMenus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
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

/// The controller of the menu bar and the toolbar, which are the same at every detail level.
public final class BarController {
  private static final Texts TEXTS = Texts.of(BarController.class);
  private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");
  private static final PseudoClass BROKEN = PseudoClass.getPseudoClass("broken");

  private final LabViewModel lab;
  private final ActionList actions;
  private final ClusterMenus cluster;
  private final Map<ButtonBase, Action> buttons = new HashMap<>();

  private final Node bugIcon = FormControls.icon("broken-icon");

  @FXML private VBox header;
  @FXML private HBox menus;
  @FXML private MenuBar menuBar;
  @FXML private Button startOver;
  @FXML private Button commands;
  @FXML private Label commandsKey;
  @FXML private ToggleButton projector;
  @FXML private HBox bar;
  @FXML private Button stepBack;
  @FXML private Button stepNext;
  @FXML private Button pause;
  @FXML private HBox paceBox;
  @FXML private Slider pace;
  @FXML private Label paceText;
  @FXML private StackPane manualBox;
  @FXML private ToggleButton manual;
  @FXML private Button partition;
  @FXML private Button healAll;
  @FXML private Button addNode;
  @FXML private MenuButton rule;
  @FXML private StackPane consistencyBox;
  @FXML private MenuButton consistency;
  @FXML private HBox stageSwitch;
  @FXML private ToggleButton stageGraph;
  @FXML private ToggleButton stageDiagram;
  @FXML private ToggleButton stageInside;
  @FXML private ToggleButton lessons;

  public BarController(LabViewModel lab, ActionList actions, ClusterMenus cluster) {
    this.lab = lab;
    this.actions = actions;
    this.cluster = cluster;
  }

  @FXML
  private void initialize() {
    // The menus stay in the window on macOS too. With JavaFX 27.0.1.1 on macOS 27, a click on the
    // system menu bar while a popup is open stops all mouse events (JDK-8393642). They can move
    // there once pom.xml has a JavaFX with the fix, which is expected in 27.0.2.
    for (var group : actions.menus()) {
      var menu = ActionMenus.menu(group);
      menu.setId(group.id().replace('.', '-'));
      LocalizedBindings.bind(menu.textProperty(), group.text());
      menuBar.getMenus().add(menu);
    }
    addFirstScreenButton();
    bindTime();
    bindManual();
    bind(partition, actions.get("partition.choose").withText(() -> TEXTS.get("name.partition")));
    bind(healAll, actions.get("name.healAll"));
    bind(addNode, actions.get("nodes.more"));
    bind(stageGraph, alsoInBoth(actions.get("stage.graph")));
    bind(stageDiagram, alsoInBoth(shortened("stage.diagram")));
    bind(stageInside, actions.get("stage.inside"));
    bind(lessons, actions.get("command.lessons"));
    bind(startOver, shortened("name.startOver"));
    bind(commands, actions.get("palette"));
    var presenting = lab.appearance().presenting();
    var present = actions.get("name.projector");
    bind(
        projector,
        present.withText(() ->
            presenting.get()
                ? TEXTS.get("present.end")
                : TEXTS.get("present.start", present.shortcutText())),
        presenting);
    LocalizedBindings.bind(commandsKey.textProperty(), actions.get("palette")::shortcutText);
    bindRule();
    bindConsistency();
    showParts();
    var fit = keepFitted();
    Stream.<Observable>of(
            lab.appearance().hiddenProperty(),
            lab.appearance().stageProperty(),
            lab.comparison().shownProperty(),
            lab.lessons().viewProperty(),
            lab.study().scenes().watchingProperty(),
            lab.presentation().hiding(Concealed.SETUP),
            lab.setupProperty())
        .forEach(input -> input.subscribe(() -> changeParts(fit)));
    lab.pulses().addStill(moment -> refresh());
  }

  /// Returns an action without the longer text that it has in its menu.
  private Action shortened(String id) {
    return actions.get(id).withText(() -> TEXTS.get(id));
  }

  /// The graph and the diagram together have no segment, and select both of theirs.
  private Action alsoInBoth(Action view) {
    var both = actions.get("stage.both");
    return view.checkedIf(() -> view.isChecked() || both.isChecked());
  }

  /// The button keeps its room while it is invisible, so that it moves nothing when it appears.
  private void addFirstScreenButton() {
    var button = FirstScreenButton.create(lab, "firstScreen");
    button.setVisible(false);
    menus.getChildren().add(menus.getChildren().indexOf(menuBar) + 1, button);
    // The kiosk and presets hide it together with Start over.
    lab.pulses()
        .add(_ -> button.setVisible(startOver.isVisible() && FirstScreenButton.isNeeded(lab)));
  }

  private ToolbarFit keepFitted() {
    var appearance = lab.appearance();
    var toolbar =
        new ToolbarFit(
            header,
            bar,
            appearance,
            Map.of(
                pause, () -> Stream.of("pause", "play").map(TEXTS::get),
                rule, () -> Rule.LISTED.stream().map(BarController::ruleName),
                consistency, BarController::usualLevels));
    Stream.of(
            header.widthProperty(),
            appearance.projectorProperty(),
            appearance.presenting(),
            appearance.controlsShownProperty(),
            appearance.scaleProperty(),
            appearance.windowScaleProperty(),
            rule.textProperty(),
            consistency.textProperty(),
            projector.textProperty())
        .forEach(input -> input.addListener((property, before, now) -> toolbar.fit()));
    LocalizedBindings.onLanguageChange(header, toolbar::fit);
    return toolbar;
  }

  /// Fits the rows once all controls have come or gone, and only then, because that is slow.
  private void changeParts(ToolbarFit toolbar) {
    var before = partsWithRoom();
    showParts();
    if (!partsWithRoom().equals(before)) {
      toolbar.fit();
    }
  }

  private List<Object> partsWithRoom() {
    var parts =
        Stream.of(header, menus, bar, stageSwitch)
            .flatMap(row -> row.getChildren().stream())
            .filter(Node::isManaged)
            .toList();
    return List.of(parts, menuBar.getMenus().getFirst().isVisible(), rule.getGraphic() != null);
  }

  private static String ruleName(Rule rule) {
    return rule.deliveryOrder().isPresent()
        ? TEXTS.get("name.operations")
        : ClusterChoice.name(rule);
  }

  private static Stream<String> usualLevels() {
    return Stream.concat(
        Stream.of(Consistency.EVENTUAL, Consistency.MAJORITY)
            .map(level -> ConsistencyText.name(level, 1)),
        Stream.of(DeliveryOrder.values()).map(ClusterChoice::name));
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
    var paused =
        Bindings.when(lab.timeline().liveProperty())
            .then(lab.pace().pausedProperty())
            .otherwise(lab.timeline().playingProperty().not());
    bind(stepBack, actions.get("command.back"));
    bind(stepNext, actions.get("command.forward"));

    bind(
        pause,
        actions
            .get("command.pause")
            .enabledIf(cluster::canPause)
            .withText(() -> TEXTS.get(paused.get() ? "play" : "pause")),
        paused);
    paused.subscribe(isPaused -> pause.pseudoClassStateChanged(PAUSED, isPaused));

    pace.valueProperty().bindBidirectional(lab.pace().positionProperty());
    paceText.textProperty().bind(lab.pace().textProperty());
    Tooltips.describe(pace, () -> TEXTS.get("tip.pace"));
    LocalizedBindings.bind(pace.accessibleTextProperty(), () -> TEXTS.get("name.pace"));
  }

  private void bindManual() {
    bind(manual, actions.get("delivery.manual"));
    // A disabled control gets no mouse events, so its parent gives the reason.
    Tooltips.install(
        manualBox,
        () -> manual.isDisable() ? lab.delivery().refusal() : TEXTS.get("tip.manual"),
        manual.disableProperty(),
        manualBox.hoverProperty());
  }

  private void bindRule() {
    var setup = lab.setupProperty();
    var isHidden = lab.presentation().hiding(Concealed.SETUP);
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
    Supplier<String> tip = () -> TEXTS.get(cluster.showsBug() ? "tip.mistake" : "tip.rule");
    Tooltips.install(rule, tip, setup, isHidden);
    LocalizedBindings.bind(rule.accessibleHelpProperty(), tip, setup, isHidden);
    rule.setOnShowing(event -> rule.getItems().setAll(ActionMenus.items(cluster.rules())));
  }

  /// For the operation-based counter, this drop-down chooses the delivery order instead.
  private void bindConsistency() {
    var level = lab.snapshotProperty().map(ClusterSnapshot::consistency);
    var setup = lab.setupProperty();
    var isHidden = lab.presentation().hiding(Concealed.SETUP);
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
    consistency.setOnShowing(event ->
        consistency
            .getItems()
            .setAll(
                ActionMenus.items(
                    cluster.order().isPresent() ? cluster.orders() : cluster.consistencyLevels())));
  }

  private void refresh() {
    buttons.forEach((button, action) -> {
      button.setDisable(!action.isEnabled());
      if (button instanceof ToggleButton toggle) {
        toggle.setSelected(action.isChecked());
      }
    });
    paceBox.setDisable(pause.isDisable() || !cluster.canSetDelay());
    var hasOrder = cluster.order().isPresent();
    consistency.setDisable(!(hasOrder ? cluster.canChooseRule() : cluster.canChooseConsistency()));
    // It keeps its room, so that a new data type moves no control.
    consistencyBox.setVisible(
        consistencyBox.isManaged() && (hasOrder || cluster.rule().isStateBasedCounter()));
    rule.setDisable(!cluster.canChooseRule());
  }

  /// Hides the controls that a preset or kiosk mode names, and those that a lesson replaces.
  private void showParts() {
    var hidden = new HashSet<>(lab.appearance().hiddenProperty().get());
    // A student in a topic is not shown words that the course has yet to explain.
    var study = lab.study();
    if (study.scenes().watchingProperty().get().isPresent()) {
      hidden.addAll(
          List.of("step", "pace", "partition", "healAll", "nodes", "rule", "consistency"));
    } else if (lab.lessons().isPlaying() && study.topicOfLesson().isPresent()) {
      hidden.addAll(List.of("rule", "consistency"));
    }
    Stream.of(startOver, projector, pause, partition, healAll, lessons)
        .forEach(control -> Visibility.set(control, !hidden.contains(control.getId())));
    Visibility.set(addNode, !hidden.contains("nodes"));
    // A lesson has its own Back and Next.
    var hasSteps = !hidden.contains("step") && !lab.lessons().isPlaying();
    Stream.of(stepNext, stepBack).forEach(button -> Visibility.set(button, hasSteps));
    Stream.of(paceBox, manualBox).forEach(box -> Visibility.set(box, !hidden.contains("pace")));
    Visibility.set(stageSwitch, !hidden.contains("stage"));
    // A comparison adds a control, and its halves are too small for Inside.
    var isCrowded = lab.comparison().shownProperty().get() != null;
    var isInside = lab.appearance().stageProperty().get() == StageView.INSIDE;
    Visibility.set(stageInside, !hidden.contains("architecture") && (isInside || !isCrowded));
    Styles.toggle(stageDiagram, "last", !stageInside.isVisible());
    consistencyBox.setManaged(!hidden.contains("consistency"));
    // The data type warns of an injected bug, and no preset hides that.
    rule.pseudoClassStateChanged(BROKEN, cluster.showsBug());
    rule.setGraphic(cluster.showsBug() ? bugIcon : null);
    Visibility.set(rule, !hidden.contains("rule") || cluster.showsBug());
    menuBar.getMenus().getFirst().setVisible(!hidden.contains("file"));
    Visibility.set(menus, !hidden.contains("menus"));
  }
}
