package hearsay.ui.shell;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.ComparisonViewModel;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.race.RaceResult;
import hearsay.ui.shell.menu.ClusterMenus;
import hearsay.ui.shell.menu.EngineBanner;
import hearsay.ui.shell.pane.StagePane;
import hearsay.ui.shell.status.ChoiceBar;
import hearsay.ui.shell.status.WatchControls;
import hearsay.ui.shell.status.WordsBar;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanExpression;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// The stage and the message bar of the main cluster and, during a comparison, those of a second
/// cluster beside them. Headings name the setting in which the two clusters differ. One strip runs
/// across the whole width, between the stages and the message bars, and so do a story's words and
/// choices, and the result of a race. While presenting, the bars stand above the stages. A
/// student's [WatchControls] stand to their right. JavaFX thread only.
final class ComparisonFrame extends Region {
  private static final Texts TEXTS = Texts.of(ComparisonFrame.class);

  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");

  /// The most of the width that the [WatchControls] take.
  private static final double CONTROLS_SHARE = 0.35;

  private final ComparisonViewModel comparison;
  private final ClusterMenus menus;

  private final LabViewModel first;

  private final Region strip;
  private final WordsBar words;
  private final ChoiceBar choices;
  private final Region statusBar;
  private final BooleanExpression isLineBorrowed;
  private final ComparisonHeading mainHeading;
  private final VBox mainColumn;
  private final Region mainVerdict;
  private @Nullable ComparisonHeading otherHeading;
  private @Nullable VBox otherColumn;
  private @Nullable Region otherVerdict;
  private Subscription sharedLabels = Subscription.EMPTY;

  /// Created when a student first watches a topic's scenes.
  private @Nullable WatchControls controls;

  ComparisonFrame(BorderPane view, Region strip, LabViewModel viewModel, ClusterMenus menus) {
    this.comparison = viewModel.comparison();
    this.menus = menus;
    this.strip = strip;
    first = viewModel;
    mainVerdict = (Region) view.getBottom();
    mainHeading =
        new ComparisonHeading("twinHere", viewModel, comparison::mainTitle, RaceResult::left);
    Visibility.bind(
        mainHeading, comparison.shownProperty().isNotNull().and(comparison.visibleProperty()));
    viewModel.verdict().comparedProperty().bind(mainHeading.visibleProperty());
    view.setBottom(null);
    mainColumn = new VBox(mainHeading, view, mainVerdict);
    VBox.setVgrow(view, Priority.ALWAYS);
    markWhenWrong(mainColumn, viewModel);
    words = new WordsBar(viewModel.presentation(), viewModel.appearance().barTextSize());
    choices = new ChoiceBar(viewModel.presentation(), viewModel.picks(), viewModel.appearance());
    statusBar = (Region) mainVerdict.lookup(".status-bar");
    isLineBorrowed =
        viewModel
            .verdict()
            .lineBorrowedProperty()
            .or(
                BooleanExpression.booleanExpression(
                    comparison
                        .shownProperty()
                        .flatMap(it -> it.verdict().lineBorrowedProperty())
                        .orElse(false)));
    isLineBorrowed.subscribe((_, _) -> requestLayout());
    viewModel.races().resultProperty().subscribe((_, _) -> showResult());
    viewModel.pulses().add(mainHeading::isVisible, _ -> refreshHeadings());
    getChildren().addAll(mainColumn, strip, words, choices);
    setMinSize(0, 0);
    comparison.shownProperty().subscribe(this::show);
    viewModel.appearance().presenting().subscribe(_ -> orderBars());
    var watching = viewModel.study().scenes().watchingProperty();
    watching.map(Optional::isPresent).subscribe(this::showControls);
  }

  private void showControls(boolean isWatching) {
    if (isWatching && controls == null) {
      controls =
          new WatchControls(
              first.study(),
              first.steps(),
              first.picks(),
              first.appearance(),
              getScene().getRoot());
      getChildren().add(controls);
    }
    requestLayout();
  }

  private void orderBars() {
    for (var bar :
        Stream.concat(Stream.of(mainVerdict), Stream.ofNullable(otherVerdict)).toList()) {
      // The answer to "Why?" opens between the bar and the stage.
      Stream.of(bar, bar.lookup(".status-bar"))
          .forEach(first.appearance().presenting().get() ? Node::toBack : Node::toFront);
    }
    requestLayout();
  }

  /// Gives the stages of both compared clusters the same size, so that they are drawn alike.
  @Override
  protected void layoutChildren() {
    var right = comparison.visibleProperty().get() ? otherColumn : null;
    var line = right == null ? 0 : right.snappedLeftInset();
    var width = right == null ? getWidth() : Math.floor((getWidth() - line) / 2);
    var isShared = right != null && isBarShared();
    var barWidth = isShared ? getWidth() : width;
    var bars =
        Stream.concat(
                Stream.of(mainVerdict),
                Stream.ofNullable(right == null || isShared ? null : otherVerdict))
            .toList();
    var beside =
        controls == null || !controls.isVisible()
            ? 0
            : snapSizeX(Math.min(controls.prefWidth(-1), CONTROLS_SHARE * getWidth()));
    var barHeight =
        bars.stream().mapToDouble(bar -> bar.prefHeight(barWidth - beside)).reduce(0, Math::max);
    var stripHeight = snapSizeY(strip.prefHeight(getWidth()));
    var choicesHeight = choices.prefHeight(getWidth() - beside);
    var isAbove = first.appearance().presenting().get();
    for (var bar : bars) {
      bar.setMinHeight(barHeight);
      var margin = width - barWidth + (bar.equals(bars.getLast()) ? beside : 0);
      VBox.setMargin(bar, new Insets(isAbove ? 0 : stripHeight, margin, choicesHeight, 0));
    }
    var barBottom = isAbove ? snapSizeY(barHeight) : getHeight() - choicesHeight;
    var stripTop = (isAbove ? getHeight() : barBottom - snapSizeY(barHeight)) - stripHeight;
    mainColumn.resizeRelocate(0, 0, width, isAbove ? stripTop : getHeight());
    if (right != null) {
      var top = isAbove && isShared ? barBottom + choicesHeight : 0;
      right.resizeRelocate(
          width, top, width + line, (isAbove || isShared ? stripTop : getHeight()) - top);
    }
    strip.resizeRelocate(0, stripTop, getWidth(), stripHeight);
    var wordsHeight = snapSizeY(statusBar.prefHeight(width));
    var wordsWidth = getWidth() - beside;
    words.cover(wordsWidth, isAbove ? wordsHeight : barBottom, wordsHeight, isLineBorrowed.get());
    if (controls != null) {
      controls.resizeRelocate(wordsWidth, barBottom - barHeight, beside, barHeight + choicesHeight);
    }
    choices.resizeRelocate(0, barBottom, wordsWidth, choicesHeight);
  }

  /// The result of a race concerns both clusters, so the main one's bar spans the whole width.
  private boolean isBarShared() {
    return otherVerdict != null && !otherVerdict.isVisible();
  }

  private void showResult() {
    var other = comparison.shownProperty().get();
    if (otherVerdict != null && other != null) {
      // Progress appears in both bars, but feedback on the other side only in its own.
      var hasFeedback =
          other.verdict().lineBorrowedProperty().get()
              && first.gate().progressProperty().get().isEmpty();
      Visibility.set(otherVerdict, first.races().resultProperty().get().isEmpty() || hasFeedback);
      requestLayout();
    }
    refreshHeadings();
  }

  private void refreshHeadings() {
    if (otherHeading != null) {
      mainHeading.refresh();
      otherHeading.refresh();
    }
  }

  private static void markWhenWrong(Region column, LabViewModel model) {
    column.getStyleClass().add("compared");
    model
        .verdict()
        .verdictProperty()
        .subscribe(status -> column.pseudoClassStateChanged(WRONG, status.kind().isWrong()));
  }

  private void show(@Nullable LabViewModel model) {
    getChildren().remove(otherColumn);
    otherHeading = null;
    otherColumn = null;
    otherVerdict = null;
    sharedLabels.unsubscribe();
    sharedLabels = Subscription.EMPTY;
    if (model != null) {

      var labels = model.panes().diagramLabelsProperty();
      labels.bindBidirectional(first.panes().diagramLabelsProperty());
      sharedLabels = () -> labels.unbindBidirectional(first.panes().diagramLabelsProperty());
      otherColumn = side(model);
      getChildren().add(1, otherColumn);
      orderBars();
      model.verdict().lineBorrowedProperty().subscribe((_, _) -> showResult());
      refreshHeadings();
    }
  }

  private VBox side(LabViewModel model) {

    model.verdict().comparedProperty().set(true);

    var side = new BorderPane(new StagePane(model, new GraphView(model)));
    side.getStyleClass().add("middle");
    side.setMinSize(0, 0);
    side.setTop(new EngineBanner(model.engine(), menus));
    otherVerdict = (Region) LabWindow.load("verdict.fxml", LabWindow.statusControllers(model));
    var end =
        FormControls.closeButton(
            () -> TEXTS.get("beside.end"), "endComparison", first.choice()::askToEndComparison);
    otherHeading =
        new ComparisonHeading("twinThere", first, comparison::otherTitle, RaceResult::right, end);
    var column = new VBox(otherHeading, side, otherVerdict);
    column.setId("twin");
    markWhenWrong(column, model);
    column.getStyleClass().add("twin");
    VBox.setVgrow(side, Priority.ALWAYS);
    Visibility.bind(column, comparison.visibleProperty());
    return column;
  }
}
