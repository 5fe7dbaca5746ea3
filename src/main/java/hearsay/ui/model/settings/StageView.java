package hearsay.ui.model.settings;

import javafx.beans.property.Property;
import javafx.util.Subscription;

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

  /// Shows this view for a lesson or a trace. Cancelling the result brings back the user's view,
  /// unless the user has chosen another in the meantime.
  public Subscription override(Property<StageView> stage) {
    var users = stage.getValue();
    stage.setValue(this);
    return () -> {
      if (stage.getValue() == this) {
        stage.setValue(users);
      }
    };
  }
}
