package hearsay.ui.shell;

import hearsay.base.text.Texts;
import hearsay.ui.control.Visibility;
import hearsay.ui.lesson.LessonFigures;
import hearsay.ui.lesson.LessonPane;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.menu.ClusterMenus;
import hearsay.ui.shell.menu.EngineBanner;
import hearsay.ui.shell.menu.FileMenu;
import hearsay.ui.shell.pane.LessonPaneHost;
import hearsay.ui.shell.pane.PaneFactory;
import hearsay.ui.shell.presenter.ClassroomBanner;
import hearsay.ui.shell.presenter.StatusOverlay;
import hearsay.ui.shell.rule.RuleStrip;
import hearsay.ui.shell.steps.StepStrip;
import hearsay.ui.timeline.HistoryBanner;
import hearsay.ui.timeline.PlayButton;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The controller of the window's root layout: graph, panes, banners and screen reader
/// announcements.
public final class LabController {
  private static final Texts TEXTS = Texts.of(LabController.class);

  /// The minimum graph width at which the long "Paused" banner covers no central node card.
  private static final int FULL_BANNER_EM = 48;

  private final LabViewModel viewModel;
  private final Region graph;
  private final Overlays panels;
  private final FileMenu files;
  private final ClusterMenus menus;

  @FXML private BorderPane room;
  @FXML private BorderPane body;
  @FXML private BorderPane middle;
  @FXML private StackPane graphArea;
  @FXML private Region announcement;
  @FXML private Region blank;

  LabController(
      LabViewModel viewModel, Region graph, Overlays panels, FileMenu files, ClusterMenus menus) {
    this.viewModel = viewModel;
    this.graph = graph;
    this.panels = panels;
    this.files = files;
    this.menus = menus;
  }

  @FXML
  private void initialize() {
    var banner = new HistoryBanner(viewModel.timeline(), viewModel.pulses(), viewModel.sessions());
    var frame = new Region();
    frame.getStyleClass().add("past-frame");
    frame.setMouseTransparent(true);
    frame.visibleProperty().bind(banner.visibleProperty());
    StackPane.setAlignment(banner, Pos.TOP_LEFT);
    graphArea.getChildren().addFirst(graph);
    // The history banner occupies the same position.
    var engine = new StackPane(new EngineBanner(viewModel.engine(), menus));
    engine.visibleProperty().bind(banner.visibleProperty().not());
    middle.setTop(new VBox(new ClassroomBanner(viewModel.discovery().network()), engine));
    var isPaused = viewModel.pace().pausedProperty().and(banner.visibleProperty().not());
    // A narrow graph or a side-by-side comparison only has room for the short text.
    var em = viewModel.appearance().textSize();
    var isWide =
        Bindings.createBooleanBinding(
                () -> middle.getWidth() >= FULL_BANNER_EM * em.get(), middle.widthProperty(), em)
            .and(viewModel.twin().shownProperty().isNull());
    Supplier<String> pausedText = () -> TEXTS.get(isWide.get() ? "paused" : "paused.short");
    var paused = new StatusOverlay("paused", pausedText, "pause-icon", isPaused, isWide);
    var dropped =
        new StatusOverlay(
            "dropped", () -> TEXTS.get("drop"), "down-icon", panels.dropHoveredProperty());
    dropped.getStyleClass().add("offer");
    var steps =
        StepStrip.create(
            viewModel.steps(),
            viewModel.storyPlayer(),
            viewModel.lessons(),
            viewModel.appearance());
    var messageBar = middle.getBottom();
    middle.setBottom(null);
    middle.setBottom(new BorderPane(messageBar, steps, null, null, null));
    var twins = new TwinFrame(middle, viewModel, files, menus);
    twins.keepOffHeading(banner);
    twins.keepOffHeading(paused.label());
    var framed = new StackPane(twins, paused, frame, banner, dropped);
    Visibility.detachWhileHidden(framed.getChildren());
    graphArea.getChildren().add(new PlayButton(viewModel.timeline(), viewModel.pulses()));
    framed.setMinSize(0, 0);
    body.setCenter(withPanes(framed));
    addStrips();
    blank.visibleProperty().bind(panels.blankProperty());
    blank.setOnMousePressed(event -> panels.unblank());
    new LessonPaneHost(
        room,
        viewModel.lessons(),
        new LessonPane.FileActions(
            () -> files.open(room.getScene().getWindow()),
            () -> files.saveVotes(room.getScene().getWindow()),
            () -> files.saveAnswers(room.getScene().getWindow())));
    viewModel.sessions().recordingProperty().subscribe(this::onRecordingChanged);
    bindAnnouncements();
  }

  /// Creates a rule file's strip when it is first needed, so that it costs the counter nothing.
  private void addStrips() {
    var strips = new BorderPane();
    strips.setMinWidth(0);
    body.setTop(strips);
    var rules = viewModel.rules();
    rules
        .statusProperty()
        .subscribe(
            status -> {
              if (status != null && strips.getTop() == null) {
                strips.setTop(RuleStrip.create(rules, viewModel.sessions().recordingProperty()));
              }
            });
  }

  private void onRecordingChanged(String recording) {
    var lessons = viewModel.lessons();
    if (!recording.isEmpty() && lessons.viewProperty().get() instanceof Lessons.View.Choice) {
      lessons.close();
    }
  }

  private void bindAnnouncements() {
    announcement.setAccessibleRole(AccessibleRole.TEXT);
    announcement.accessibleTextProperty().bind(viewModel.announcer().lineProperty());
    announcement
        .accessibleTextProperty()
        .addListener(
            changed -> announcement.notifyAccessibleAttributeChanged(AccessibleAttribute.TEXT));
  }

  private Region withPanes(Region framed) {
    return new LessonFigures(
        new PaneFactory(viewModel, files).around(framed),
        viewModel.lessons(),
        viewModel.snapshotProperty(),
        viewModel.panes(),
        viewModel.appearance());
  }
}
