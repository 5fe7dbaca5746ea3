package hearsay.ui.shell;

import static hearsay.ui.graph.style.Styles.styled;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.lesson.EntriesHost;
import hearsay.ui.lesson.LessonPane;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.practice.PracticeHost;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.menu.ClusterMenus;
import hearsay.ui.shell.menu.EngineBanner;
import hearsay.ui.shell.menu.FileMenu;
import hearsay.ui.shell.menu.FirstScreenButton;
import hearsay.ui.shell.pane.BoardPane;
import hearsay.ui.shell.pane.PaneFactory;
import hearsay.ui.shell.pane.StoryPane;
import hearsay.ui.shell.presenter.ClassroomBanner;
import hearsay.ui.shell.presenter.EdgeControls;
import hearsay.ui.shell.rule.RuleStrip;
import hearsay.ui.shell.steps.StepStrip;
import hearsay.ui.timeline.HistoryBanner;
import hearsay.ui.timeline.PlayButton;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The controller of the window's root layout: stage, panes, banners and screen reader
/// announcements.
public final class LabController {
  private static final Texts TEXTS = Texts.of(LabController.class);

  /// The width from which the step strip leaves room for the long "Paused" sign.
  private static final int FULL_SIGN_EM = 48;

  /// The most of the window's width that the lesson pane takes.
  private static final double MAX_LESSON_SHARE = 0.34;

  private final LabViewModel viewModel;
  private final Region pictures;
  private final Overlays panels;
  private final FileMenu files;
  private final ClusterMenus menus;
  private @Nullable LessonPane lessonPane;

  @FXML private BorderPane room;
  @FXML private BorderPane body;
  @FXML private BorderPane middle;
  @FXML private StackPane stage;
  @FXML private Region announcement;
  @FXML private Region blank;

  LabController(
      LabViewModel viewModel,
      Region pictures,
      Overlays panels,
      FileMenu files,
      ClusterMenus menus) {
    this.viewModel = viewModel;
    this.pictures = pictures;
    this.panels = panels;
    this.files = files;
    this.menus = menus;
  }

  @FXML
  private void initialize() {
    var banner =
        new HistoryBanner(
            viewModel.timeline(),
            viewModel.pulses(),
            viewModel.recordings(),
            body.widthProperty(),
            viewModel.appearance().projectorProperty().or(viewModel.presentation().pressShown()));
    var isLive = viewModel.timeline().liveProperty();
    var figures = new EntriesHost(pictures, viewModel.lessons(), viewModel.snapshotProperty());
    stage
        .getChildren()
        .addFirst(
            new BoardPane(
                viewModel.presentation(), viewModel.verdict(), viewModel.appearance(), figures));
    stage.getChildren().add(new PlayButton(viewModel.timeline(), viewModel.pulses()));
    // The engine's settings do not apply to the past.
    var engine = new StackPane(new EngineBanner(viewModel.engine(), menus));
    engine.visibleProperty().bind(isLive);
    var banners = new VBox(new ClassroomBanner(viewModel.discovery().network()), engine);
    middle.setTop(banners);
    new PracticeHost(
        viewModel.modes(),
        viewModel.study(),
        viewModel.appearance(),
        room,
        banners,
        pictures,
        () -> FirstScreenButton.create(viewModel, "practice-firstScreen"));
    var isPaused = viewModel.pace().pausedProperty().and(isLive);
    var strip = strip(banner, pausedSign(isPaused));
    var framed =
        new StackPane(
            new ComparisonFrame(middle, strip, viewModel, menus),
            frame("sign-frame", isPaused),
            frame("past-frame", isLive.or(viewModel.presentation().pressShown()).not()),
            dropOffer());
    Visibility.detachWhileHidden(framed.getChildren());
    framed.setMinSize(0, 0);
    body.setCenter(new PaneFactory(viewModel, files).around(framed));
    StoryPane.install(room, viewModel.editor(), files::saveStory, pictures);
    EdgeControls.install(viewModel, room, strip, panels);
    addRuleStrip();
    blank.visibleProperty().bind(panels.blankProperty());
    blank.setOnMousePressed(event -> panels.unblank());
    viewModel.lessons().viewProperty().subscribe(this::showLessonPane);

    bindAnnouncements();
  }

  /// Creates the pane on first use.
  private void showLessonPane(Lessons.View view) {
    var isOpen = !(view instanceof Lessons.View.Closed);
    if (isOpen && lessonPane == null) {
      lessonPane = new LessonPane(viewModel.lessons(), viewModel.study(), lessonActions());
      lessonPane.maxWidthProperty().bind(room.widthProperty().multiply(MAX_LESSON_SHARE));
    }
    room.setLeft(isOpen ? lessonPane : null);
  }

  private LessonPane.FileActions lessonActions() {
    return new LessonPane.FileActions(
        () -> files.open(room.getScene().getWindow()),
        files::open,
        viewModel.run()::present,
        () -> files.saveVotes(room.getScene().getWindow()),
        () -> files.saveAnswers(room.getScene().getWindow()),
        () -> files.saveProgress(room.getScene().getWindow()),
        viewModel.steps()::back);
  }

  private static Region frame(String styleClass, ObservableValue<Boolean> isShown) {
    var frame = styled(new Region(), styleClass);
    frame.setMouseTransparent(true);
    frame.visibleProperty().bind(isShown);
    return frame;
  }

  /// Returns the offer to open the file that is being dragged over the window.
  private Region dropOffer() {
    var label = styled(new Label("", FormControls.icon("down-icon")), "sign-words");
    label.setId("dropped");
    LocalizedBindings.bind(label.textProperty(), () -> TEXTS.get("drop"));
    StackPane.setAlignment(label, Pos.TOP_LEFT);
    var offer = styled(new StackPane(label), "sign-frame", "offer");
    offer.setMouseTransparent(true);
    offer.visibleProperty().bind(panels.dropHoveredProperty());
    return offer;
  }

  private Region pausedSign(ObservableValue<Boolean> isPaused) {
    var sign = new Label("", FormControls.icon("pause-icon"));
    sign.setId("paused");
    sign.getStyleClass().add("paused-sign");
    sign.setMinSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
    var isWide =
        body.widthProperty()
            .greaterThanOrEqualTo(viewModel.appearance().textSize().multiply(FULL_SIGN_EM));
    LocalizedBindings.bind(
        sign.textProperty(), () -> TEXTS.get(isWide.get() ? "paused" : "paused.short"), isWide);
    Visibility.bind(sign, isPaused);
    return sign;
  }

  /// Returns the row below the stage: the steps, and the signs for history and a pause. The signs
  /// add no height, so they move no card.
  private HBox strip(Region... signs) {
    var steps =
        new StepStrip(
            viewModel.steps(), viewModel.lessons(), viewModel.study(), viewModel.appearance());
    steps.setPrefWidth(0);
    HBox.setHgrow(steps, Priority.ALWAYS);
    var corner = new StackPane(signs);
    corner.setMinSize(Region.USE_PREF_SIZE, 0);
    corner.setPrefHeight(0);
    return FormControls.row("stage-strip", steps, corner);
  }

  /// Creates a rule file's strip when it is first needed, so that it costs the counter nothing.
  private void addRuleStrip() {
    var rules = viewModel.rules();
    rules
        .statusProperty()
        .subscribe(status -> {
          if (status != null && body.getTop() == null) {
            var strip =
                new StackPane(new RuleStrip(rules, viewModel.recordings().recordingProperty()));
            // Its verdict would answer a story's question. It keeps its room, so no card moves.
            strip
                .visibleProperty()
                .bind(
                    viewModel
                        .presentation()
                        .hiding(Concealed.CONCLUSIONS)
                        .and(viewModel.presentation().pressShown())
                        .not());
            body.setTop(strip);
          }
        });
  }

  private void bindAnnouncements() {
    announcement.setAccessibleRole(AccessibleRole.TEXT);
    announcement.accessibleTextProperty().bind(viewModel.announcer().lineProperty());
    announcement
        .accessibleTextProperty()
        .addListener(
            changed -> announcement.notifyAccessibleAttributeChanged(AccessibleAttribute.TEXT));
  }
}
