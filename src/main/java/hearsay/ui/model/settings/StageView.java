package hearsay.ui.model.settings;

import hearsay.story.Cue;

/// What the stage shows: the graph, the space–time diagram, both, or the graph with opened cards.
public enum StageView {
  GRAPH,
  BOTH,
  DIAGRAM,
  INSIDE;

  public boolean hasGraph() {
    return this != DIAGRAM;
  }

  public boolean hasDiagram() {
    return toCue().hasDiagram();
  }

  public static StageView of(Cue.Stage stage) {
    return switch (stage) {
      case GRAPH -> GRAPH;
      case BOTH -> BOTH;
      case DIAGRAM -> DIAGRAM;
      case INSIDE -> INSIDE;
    };
  }

  public Cue.Stage toCue() {
    return switch (this) {
      case GRAPH -> Cue.Stage.GRAPH;
      case BOTH -> Cue.Stage.BOTH;
      case DIAGRAM -> Cue.Stage.DIAGRAM;
      case INSIDE -> Cue.Stage.INSIDE;
    };
  }
}
