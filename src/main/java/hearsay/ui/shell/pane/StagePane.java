package hearsay.ui.shell.pane;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.spacetime.SpaceTimeView;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// The pictures of one cluster: its graph, its space–time diagram or both, as the [StageView] says.
/// The diagram is created on first use. JavaFX thread only.
public final class StagePane extends Region {
  private static final Texts TEXTS = Texts.of(StagePane.class);

  /// The ratio of width to height from which the pictures stand side by side. A ring of cards is
  /// about 1.7 times as wide as it is high, but the diagram's lines always gain from the height.
  private static final double SIDE_BY_SIDE_RATIO = 1.3;

  private final LabViewModel model;
  private final Region graph;
  private final StackPane diagramArea = new StackPane();
  private final StackPane hiddenGraph = new StackPane();
  private @Nullable SpaceTimeView diagram;

  public StagePane(LabViewModel model, Region graph) {
    this.model = model;
    this.graph = graph;
    diagramArea.getStyleClass().add("diagram-area");
    getChildren().addAll(graph, diagramArea);
    setMinSize(0, 0);
    setPrefSize(0, 0);
    model.appearance().stageProperty().subscribe(this::show);
    model
        .presentation()
        .hiding(Concealed.GRAPH)
        .subscribe((_, _) -> show(model.appearance().stageProperty().get()));
  }

  private void show(StageView view) {
    if (view.hasDiagram() && diagram == null) {
      diagram = createDiagram();
    }
    boolean showsGraph = view.hasGraph() && !model.presentation().hides(Concealed.GRAPH);
    getChildren().remove(hiddenGraph);
    if (view.hasGraph() && !showsGraph) {
      hiddenGraph.getChildren().setAll(placeholder("graphHiddenByQuestion"));
      getChildren().add(hiddenGraph);
    }
    var losesFocus =
        (graph.isFocusWithin() && !showsGraph)
            || (diagramArea.isFocusWithin() && !view.hasDiagram());
    graph.setVisible(showsGraph);
    diagramArea.setVisible(view.hasDiagram());
    if (losesFocus) {
      requestFocus();
    }
    requestLayout();
  }

  private SpaceTimeView createDiagram() {
    var view =
        new SpaceTimeView(
            model.selection(),
            model.timeline(),
            model.pulses(),
            model.appearance(),
            model.diagram(),
            model.presentation(),
            model.lessons().boxes().openProperty());
    // The diagram keeps its place during a question, so that the cards do not move.
    var placeholder = placeholder("diagramHiddenByQuestion");
    placeholder.visibleProperty().bind(model.presentation().hiding(Concealed.DIAGRAM));
    view.visibleProperty().bind(placeholder.visibleProperty().not());
    diagramArea.getChildren().addAll(view, placeholder);
    return view;
  }

  private static Label placeholder(String id) {
    var placeholder = new Label();
    placeholder.setId(id);
    LocalizedBindings.bind(placeholder.textProperty(), () -> TEXTS.get("pane.hidden"));
    return placeholder;
  }

  /// Focuses the graph or, if that is hidden, the diagram.
  @Override
  public void requestFocus() {
    (graph.isVisible() || diagram == null ? graph : diagram).requestFocus();
  }

  @Override
  protected void layoutChildren() {
    var isBoth = model.appearance().stageProperty().get().hasGraph() && diagramArea.isVisible();
    var isBeside = isBoth && getWidth() >= SIDE_BY_SIDE_RATIO * getHeight();
    var isBelow = isBoth && !isBeside;
    var x = isBeside ? Math.floor(getWidth() / 2) : 0;
    var y = isBelow ? Math.floor(getHeight() / 2) : 0;
    graph.resizeRelocate(0, 0, isBeside ? x : getWidth(), isBelow ? y : getHeight());
    hiddenGraph.resizeRelocate(0, 0, graph.getWidth(), graph.getHeight());
    diagramArea.resizeRelocate(x, y, getWidth() - x, getHeight() - y);
  }
}
