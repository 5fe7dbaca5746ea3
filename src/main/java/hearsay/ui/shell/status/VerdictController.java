package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.ui.control.Clipboards;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.narration.CostText;
import hearsay.ui.model.narration.StoryText;
import hearsay.ui.model.narration.VerdictText;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.timeline.BookmarkEditor;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// The controller of the caption row and the convergence status below the graph.
public final class VerdictController {
  private static final Texts TEXTS = Texts.of(VerdictController.class);

  /// The minimum width needed to describe the last update's cost in three lines of text.
  private static final int MIN_COST_EM = 12;

  /// The minimum width at which the convergence status shows its icon and detail text.
  private static final int MIN_DETAIL_EM = 20;

  /// The minimum width of a readable line of text, in pixels.
  private static final double MIN_LINE = 120;

  /// The estimated average character width of the narration text below the graph, in ems.
  private static final double CHARACTER_EM = 0.55;

  /// The ratio of the character width of bold captions to that of regular narration text.
  private static final double BOLD = 1.25;

  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final PseudoClass HEADLINE = PseudoClass.getPseudoClass("headline");

  /// The font sizes of the narration and of the headline after a heal, in ems.
  private static final double STORY_EM = 1.45;

  private static final double HEADLINE_EM = 1.8;

  /// The font size at which two lines of narration fit the row, in ems.
  private static final double TWO_LINES_EM = 1;

  private final LabViewModel viewModel;

  @FXML private VBox root;
  @FXML private HBox messages;
  @FXML private HBox notice;
  @FXML private HBox caption;
  @FXML private Label captionText;
  @FXML private Button captionAction;
  @FXML private HBox story;
  @FXML private Label storyWords;
  @FXML private Label storyMore;
  @FXML private Button fire;
  @FXML private HBox pill;
  @FXML private Region shape;
  @FXML private FlowPane text;
  @FXML private Label words;
  @FXML private Label detail;
  @FXML private Label cost;
  @FXML private Button why;

  public VerdictController(LabViewModel viewModel) {
    this.viewModel = viewModel;
  }

  @FXML
  private void initialize() {
    LocalizedBindings.bind(fire.textProperty(), () -> TEXTS.get("fire"));
    LocalizedBindings.bind(why.textProperty(), () -> TEXTS.get("why"));
    Tooltips.install(why, () -> TEXTS.get("why.tip"));

    bindCaption();
    bindVerdict();
    bindCost();
  }

  private void bindCost() {
    var text = viewModel.story().costProperty().map(CostText::text);
    var level = viewModel.appearance().levelProperty();
    cost.textProperty().bind(text);
    cost.maxWidthProperty()
        .bind(
            Bindings.createDoubleBinding(
                () -> (root.getWidth() - pill.getWidth()) / 2 - 2 * cost.getFont().getSize(),
                root.widthProperty(),
                pill.widthProperty(),
                cost.fontProperty()));
    // Truncate the text instead of resizing the graph.
    cost.setMinHeight(0);
    cost.maxHeightProperty().bind(pill.heightProperty());
    cost.managedProperty().bind(cost.visibleProperty());
    cost.visibleProperty()
        .bind(
            Bindings.createBooleanBinding(
                () ->
                    level.get() != DetailLevel.LECTURE
                        && !viewModel.question().isOpen()
                        && cost.getMaxWidth() > MIN_COST_EM * cost.getFont().getSize(),
                level,
                cost.maxWidthProperty(),
                viewModel.question().openProperty()));
  }

  private void bindCaption() {
    var current = viewModel.captions().currentProperty();
    captionText.textProperty().bind(current.map(Caption::text));
    Stream.of(current, root.widthProperty(), viewModel.appearance().textSize())
        .forEach(dependency -> dependency.subscribe(() -> fit(current.get())));
    // The row shows one item, by priority: prompt, queued updates, caption, notice, narration.
    // Queued updates are hidden while viewing history.
    var isArmed =
        Bindings.createBooleanBinding(
                () -> !viewModel.operations().armed().isEmpty(),
                viewModel.operations().armedProperty())
            .and(viewModel.timeline().liveProperty());
    var isWorking = isBusy(viewModel.gate(), viewModel.sessions(), viewModel.timeline());
    var isBusy = isWorking.or(isArmed);
    var isPredicting = viewModel.question().openProperty();
    // The "Why?" panel needs the same row, and would give away the answer to a lesson question.
    why.disableProperty().bind(isBusy.or(isPredicting));
    var hasCaption = Bindings.createBooleanBinding(() -> current.get().isShown(), current);
    var isAsked = viewModel.verdict().whyShownProperty();
    // A long caption would stick out from behind the "Why?" panel.
    Visibility.bind(caption, hasCaption.and(isBusy.or(isAsked).not()));
    var isWarning = Bindings.isNotEmpty(viewModel.notices().shown());
    // A new notice closes the "Why?" panel.
    viewModel
        .notices()
        .shown()
        .subscribe(() -> isAsked.set(isAsked.get() && viewModel.notices().shown().isEmpty()));
    // The "Why?" panel must not cover the send button or a recording's actions.
    viewModel.operations().armedProperty().subscribe((_, _) -> isAsked.set(false));
    viewModel.sessions().recordingProperty().subscribe((_, _) -> isAsked.set(false));
    Visibility.bind(notice, isWarning.and(hasCaption.or(isBusy).or(isAsked).not()));
    // A bookmark takes precedence over the narration.
    var note = new BookmarkEditor(viewModel.timeline());
    HBox.setHgrow(note, Priority.ALWAYS);
    messages.getChildren().add(note);
    var isFree = hasCaption.or(isBusy).or(isWarning).not();
    var isWriting = viewModel.timeline().bookmarkModel().editingProperty().greaterThanOrEqualTo(0);
    Visibility.bind(note, note.isNeeded().and(isFree.and(isAsked.not()).or(isWriting)));
    var isCovered = note.isNeeded().or(isAsked).or(isPredicting);
    Visibility.bind(story, isFree.and(isCovered.not()));
    bindStory();
    LocalizedBindings.bind(captionAction.textProperty(), () -> current.get().actionText(), current);
    Visibility.bind(
        captionAction, Bindings.createBooleanBinding(() -> current.get().hasAction(), current));
    Visibility.bind(fire, isArmed.and(isWorking.not()));
    Visibility.detachWhileHidden(messages.getChildren());
  }

  private void bindStory() {
    var text = viewModel.story().textProperty();
    storyWords.textProperty().bind(text.map(StoryText::text));
    var headline = viewModel.story().headlineProperty();
    Stream.of(text, headline, root.widthProperty(), viewModel.appearance().textSize())
        .forEach(dependency -> dependency.subscribe(() -> fitStory(text.get(), headline.get())));
    // The confirmation of a heal must not hide the merge that follows it.
    viewModel
        .story()
        .mergingProperty()
        .subscribe(
            (_, isMerging) -> {
              if (isMerging) {
                viewModel.captions().withdrawOutdated();
              }
            });
    storyMore.textProperty().bind(text.map(StoryText::more));
    Visibility.bind(
        storyMore,
        Bindings.createBooleanBinding(
            () -> width(text.get()) < 0.98 * messages.getWidth(),
            text,
            messages.widthProperty(),
            storyWords.fontProperty()));
  }

  /// Shrinks a long narration, and finally wraps it, so that the graph does not move.
  private void fitStory(StoryText narration, boolean isHeadline) {
    var em = viewModel.appearance().textSize().get();
    var fitting = (root.getWidth() - 2 * em) / (CHARACTER_EM * (narration.text().length() + 1));
    var size = Math.clamp(fitting, TWO_LINES_EM * em, (isHeadline ? HEADLINE_EM : STORY_EM) * em);
    story.getChildren().forEach(label -> label.setStyle("-fx-font-size: " + (int) size + "px"));
    story.pseudoClassStateChanged(HEADLINE, isHeadline);
  }

  /// Measures the width of the narration text on one line. The widths reported by labels cannot be
  /// used, because they are briefly out of date after a font change.
  private double width(StoryText narration) {
    var line = new Text(narration.text() + narration.more());
    line.setFont(storyWords.getFont());
    return line.getLayoutBounds().getWidth();
  }

  private void fit(Caption shownCaption) {
    double characters = BOLD * (shownCaption.text().length() + shownCaption.actionText().length());
    caption.pseudoClassStateChanged(
        LONG, characters * CHARACTER_EM * largeSize() > root.getWidth());
  }

  static BooleanBinding isBusy(CommandGate gate, Sessions sessions, Timeline timeline) {
    return gate.confirmation()
        .questionProperty()
        .isNotEmpty()
        .or(gate.progressProperty().isNotEmpty())
        .or(sessions.progressProperty().isNotEmpty())
        .or(timeline.bookmarkModel().editingProperty().greaterThanOrEqualTo(0));
  }

  private void bindVerdict() {
    var verdict = viewModel.verdict().verdictProperty();
    words.textProperty().bind(verdict.map(VerdictText::text));
    detail.textProperty().bind(verdict.map(VerdictText::detail));
    pill.accessibleTextProperty().bind(verdict.map(VerdictText::spoken));
    pill.setAccessibleRole(AccessibleRole.TEXT);
    var em = viewModel.appearance().textSize();
    var isWide =
        Bindings.createBooleanBinding(
            () -> root.getWidth() >= MIN_DETAIL_EM * largeSize(), root.widthProperty(), em);
    Visibility.bind(shape, isWide);
    text.prefWrapLengthProperty()
        .bind(
            Bindings.createDoubleBinding(
                () ->
                    words.prefWidth(-1)
                        + (detail.isVisible() ? text.getHgap() + detail.prefWidth(-1) : 0)
                        + 1,
                detail.visibleProperty(),
                verdict,
                text.hgapProperty(),
                words.fontProperty(),
                detail.fontProperty()));
    limitWidth(words, isWide);
    limitWidth(detail, isWide);
    Stream.of(
            words.textProperty(),
            detail.textProperty(),
            words.maxWidthProperty(),
            why.fontProperty(),
            em)
        .forEach(dependency -> dependency.subscribe((_, _) -> fitVerdict(isWide.get())));
    verdict.addListener((property, before, now) -> updateStyle(now));
    updateStyle(verdict.get());
  }

  private void fitVerdict(boolean isWide) {
    var em = viewModel.appearance().textSize().get();
    var font = Font.font(why.getFont().getFamily(), em);
    var fit =
        VerdictFit.of(words.getText(), isWide ? detail.getText() : "", font, words.getMaxWidth());
    words.setStyle("-fx-font-size: " + fit.headline() * em + "px");
    if (fit.hasDetail()) {
      detail.setStyle("-fx-font-size: " + fit.detail() * em + "px");
    }
    Visibility.set(detail, fit.hasDetail());
  }

  private double largeSize() {
    return VerdictFit.LARGEST.headline() * viewModel.appearance().textSize().get();
  }

  private void limitWidth(Label label, BooleanBinding isWide) {
    label
        .maxWidthProperty()
        .bind(
            Bindings.createDoubleBinding(
                () ->
                    Math.max(
                        MIN_LINE,
                        root.getWidth()
                            - why.getWidth()
                            - (isWide.get() ? 7.5 : 5.2) * viewModel.appearance().textSize().get()),
                isWide,
                why.widthProperty(),
                root.widthProperty(),
                viewModel.appearance().textSize()));
  }

  private void updateStyle(VerdictText verdict) {
    selectPseudoClass(pill, VerdictText.Tone.values(), verdict.tone());
    selectPseudoClass(shape, VerdictText.Shape.values(), verdict.shape());
  }

  private static void selectPseudoClass(Node node, Enum<?>[] values, Enum<?> present) {
    for (var value : values) {
      var name = value.name().toLowerCase(Locale.ROOT).replace('_', '-');
      node.pseudoClassStateChanged(PseudoClass.getPseudoClass(name), value == present);
    }
  }

  @FXML
  private void act() {
    var action = viewModel.captions().currentProperty().get().action();
    if (action instanceof Caption.Copy(var text)) {
      Clipboards.copy(text);
    } else {
      viewModel.captionActions().run(action);
    }
  }

  @FXML
  private void fire() {
    viewModel.operations().fireArmed();
  }

  @FXML
  private void toggleWhy() {
    var asked = viewModel.verdict().whyShownProperty();
    asked.set(!asked.get());
  }
}
