package hearsay.ui.shell;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.InjectedBugText;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.DiscoveryControl;
import hearsay.ui.model.setup.ShownSetup;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.help.HelpController;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.keys.FocusGuard;
import hearsay.ui.shell.keys.LabKeys;
import hearsay.ui.shell.keys.RemoteKeys;
import hearsay.ui.shell.menu.BarController;
import hearsay.ui.shell.menu.ClusterMenus;
import hearsay.ui.shell.menu.DoubleClickGuard;
import hearsay.ui.shell.menu.FileMenu;
import hearsay.ui.shell.menu.MainMenu;
import hearsay.ui.shell.menu.MenuPlacement;
import hearsay.ui.shell.menu.PartitionController;
import hearsay.ui.shell.menu.ScaleWindow;
import hearsay.ui.shell.pane.StagePane;
import hearsay.ui.shell.presenter.Desktop;
import hearsay.ui.shell.presenter.KeyStrip;
import hearsay.ui.shell.presenter.KioskGuard;
import hearsay.ui.shell.presenter.PresenterView;
import hearsay.ui.shell.presenter.Projection;
import hearsay.ui.shell.presenter.TeacherPen;
import hearsay.ui.shell.status.ProgressController;
import hearsay.ui.shell.status.QuestionController;
import hearsay.ui.shell.status.VerdictController;
import hearsay.ui.shell.status.WhyController;
import hearsay.ui.shell.theme.AppIcon;
import hearsay.ui.shell.theme.LabTheme;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.fxml.FXMLLoader;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;

/// The main window, which assembles the views of a [LabViewModel] and refreshes them from one
/// animation timer. JavaFX thread only.
public final class LabWindow {
  private static final Texts TEXTS = Texts.of(LabWindow.class);

  private static final double DEFAULT_SCENE_WIDTH = LabSettings.DEFAULT.start().size().width();

  private static final double DEFAULT_SCENE_HEIGHT =
      LabSettings.DEFAULT.start().size().height() - 40;

  private final Stage stage;
  private final LabViewModel viewModel;
  private final WindowClock clock;
  private final Overlays panels;
  private final ActionList actions;
  private final FileMenu files;

  /// Creates a window that presents at its own size.
  public LabWindow(Stage stage, LabViewModel viewModel) {
    this(stage, viewModel, Desktop.none());
  }

  public LabWindow(Stage stage, LabViewModel viewModel, Desktop desktop) {
    this.stage = stage;
    this.viewModel = viewModel;
    clock = new WindowClock(viewModel);
    LabTheme.installBaseTheme(viewModel.appearance());
    panels = new Overlays(viewModel.appearance());
    files =
        new FileMenu(
            viewModel.recordings(),
            viewModel.storyFiles(),
            viewModel.lessons(),
            viewModel.progressFiles(),
            viewModel.presentation(),
            viewModel.timeline(),
            viewModel.appearance(),
            viewModel.momentLinks(),
            new SimpleBooleanProperty(true));
    var graph = new GraphView(viewModel);
    var pictures = new StagePane(viewModel, graph);
    var pen = new TeacherPen();
    var scale =
        new ScaleWindow(
            viewModel.pulses(), viewModel.appearance(), viewModel.recordings(), files, stage);
    var menus = new ClusterMenus(viewModel, stage, scale, files);
    var projection = new Projection(viewModel, stage, desktop, this::notesView);
    var mainMenu = new MainMenu(menus, files, panels, pen, projection);
    graph.setBackgroundMenu(mainMenu::backgroundItems);
    graph.addSplitHint();
    actions = mainMenu.actions();
    viewModel.modes().setDialogs(files.saveDialogs(stage));
    // An explicit size avoids an extra layout pass at the preferred size.
    var scene = new Scene(load(pictures, menus), DEFAULT_SCENE_WIDTH, DEFAULT_SCENE_HEIGHT);
    LabTheme.apply(scene, viewModel.appearance());
    var strip = new KeyStrip((BorderPane) scene.lookup("#room"), viewModel.appearance());
    var keys = new LabKeys(viewModel, panels, graph, actions, pen, strip, projection);
    keys.install(scene);
    pen.install(scene);
    files.acceptDrops(scene, panels.dropHoveredProperty());
    FocusGuard.install(scene, pictures, panels);
    guardMenus(scene, keys);
    scene.addEventFilter(InputEvent.ANY, event -> clock.onInput());
    var root = (Region) scene.getRoot();
    viewModel.partitions().setPositionSource(graph::places);
    pictures.addEventFilter(MouseEvent.MOUSE_PRESSED, panels::onPressOutside);
    viewModel
        .appearance()
        .windowScaleProperty()
        .bind(
            Bindings.min(
                root.widthProperty().divide(DEFAULT_SCENE_WIDTH),
                root.heightProperty().divide(DEFAULT_SCENE_HEIGHT)));
    stage.setScene(scene);
    stage.setOnCloseRequest(this::onCloseRequest);
    stage.addEventHandler(WindowEvent.WINDOW_HIDING, _ -> clock.stop()); // the cluster closes next
    var bug = viewModel.choice().bugProperty();
    LocalizedBindings.bind(
        stage.titleProperty(),
        () -> title(viewModel, bug.get()),
        viewModel.setupProperty(),
        bug,
        viewModel.recordings().recordingProperty(),
        viewModel.steps().scenesProperty());
    stage.getIcons().setAll(AppIcon.sizes());
    // Esc closes panels and clears selections before it ends presenting.
    stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
    stage.setFullScreenExitHint("");
    stage.setMinWidth(LabSettings.MIN_WIDTH);
    stage.setMinHeight(LabSettings.MIN_HEIGHT);
  }

  private void guardMenus(Scene scene, LabKeys keys) {
    var secondClick = new DoubleClickGuard(System::nanoTime);
    secondClick.protect(scene.lookup("#room"));
    secondClick.protect(scene.lookup("#question"));
    secondClick.watchMenu(scene.lookup(".partition-panel"));
    MenuPlacement.keepWithin(
        stage,
        menu -> {
          secondClick.watchMenu(menu.getScene().getRoot());
          keys.watch(menu);
        });
  }

  private Parent notesView(Projection projection) {
    var view = new PresenterView(viewModel, projection);
    var remote = new RemoteKeys(actions, panels, projection);
    view.sceneProperty()
        .subscribe((_, scene) -> {
          // Words change no journal, so nothing else would ask for a frame.
          scene.addEventFilter(InputEvent.ANY, _ -> clock.onInput());
          remote.install(scene);
        });
    return view;
  }

  private void onCloseRequest(WindowEvent request) {
    if (!viewModel.run().mayQuit(() -> Platform.runLater(stage::close))) {
      request.consume();
      clock.onInput();
    }
  }

  public void show(double width, double height) {
    stage.setWidth(width);
    stage.setHeight(height);
    viewModel.pulse(System.nanoTime());
    stage.show();
    clock.start();
  }

  /// Enters kiosk mode, which lasts until the user types `quit`. The window must already be
  /// showing.
  public void enterKioskMode() {
    KioskGuard.install(
        stage, viewModel.appearance(), viewModel.lessons(), viewModel::startKiosk, panels);
  }

  /// Opens the files that the user double-clicks in the macOS Finder.
  void acceptFinderFiles() {
    OpenFileHandler.install(file -> {
      files.open(file);
      clock.onInput();
    });
  }

  public ActionList actions() {
    return actions;
  }

  public Stage stage() {
    return stage;
  }

  public LabViewModel viewModel() {
    return viewModel;
  }

  /// Stops the animation timer and hides the window. The caller must close the view model.
  public void close() {
    clock.stop();
    stage.hide();
  }

  /// Returns the window title. It names the open recording or lecture, or else the live cluster's
  /// rule file, or its external discovery server and injected bug, if any.
  private static String title(LabViewModel viewModel, InjectedBug bug) {
    var name =
        Stream.of(
                viewModel.recordings().recordingProperty().get(),
                viewModel.steps().scenesProperty().get().lectureTitle(),
                viewModel.choice().fileName())
            .filter(it -> !it.isEmpty())
            .findFirst();
    if (name.isPresent()) {
      return name.get() + " – Hearsay";
    }
    var title =
        switch (viewModel.choice().discovery()) {
          case DiscoveryChoice.External(var url) ->
              TEXTS.get("window.watching", DiscoveryControl.shortUrl(url.toString()));
          case DiscoveryChoice.None _, DiscoveryChoice.Embedded _ -> "Hearsay";
        };
    return bug == InjectedBug.NONE
        ? title
        : TEXTS.get("window.broken", title, InjectedBugText.name(bug));
  }

  private Parent load(Region pictures, ClusterMenus menus) {
    var controllers = new HashMap<>(statusControllers(viewModel));
    controllers.putAll(
        Map.<Class<?>, Supplier<Object>>of(
            LabController.class, () -> new LabController(viewModel, pictures, panels, files, menus),
            BarController.class, () -> new BarController(viewModel, actions, menus),
            PartitionController.class,
                () ->
                    new PartitionController(
                        viewModel.links(),
                        viewModel.comparison(),
                        viewModel.partitions(),
                        viewModel.engine().offers(Capability.FAULTS),
                        panels),
            QuestionController.class,
                () ->
                    new QuestionController(
                        viewModel.gate().confirmation(), viewModel.appearance(), panels),
            HelpController.class,
                () ->
                    new HelpController(
                        actions,
                        panels,
                        viewModel.appearance().darkProperty(),
                        viewModel.setupProperty().map(ShownSetup::rule))));
    return load("lab.fxml", controllers);
  }

  /// Returns the controller factories for `verdict.fxml`, which is loaded once per cluster.
  static Map<Class<?>, Supplier<Object>> statusControllers(LabViewModel viewModel) {
    return Map.of(
        VerdictController.class,
        () -> new VerdictController(viewModel),
        ProgressController.class,
        () ->
            new ProgressController(
                viewModel.recordings(), viewModel.gate(), viewModel.appearance()),
        WhyController.class,
        () ->
            new WhyController(
                viewModel.verdict(), viewModel.gate(), viewModel.appearance(), viewModel.links()));
  }

  static Parent load(String name, Map<Class<?>, Supplier<Object>> controllers) {
    var loader = new FXMLLoader(LabWindow.class.getResource(name));
    loader.setControllerFactory(type -> Objects.requireNonNull(controllers.get(type)).get());
    try {
      return loader.load();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot load the bundled window layout", e);
    }
  }
}
