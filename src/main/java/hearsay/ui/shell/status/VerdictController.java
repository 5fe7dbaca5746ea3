package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.GossipText;
import hearsay.journal.verdict.Settling;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.narration.Headline;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.spread.CostText;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.GraphViewport;
import hearsay.ui.timeline.BookmarkEditor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The controller of the status bar. The headline always describes the moment shown. Progress and
/// feedback on commands borrow the line under it. The height is fixed, so the bar never moves the
/// graph. Font sizes follow the bar's width, so both halves of a comparison match.
public final class VerdictController {
  private static final Texts TEXTS = Texts.of(VerdictController.class);
  private static final PseudoClass TROUBLE = PseudoClass.getPseudoClass("trouble");
  private static final PseudoClass RESULT = PseudoClass.getPseudoClass("result");
  private static final PseudoClass NOTICE = PseudoClass.getPseudoClass("notice");

  private enum Width {
    WIDE,
    NARROW,
    TINY;

    static Width of(double ems) {
      return ems >= 50 ? WIDE : ems >= 34 ? NARROW : TINY;
    }
  }

  /// The room beside a one-line headline for the icon, the totals and "Why?", in ems of the bar.
  private static final int BESIDE_HEADLINE_EM = 17;

  /// The room for the cost of the latest update, and the least width of a bar that shows it.
  private static final int COST_EM = 14;

  private static final int WIDTH_FOR_COST_EM = 64;

  /// The largest font of a race's result, and the room beside it for the icon and "Why?", in ems.
  private static final double RESULT_EM = 1.7;

  private static final int BESIDE_RESULT_EM = 9;

  private final LabViewModel viewModel;
  private final BookmarkEditor note;

  @FXML private HBox pill;
  @FXML private Region shape;
  @FXML private HBox headline;
  @FXML private Label words;
  @FXML private Label totals;
  @FXML private Label cost;
  @FXML private Button why;
  @FXML private HBox messages;
  @FXML private Label detail;
  @FXML private Label captionText;
  @FXML private Label firstHint;
  @FXML private Button captionAction;
  @FXML private HBox offers;
  @FXML private Button dismiss;
  @FXML private Button fire;

  public VerdictController(LabViewModel viewModel) {
    this.viewModel = viewModel;
    note = new BookmarkEditor(viewModel.timeline());
  }

  @FXML
  private void initialize() {
    LocalizedBindings.bind(fire.textProperty(), () -> TEXTS.get("fire"));
    LocalizedBindings.bind(why.textProperty(), () -> TEXTS.get("why"));
    Tooltips.install(why, () -> TEXTS.get("why.tip"));
    captionAction.setMnemonicParsing(false); // a name may contain an underscore
    bindStatus();
    bindWidth();
    new HeadlineRow(viewModel.verdict(), headline, words, totals, why, detail).bind();
    HBox.setHgrow(note, Priority.ALWAYS);
    messages.getChildren().add(note);
    var bookmarks = viewModel.timeline().bookmarkModel();
    Stream.<ObservableValue<?>>of(
            viewModel.gate().progressProperty(),
            viewModel.recordings().progressProperty(),
            viewModel.operations().armedProperty(),
            viewModel.timeline().liveProperty(),
            viewModel.captions().currentProperty(),
            viewModel.verdict().lineTopicProperty(),
            viewModel.snapshotProperty().map(ClusterSnapshot::names),
            viewModel.snapshotProperty().map(Settling::isHopeless),
            viewModel.verdict().restartProperty(),
            viewModel.verdict().remedyProperty(),
            viewModel.verdict().needsDiscoveryProperty(),
            viewModel.races().offeredProperty(),
            viewModel.races().resultProperty(),
            viewModel.verdict().comparedProperty(),
            viewModel.hints().dueProperty(),
            viewModel.editor().shownProperty(),
            viewModel.verdict().verdictProperty().map(VerdictText::kind),
            viewModel.lessons().viewProperty(),
            viewModel.study().planProperty(),
            viewModel.study().scenes().watchingProperty(),
            viewModel.appearance().projectorProperty(),
            viewModel.appearance().presenting(),
            viewModel.appearance().controlsShownProperty(),
            pill.hoverProperty(),
            viewModel.appearance().stageProperty(),
            viewModel.appearance().hiddenProperty(),
            viewModel.appearance().viewportProperty().map(GraphViewport::showsAll),
            viewModel.verdict().hiddenProperty(),
            viewModel.verdict().coveredProperty(),
            viewModel.presentation().property(),
            bookmarks.shownProperty(),
            bookmarks.editingProperty())
        .forEach(cause -> cause.subscribe((_, _) -> showLine()));
    viewModel.notices().shown().subscribe(this::showLine);
    LocalizedBindings.onLanguageChange(pill, this::showLine);
    Visibility.detachWhileHidden(messages.getChildren());
  }

  private void bindStatus() {
    var verdict = viewModel.verdict().verdictProperty();
    cost.textProperty().bind(viewModel.status().costProperty().map(CostText::text));
    var covered = viewModel.verdict().coveredProperty();
    pill.accessibleTextProperty()
        .bind(covered.flatMap(isCovered -> verdict.map(it -> isCovered ? "" : it.spoken())));
    pill.visibleProperty().bind(covered.not().or(viewModel.verdict().lineBorrowedProperty()));
    Stream.of(shape, headline).forEach(it -> it.visibleProperty().bind(covered.not()));
    pill.setAccessibleRole(AccessibleRole.TEXT);
    var pie = viewModel.verdict().upToDateProperty().map(Pie::style);
    shape
        .styleProperty()
        .bind(verdict.flatMap(it -> it.kind().showsProgress() ? pie : null).orElse(""));
    verdict.subscribe(now -> {
      selectPseudoClass(pill, VerdictText.Tone.values(), now.tone());
      selectPseudoClass(shape, VerdictText.Shape.values(), now.shape());
    });
  }

  private void bindWidth() {
    var em = viewModel.appearance().barTextSize();
    pill.styleProperty().bind(em.map(size -> "-fx-font-size: " + size + "px;"));
    var level = viewModel.appearance().levelProperty();
    var compared = viewModel.verdict().comparedProperty();
    var projector = viewModel.appearance().projectorProperty();
    var covered = viewModel.verdict().coveredProperty();
    var isCounter = viewModel.setupProperty().map(setup -> setup.rule().type().isCounter());
    var race = viewModel.races().resultProperty();
    Runnable fit =
        () -> {
          var ems = pill.getWidth() / em.get();
          var largeSize = race.get().map(it -> resultSize(it.text(), ems, em.get())).orElse(0.0);
          var isLarge = largeSize > em.get();
          selectPseudoClass(pill, Width.values(), isLarge ? Width.WIDE : Width.of(ems));
          pill.pseudoClassStateChanged(RESULT, race.get().isPresent());
          // The explanation needs the room on a projector, and a cart's is long.
          var isForReader =
              level.get() != DetailLevel.LECTURE && !projector.get() && !compared.get();
          var hasCost = ems >= WIDTH_FOR_COST_EM && isForReader && isCounter.getValue();
          Visibility.set(cost, hasCost && !covered.get());
          var size =
              Math.floor(em.get() * headlineEm(hasCost ? ems - COST_EM : ems, projector.get()));
          words.setStyle("-fx-font-size: " + (isLarge ? largeSize : size) + "px;");
        };
    Stream.<Observable>of(
            pill.widthProperty(), em, level, compared, projector, isCounter, covered, race)
        .forEach(cause -> cause.subscribe(fit));
  }

  /// Returns the font size in pixels at which the result of a race fills one line.
  private static double resultSize(String text, double barEms, double em) {
    return TextWidth.fittingSize(text, RESULT_EM * em, (barEms - BESIDE_RESULT_EM) * em);
  }

  /// Returns the headline's font size, which depends only on the bar's width. A wide bar holds
  /// [Headline#WIDTH_EM] in one line, and the others hold it in two.
  private static double headlineEm(double barEms, boolean isProjector) {
    return Width.of(barEms) == Width.WIDE
        ? Math.min(isProjector ? 2 : 1.6, (barEms - BESIDE_HEADLINE_EM) / Headline.WIDTH_EM)
        : Math.clamp(1.75 * (barEms - BESIDE_HEADLINE_EM / 2.0) / Headline.WIDTH_EM, 0.7, 1.1);
  }

  private static void selectPseudoClass(Node node, Enum<?>[] values, Enum<?> present) {
    for (var value : values) {
      var name = value.name().toLowerCase(Locale.ROOT).replace('_', '-');
      node.pseudoClassStateChanged(PseudoClass.getPseudoClass(name), value == present);
    }
  }

  /// Returns the most important of the topics that want the line under the headline.
  private ClaimKind occupant() {
    var bookmarks = viewModel.timeline().bookmarkModel();
    var wants =
        Map.of(
            ClaimKind.BOOKMARK_EDITOR,
            bookmarks.editingProperty().get() >= 0,
            ClaimKind.PROGRESS,
            hasProgress(),
            ClaimKind.QUEUED_UPDATES,
            viewModel.gate().canAct() && !viewModel.operations().armed().isEmpty(),
            ClaimKind.CAPTION,
            caption().isShown()
                && notice().filter(viewModel.notices()::isUrgent).isEmpty()
                && (!isLecturing() || caption().concernsClass())
                && !(caption().isRoutine() && isForClass()),
            ClaimKind.NOTICE,
            notice().isPresent() && !isLecturing(),
            ClaimKind.BOOKMARK,
            bookmarks.shownProperty().get() != null,
            statusTopic(),
            true);
    return wants.keySet().stream()
        .filter(topic -> wants.getOrDefault(topic, false))
        .sorted()
        .findFirst()
        .orElseThrow();
  }

  /// Whether routine feedback would crowd a story's words, or distract its audience.
  private boolean isForClass() {
    return viewModel.verdict().coveredProperty().get() || areControlsHidden();
  }

  private boolean areControlsHidden() {
    var appearance = viewModel.appearance();
    return appearance.presenting().get() && !appearance.controlsShownProperty().get();
  }

  /// Whether the class is following a story, so that all feedback is left to the presenter's notes.
  private boolean isLecturing() {
    return areControlsHidden() && viewModel.presentation().get().isInStory();
  }

  private ClaimKind statusTopic() {
    return viewModel.verdict().lineTopicProperty().get();
  }

  private boolean hasProgress() {
    return (!viewModel.gate().progressProperty().get().isEmpty()
            && !viewModel.verdict().coveredProperty().get())
        || !viewModel.recordings().progressProperty().get().isEmpty();
  }

  private Caption caption() {
    return viewModel.captions().currentProperty().get();
  }

  private Optional<Notice> notice() {
    return viewModel.notices().shown().reversed().stream().findFirst();
  }

  private void showLine() {
    var names = viewModel.snapshotProperty().get().names();
    var occupant = occupant();
    viewModel.verdict().lineBorrowedProperty().set(occupant != statusTopic());
    var notice = notice().filter(_ -> occupant == ClaimKind.NOTICE);
    captionText.setText(
        notice
            .map(it -> it.hasAction() ? it.text() : it.text() + "\n" + it.remedy())
            .orElseGet(() -> names.in(caption()::text)));
    captionText.pseudoClassStateChanged(TROUBLE, notice.filter(it -> !it.isInfo()).isPresent());
    captionText.pseudoClassStateChanged(NOTICE, notice.isPresent());
    var action = names.in(new Caption("", action(occupant)).actionText());
    captionAction.setText(notice.filter(Notice::hasAction).map(Notice::remedy).orElse(action));
    dismiss.setText(TEXTS.get("dismiss", Math.max(0, viewModel.notices().shown().size() - 1)));
    firstHint.setText(occupant == statusTopic() ? names.in(hintText()) : "");
    Visibility.set(firstHint, !firstHint.getText().isEmpty());
    // The hint stays at the right edge while the line changes.
    detail.setMaxWidth(firstHint.isVisible() ? Double.MAX_VALUE : Region.USE_COMPUTED_SIZE);
    Visibility.set(detail, occupant == statusTopic());
    Visibility.set(captionText, occupant == ClaimKind.CAPTION || notice.isPresent());
    boolean isForPresenter =
        isLecturing() && !(occupant == ClaimKind.CAPTION && caption().concernsClass());
    Visibility.set(captionAction, !captionAction.getText().isEmpty() && !isForPresenter);
    showOffers(action(occupant) instanceof Caption.Several(var all) ? all : List.of());
    Visibility.set(dismiss, notice.isPresent());
    Visibility.set(fire, occupant == ClaimKind.QUEUED_UPDATES);
    Visibility.set(note, occupant == ClaimKind.BOOKMARK || occupant == ClaimKind.BOOKMARK_EDITOR);
    why.setVisible(!areControlsHidden() || pill.isHover());
    why.setDisable(viewModel.verdict().hiddenProperty().get() || occupant == ClaimKind.PROGRESS);
  }

  private void showOffers(List<Caption.Run> all) {
    if (!all.equals(offers.getUserData())) {
      offers.setUserData(all);
      offers.getChildren().clear();
      all.forEach(it ->
          offers
              .getChildren()
              .add(FormControls.button(it.label()::toString, it.label().key(), it.command())));
      Visibility.set(offers, !all.isEmpty());
    }
  }

  /// A presenter is told the way back to the story.
  private String hintText() {
    if (viewModel.study().scenes().watchingProperty().get().isPresent()) {
      return ""; // the buttons beside the bar say what comes next
    }
    if (viewModel.timeline().script().outline().timesOutAtNext()
        && !viewModel.lessons().isPlaying()) {
      return TEXTS.get("hint.timeout");
    }
    if (viewModel.presentation().get().next() == Presentation.Next.RETURNS
        && !isLecturing()
        && (!viewModel.editor().shownProperty().get()
            || viewModel.timeline().run().isTrial())) { // the editor keeps what is clicked
      return TEXTS.get("hint.resume");
    }
    return viewModel
        .hints()
        .dueProperty()
        .get()
        .filter(_ -> viewModel.wantsHints())
        .map(Object::toString)
        .orElse("");
  }

  private Caption.Action action(ClaimKind occupant) {
    // A lesson has its own plan, and a switch would end the difference between compared styles.
    var remedy =
        viewModel
            .verdict()
            .remedyProperty()
            .get()
            .filter(_ ->
                !viewModel.lessons().isPlaying() && !viewModel.verdict().comparedProperty().get());
    if (occupant == statusTopic() && remedy.isPresent()) {
      return new Caption.Run(
          TEXTS.phrase("remedy.gossip", GossipText.of(remedy.get().style())),
          () -> viewModel.choice().gossip().changeMode(_ -> remedy.get()));
    }
    if (occupant == statusTopic() && viewModel.verdict().needsDiscoveryProperty().get()) {
      return new Caption.StartDiscovery();
    }
    var down = viewModel.verdict().restartProperty().get();
    if (occupant == statusTopic() && !down.isEmpty()) {
      return new Caption.Restart(down);
    }
    if (occupant == statusTopic() && viewModel.races().offeredProperty().get()) {
      return new Caption.Run(TEXTS.phrase("name.newRace"), viewModel.races()::startNew);
    }
    if (occupant == statusTopic() && offersCourse()) {
      return new Caption.Run(TEXTS.phrase("lessons.next"), viewModel.study()::proceed);
    }
    return occupant == ClaimKind.CAPTION ? caption().action() : new Caption.Nothing();
  }

  /// Whether a cluster that nobody has touched offers to go on with the course instead.
  private boolean offersCourse() {
    var lessons = viewModel.lessons();
    return viewModel.verdict().verdictProperty().get().kind() == Kind.INVITATION
        && viewModel.study().isUnderWay()
        && lessons.areOffered()
        && lessons.viewProperty().get() instanceof Lessons.View.Closed
        && viewModel.modes().get() instanceof WindowMode.Lab
        && viewModel.appearance().hiddenProperty().get().isEmpty()
        && !viewModel.appearance().projectorProperty().get();
  }

  @FXML
  private void act() {
    var occupant = occupant();
    if (occupant == ClaimKind.NOTICE) {
      var notice = notice().orElseThrow();
      viewModel.notices().dismiss(notice);
      notice.action().run();
    } else {
      viewModel.captionActions().run(action(occupant));
    }
  }

  @FXML
  private void dismiss() {
    notice().ifPresent(viewModel.notices()::dismiss);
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
