package hearsay.ui.model.settings;

/// What the stage shows: the graph, the space–time diagram, or both.
public enum StageView {
  GRAPH,
  BOTH,
  DIAGRAM;

  public boolean hasGraph() {
    return this != DIAGRAM;
  }

  public boolean hasDiagram() {
    return this != GRAPH;
  }
}
