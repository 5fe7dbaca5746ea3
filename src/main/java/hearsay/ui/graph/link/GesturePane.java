package hearsay.ui.graph.link;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.style.Styles;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.Shape;
import org.jspecify.annotations.Nullable;

/// An overlay that previews mouse actions. It shows the hovered link and a tooltip. While the user
/// drags across links to cut them, it shows the drag line and the affected links.
public final class GesturePane extends Pane {
  private static final Texts TEXTS = Texts.of(GesturePane.class);

  /// If a cut affects more links than this, its preview is drawn fainter to keep the nodes visible.
  private static final double MAX_OPAQUE_CROSSED = 300;

  private final Polyline hovered = Styles.styled(new Polyline(), "hovered-link");
  private final Group revealed = new Group();
  private final Group behindLinks = new Group(hovered, revealed);
  private final Pane crossed = new Pane();
  private final Polyline knife = Styles.styled(new Polyline(), "knife");
  private final Label tip = Styles.styled(new Label(), "tip");
  private Collection<Box> cards = List.of();

  public GesturePane() {
    setMouseTransparent(true);
    setManaged(false);
    tip.setId("graph-tip");
    crossed.setMouseTransparent(true);
    crossed.setManaged(false);
    behindLinks.setMouseTransparent(true);
    behindLinks.setManaged(false);
    getChildren().addAll(knife, tip);
    clear();
  }

  /// Sets the cards that tooltips should not cover.
  public void avoid(Collection<Box> cards) {
    this.cards = cards;
  }

  public void clear() {
    showOnly(null);
    tip.setVisible(false);
  }

  private void showOnly(@Nullable Shape shape) {
    hovered.setVisible(hovered.equals(shape));
    knife.setVisible(knife.equals(shape));
    crossed.getChildren().clear();
    revealed.getChildren().clear();
  }

  /// The highlight of the hovered link, and the hidden cuts near the pointer. They lie behind the
  /// links, their marks and their messages.
  public Node hovered() {
    return behindLinks;
  }

  /// The layer that previews the links to be cut. It lies behind the cards to keep names readable.
  public Pane crossed() {
    return crossed;
  }

  /// Highlights a link, draws hidden cuts, and leaves the tooltip as it is.
  public void showHover(@Nullable LinkLine line, List<LinkLine> cuts) {
    showOnly(line == null ? null : hovered);
    if (line != null) {
      place(hovered, line.route());
    }
    for (var cut : cuts) {
      var shape = Styles.styled(new Polyline(), "revealed-cut");
      place(shape, cut.route());
      revealed.getChildren().add(shape);
    }
  }

  public boolean hasTooltip() {
    return tip.isVisible();
  }

  public void showKnife(Segment stroke, LinkFrame frame, Set<Link> pairs) {
    showOnly(knife);
    place(knife, new Route(stroke));
    for (var line : frame.lines()) {
      if (pairs.contains(line.pair())) {
        cross(line.route(), frame);
      }
    }
    fadeCrossed();
    var count = pairs.size();
    var text = count == 0 ? TEXTS.get("knife") : TEXTS.get("knife.cut", count);
    showTooltip(text, stroke.end());
  }

  /// Previews the links that a partition would cut.
  public void preview(LinkFrame frame, Set<Link> links) {
    crossed.getChildren().clear();
    for (var line : frame.lines()) {
      // A one-way cut highlights only the sender's half.
      var isForward = links.contains(line.pair());
      var isBackward = links.contains(line.pair().reversed());
      if (isForward || isBackward) {
        cross(line.route().part(isForward ? 0 : 0.5, isBackward ? 1 : 0.5), frame);
      }
    }
    fadeCrossed();
  }

  private void fadeCrossed() {
    crossed.setOpacity(
        Math.clamp(MAX_OPAQUE_CROSSED / Math.max(1, crossed.getChildren().size()), 0.3, 1));
  }

  private void cross(Route route, LinkFrame among) {
    var shape = Styles.styled(new Polyline(), "crossed-link");
    Styles.toggle(shape, "thin", among.isThinned());
    // Large clusters paint nodes on the pixel layer, so go behind that too.
    crossed.setViewOrder(among.isThinned() ? 1 : 0);
    place(shape, route);
    crossed.getChildren().add(shape);
  }

  /// Shows a tooltip below a card. Empty text hides the tooltip.
  public void showTooltip(String text, Box card) {
    clear();
    showTooltip(text, new Point(card.x() - 14, card.bottom() - 8));
  }

  /// Shows a tooltip beside the mouse. Empty text hides the tooltip.
  public void showTooltip(String text, Point mouse) {
    if (text.isEmpty()) {
      tip.setVisible(false);
      return;
    }
    if (!tip.isVisible() || !text.equals(tip.getText())) {
      tip.setText(text);
      tip.setVisible(true);
      tip.applyCss();
      tip.autosize();
    }
    var anchor = Box.around(mouse, 28, 36);
    var area = new Box(0, 0, getWidth(), getHeight());
    var box = TooltipPlacement.beside(anchor, tip.getWidth(), tip.getHeight(), area, cards);
    tip.relocate(box.x(), box.y());
  }

  private static void place(Polyline line, Route route) {
    line.getPoints().setAll(Arrays.stream(route.coordinates()).boxed().toList());
  }
}
