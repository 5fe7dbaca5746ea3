package hearsay.ui.model.settings;

import hearsay.story.Cue;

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

  public static StageView of(Cue.Stage stage) {
    return switch (stage) {
      case GRAPH -> GRAPH;
      case BOTH -> BOTH;
      case DIAGRAM -> DIAGRAM;
    };
  }

  public Cue.Stage toCue() {
    return switch (this) {
      case GRAPH -> Cue.Stage.GRAPH;
      case BOTH -> Cue.Stage.BOTH;
      case DIAGRAM -> Cue.Stage.DIAGRAM;
    };
  }
}
