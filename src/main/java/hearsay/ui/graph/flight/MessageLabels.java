package hearsay.ui.graph.flight;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;

/// A pool of labels for messages and links: loss and rejection reasons, and message counts.
public final class MessageLabels extends Pane {

  /// Message-count labels are added only while fewer than this many labels are visible.
  static final int MAX_LABELS = 48;

  private int used;

  public MessageLabels() {
    setMouseTransparent(true);
    setManaged(false);
  }

  /// Discards the pooled labels after the font size has changed.
  public void clear() {
    getChildren().clear();
  }

  /// Updates the labels so that they avoid the boxes in `taken`. `effects` is sorted oldest first.
  public void show(
      FlightTable flights,
      List<MessageEffect> effects,
      List<Box> taken,
      CardPlan plan,
      double dotRadius,
      long clusterNanos,
      long realNanos) {
    used = 0;
    if (plan.metrics().size() != CardSize.TINY) {
      var occupied = new ArrayList<>(taken);
      occupied.addAll(plan.boxes().values());

      ReasonLayout.select(effects, plan, realNanos)
          .forEach(reason -> reason(reason, occupied, 1.6 * dotRadius));
      counts(flights, dotRadius, clusterNanos);
    }
    for (var i = used; i < getChildren().size(); i++) {
      getChildren().get(i).setVisible(false);
    }
  }

  private void counts(FlightTable flights, double dotRadius, long clusterNanos) {
    for (var dot = 0; dot < flights.size() && used < MAX_LABELS; dot++) {
      if (flights.count(dot) > 1 && flights.lands(dot)) {
        var center = flights.pointAt(dot, clusterNanos);
        var at = new Point(center.x(), center.y() - dotRadius - 9);
        put("×" + flights.count(dot), "count-words", at, 1);
      }
    }
  }

  private void reason(ReasonLabel reason, List<Box> taken, double distance) {
    var opacity = reason.age() < 0.6 ? 1 : (1 - reason.age()) / 0.4;
    var label = put(reason.text(), "reason-words", reason.route().at(reason.fraction()), opacity);
    var spot =
        ReasonLayout.spot(
            reason, box(label), distance, taken, new Box(0, 0, getWidth(), getHeight()));
    spot.ifPresentOrElse(
        at -> {
          moveTo(label, at);
          taken.add(box(label));
        },
        () -> used--);
  }

  private static Box box(Node label) {
    var bounds = label.getLayoutBounds();
    return new Box(label.getLayoutX(), label.getLayoutY(), bounds.getWidth(), bounds.getHeight());
  }

  private static void moveTo(Label label, Point center) {
    label.relocate(center.x() - label.getWidth() / 2, center.y() - label.getHeight() / 2);
  }

  private Label put(String text, String styleClass, Point center, double opacity) {
    if (used == getChildren().size()) {
      getChildren().add(new Label());
    }
    var label = (Label) getChildren().get(used++);
    var isNew = !text.equals(label.getText()) || !label.getStyleClass().contains(styleClass);
    label.setOpacity(opacity);
    label.setVisible(true);
    if (isNew) {
      label.setText(text);
      if (!label.getStyleClass().contains(styleClass)) {
        label.getStyleClass().setAll("words", styleClass);
      }
      label.applyCss();
      label.autosize();
    }
    moveTo(label, center);
    return label;
  }
}
