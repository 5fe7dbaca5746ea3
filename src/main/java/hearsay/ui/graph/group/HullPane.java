package hearsay.ui.graph.group;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.graph.geometry.ConvexHull;
import hearsay.ui.graph.style.Styles;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import javafx.animation.KeyFrame;
import javafx.animation.KeyValue;
import javafx.animation.Timeline;
import javafx.beans.binding.Bindings;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Shape;
import javafx.util.Duration;

/// The view of partition outlines and their labels, rebuilt only when a [Hull] changes.
public final class HullPane extends Pane {
  private static final double FADE_MILLIS = 600;
  private static final PseudoClass MEETING = PseudoClass.getPseudoClass("meeting");
  private static final PseudoClass QUORUM = PseudoClass.getPseudoClass("quorum");
  private static final PseudoClass UNAVAILABLE = PseudoClass.getPseudoClass("unavailable");

  /// The number of styles that tell the sides apart.
  private static final int STYLES = 4;

  private final Pane labels = new Pane();
  private List<Hull> shown = List.of();
  private final Timeline fadeOut = new Timeline();
  private final DoubleProperty right = new SimpleDoubleProperty(Double.MAX_VALUE);

  public HullPane() {
    fadeOut.getKeyFrames().setAll(opacities(0, 1), opacities(FADE_MILLIS, 0));
    fadeOut.setOnFinished(done -> clear());
    setMouseTransparent(true);
    setManaged(false);
    labels.setMouseTransparent(true);
    labels.setManaged(false);
  }

  /// Sets the right edge, in pixels, that overlong labels must not cross.
  public void setRightEdge(double x) {
    right.set(x);
  }

  private void clear() {
    getChildren().clear();
    labels.getChildren().clear();
  }

  /// Shows the outlines. If `hulls` is empty, the old outlines are removed. They disappear
  /// immediately if `isJump` is true and fade out otherwise.
  public void show(List<Hull> hulls, boolean isJump) {
    if (isJump && hulls.isEmpty()) {
      shown = List.of();
      fadeOut.stop();
      clear();
      return;
    }
    if (hulls.equals(shown)) {
      return;
    }
    shown = List.copyOf(hulls);
    if (hulls.isEmpty()) {
      fadeOut.playFromStart();
      return;
    }
    fadeOut.stop();
    setOpacity(1);
    labels.setOpacity(1);
    getChildren().setAll(hulls.stream().map(HullPane::outline).toList());
    labels.getChildren().setAll(hulls.stream().map(this::labels).toList());
    // During layout, the CSS pass is over, and unstyled polygons would be drawn black.
    applyCss();
    labels.applyCss();
  }

  private KeyFrame opacities(double millis, double opacity) {
    return new KeyFrame(
        Duration.millis(millis),
        new KeyValue(opacityProperty(), opacity),
        new KeyValue(labels.opacityProperty(), opacity));
  }

  /// Updates the second line of each label.
  ///
  /// @param quorums the quorum of each side whose title gives it, by the side's index
  public void updateLabels(
      ClusterSnapshot snapshot,
      List<Group> sides,
      Map<Integer, SideQuorum> quorums,
      boolean valuesOnly) {
    // After a heal, the labels show what each side contributes.
    var isHealed = snapshot.groups().size() == 1;
    for (var i = 0; i < shown.size(); i++) {
      var box = (VBox) labels.getChildren().get(i);
      var label = (Label) box.getChildren().getLast();
      var index = shown.get(i).group();
      var quorum = quorums.get(index);
      BiFunction<ClusterSnapshot, Group, String> text =
          quorum != null
              ? GroupText::subtitle
              : valuesOnly ? GroupText::values : GroupText::describe;
      var side = sides.stream().filter(each -> each.index() == index).findFirst();
      label.setText(side.map(found -> text.apply(snapshot, found)).orElse(""));
      label.pseudoClassStateChanged(MEETING, isHealed);
      box.pseudoClassStateChanged(QUORUM, quorum != null);
      box.pseudoClassStateChanged(UNAVAILABLE, quorum != null && quorum != SideQuorum.ALL);
    }
  }

  /// The layer of partition labels, which must be stacked above links and messages.
  public Pane labels() {
    return labels;
  }

  private static Node outline(Hull hull) {
    var region =
        hull.outline().stream().map(HullPane::polygon).reduce(Shape::union).orElseGet(Polygon::new);
    region.getStyleClass().addAll("hull", styleClass(hull));
    // The animated layers above repaint this area 60 times a second; a bitmap is cheaper than a
    // path.
    Styles.keepAsBitmapInWindow(region);
    return region;
  }

  private static Shape polygon(ConvexHull part) {
    var polygon = new Polygon();
    part.corners().forEach(corner -> polygon.getPoints().addAll(corner.x(), corner.y()));
    return polygon;
  }

  private static String styleClass(Hull hull) {
    return "side-" + hull.group() % STYLES;
  }

  private Node labels(Hull hull) {
    var title = Styles.styled(new Label(hull.title()), "hull-title");
    var description = Styles.styled(new Label(), "hull-says");
    description.setVisible(!hull.isBrief());
    description.setManaged(!hull.isBrief());
    var labels = Styles.styled(new VBox(title, description), "hull-words", styleClass(hull));
    var at = hull.label();
    labels.setVisible(at != null);
    if (at != null) {
      labels.relocate(at.x(), at.y());
      var spare = right.subtract(at.x()).subtract(labels.widthProperty());
      labels.translateXProperty().bind(Bindings.min(0, spare));
    }
    return labels;
  }
}
