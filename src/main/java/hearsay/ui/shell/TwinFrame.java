package hearsay.ui.shell;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.Twin;
import hearsay.ui.shell.menu.ClusterMenus;
import hearsay.ui.shell.menu.EngineBanner;
import hearsay.ui.shell.menu.FileMenu;
import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// A container that shows the main cluster and, during a comparison, a second cluster beside it.
/// Headings name the setting in which the two clusters differ. JavaFX thread only.
final class TwinFrame extends HBox {

  private static final Texts TEXTS = Texts.of(TwinFrame.class);

  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");

  private final Twin twin;
  private final ClusterMenus menus;
  private final FileMenu files;

  private final LabViewModel first;

  private final Label mainHeading;
  private final Region mainVerdict;
  private @Nullable Region twinColumn;
  private @Nullable Region twinVerdict;

  TwinFrame(BorderPane view, LabViewModel viewModel, FileMenu files, ClusterMenus menus) {
    this.twin = viewModel.twin();
    this.menus = menus;
    this.files = files;
    first = viewModel;
    mainVerdict = (Region) view.getBottom();
    mainHeading = heading("twinHere");
    Visibility.bind(mainHeading, twin.shownProperty().isNotNull().and(twin.visibleProperty()));
    viewModel.verdict().comparedProperty().bind(mainHeading.visibleProperty());
    var side = new VBox(mainHeading, view);
    VBox.setVgrow(view, Priority.ALWAYS);
    markWhenWrong(side, viewModel);
    add(side);

    twin.shownProperty().subscribe(this::show);
  }

  /// Moves a banner below the main cluster's heading whenever the two would overlap.
  void keepOffHeading(Region sign) {
    sign.translateYProperty()
        .bind(
            Bindings.createDoubleBinding(
                () ->
                    mainHeading.isVisible()
                            && sign.getWidth() + mainHeading.prefWidth(-1) > mainHeading.getWidth()
                        ? mainHeading.getHeight()
                        : 0,
                mainHeading.visibleProperty(),
                mainHeading.textProperty(),
                mainHeading.layoutBoundsProperty(),
                sign.widthProperty()));
  }

  /// Gives the graphs of both compared clusters the same size, so that they are drawn alike.
  @Override
  protected void layoutChildren() {
    var right = twinColumn;
    var verdict = twinVerdict;
    if (right == null || verdict == null || !twin.visibleProperty().get()) {
      mainVerdict.setMinHeight(USE_COMPUTED_SIZE);
      super.layoutChildren();
      return;
    }
    var line = right.snappedLeftInset();
    var half = Math.floor((getWidth() - line) / 2);
    var below = Math.max(mainVerdict.prefHeight(half), verdict.prefHeight(half));
    mainVerdict.setMinHeight(below);
    verdict.setMinHeight(below);
    getChildren().getFirst().resizeRelocate(0, 0, half, getHeight());
    right.resizeRelocate(half, 0, half + line, getHeight());
  }

  private static void markWhenWrong(Region column, LabViewModel model) {
    column.getStyleClass().add("compared");
    model
        .verdict()
        .verdictProperty()
        .subscribe(status -> column.pseudoClassStateChanged(WRONG, status.kind().isWrong()));
  }

  private void add(Region side) {
    side.setMinWidth(0);
    side.setPrefWidth(1);
    HBox.setHgrow(side, Priority.ALWAYS);
    getChildren().add(side);
  }

  private void show(@Nullable LabViewModel model) {
    getChildren().remove(twinColumn);
    twinColumn = null;
    twinVerdict = null;

    if (model != null) {
      LocalizedBindings.bind(
          mainHeading.textProperty(),
          twin::mainTitle,
          first.timeline().liveProperty(),
          first.timeline().positionProperty(),
          first.snapshotProperty());
      twinColumn = side(model);
      add(twinColumn);
    }
  }

  private Region side(LabViewModel model) {
    var name = heading("twinThere");
    model.verdict().comparedProperty().set(true);
    LocalizedBindings.bind(name.textProperty(), twin::otherTitle, model.snapshotProperty());
    var side = new BorderPane(new GraphView(model));
    side.getStyleClass().add("middle");
    side.setMinSize(0, 0);
    side.setTop(new EngineBanner(model.engine(), menus));
    twinVerdict =
        (Region) LabWindow.load("verdict.fxml", LabWindow.statusControllers(model, files));
    side.setBottom(twinVerdict);
    var end = FormControls.button(() -> "×", "endComparison", first.choice()::askToEndTwin);
    Tooltips.install(end, () -> TEXTS.get("beside.end"));
    LocalizedBindings.bind(end.accessibleTextProperty(), () -> TEXTS.get("beside.end"));
    end.setMinWidth(USE_PREF_SIZE);
    HBox.setHgrow(name, Priority.ALWAYS);
    var head = new HBox(name, end);
    head.getStyleClass().add("twin-head");
    var column = new VBox(head, side);
    column.setId("twin");
    markWhenWrong(column, model);
    column.getStyleClass().add("twin");
    VBox.setVgrow(side, Priority.ALWAYS);
    Visibility.bind(column, twin.visibleProperty());
    return column;
  }

  private static Label heading(String id) {
    var heading = new Label();
    heading.setId(id);
    heading.getStyleClass().add("twin-name");
    return heading;
  }
}
